// Finds references to the numbered sections of a lesson (called ideas) in a
// hint or task, such as 'lesson heartbeats, idea 5' or 'lesson mass-failure,
// ideas 2 to 4'. The site turns the references into links, and the CLI prints
// where to read them.

export interface NamedIdeas {
  /** Slug of the lesson. */
  readonly lesson: string;
  /** The reference as written in the text, such as 'ideas 2 to 4'. */
  readonly ideas: string;
  /** The number of the first lesson section that the reference names. */
  readonly first: string;
}

export interface TextPiece {
  readonly text: string;
  /** The parsed reference, or undefined for the plain text between
   *  references. */
  readonly named?: NamedIdeas;
}

const IDEA
  = /(lesson [a-z]+(?:-[a-z]+)*,\s+ideas? \d+(?:(?:,| and| to)\s+\d+)*)/;
const PARTS = /^lesson ([a-z-]+),\s+(ideas? (\d+).*)$/s;

/** Splits a string into lesson references and the plain text between them. */
export function splitAtIdeas(whole: string): readonly TextPiece[] {
  return whole.split(IDEA).map((text, index) => {
    if (index % 2 === 0) return { text };
    const [, lesson = '', ideas = '', first = ''] = PARTS.exec(text) ?? [];
    return { text, named: { lesson, ideas, first } };
  });
}
