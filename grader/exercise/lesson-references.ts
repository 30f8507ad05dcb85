// Finds where a hint or a task names ideas of a lesson: 'lesson heartbeats,
// idea 5' or 'lesson mass-failure, ideas 2 to 4'. The page makes links of these
// places, and the terminal says where to read them.

export interface NamedIdeas {
  /** Slug of the lesson. */
  readonly lesson: string;
  /** Ideas as the text names them: 'ideas 2 to 4'. */
  readonly ideas: string;
  /** Number of the first of them. */
  readonly first: string;
}

export interface TextPiece {
  readonly text: string;
  /** Absent for the text between two such places. */
  readonly named?: NamedIdeas;
}

const IDEA
  = /(lesson [a-z]+(?:-[a-z]+)*,\s+ideas? \d+(?:(?:,| and| to)\s+\d+)*)/;
const PARTS = /^lesson ([a-z-]+),\s+(ideas? (\d+).*)$/s;

/** Cuts a text before and behind each place that names ideas. */
export function splitAtIdeas(whole: string): readonly TextPiece[] {
  return whole.split(IDEA).map((text, index) => {
    if (index % 2 === 0) return { text };
    const [, lesson = '', ideas = '', first = ''] = PARTS.exec(text) ?? [];
    return { text, named: { lesson, ideas, first } };
  });
}
