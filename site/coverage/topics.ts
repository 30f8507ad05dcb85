// Loads content/coverage/. Those files list the terms that other introductions
// to Kubernetes use, the mistakes that they commonly make, and the lessons that
// cover each term and mistake.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'astro/zod';
import { parse } from 'yaml';
import { ROOT } from '../build/root.ts';

const text = z.string().trim().min(1);
const texts = z.array(text).min(1);
const slug = z.string().regex(/^[a-z0-9]+(-[a-z0-9]+)*$/);
const isFilled = (record: object): boolean => Object.keys(record).length > 0;

/** The most alternative spellings that a term may have. With too many, almost
 *  any text would match. */
const SPELLINGS_MAX = 2;

const subjectSchema = z.strictObject({
  title: text.max(60),
  /** Maps each term to the alternative spellings that count as a mention. */
  terms: z.record(text, texts.max(SPELLINGS_MAX).nullable())
    .refine(isFilled, 'expected a term')
    .transform((terms) => Object.entries(terms).map(([name, others]) => (
      { name, spellings: [name, ...others ?? []] }
    ))),
  /** Lesson slugs, best first. A term links to the first lesson that mentions
   *  it. */
  lessons: z.array(slug).min(1),
  exercises: z.array(slug).default([]),
  /** Paths of related source folders, relative to engine/. */
  engine: z.array(z.string().regex(/^[a-z-]+(\/[a-z-]+)*$/)).default([]),
});

const correctionSchema = z.strictObject({
  /** An outdated or wrong claim that learners may read elsewhere. */
  read: text,
  /** The correct statement for the Kubernetes release that the course
   *  teaches. */
  now: text,
  /** Maps each lesson that corrects the claim to keywords that the lesson must
   *  contain. */
  lessons: z.record(slug, texts).refine(isFilled, 'expected a lesson'),
  exercises: z.array(slug).default([]),
});

export const topicSchema = z.strictObject({
  title: text.max(60),
  subjects: z.array(subjectSchema).min(1),
  corrections: z.array(correctionSchema).default([]),
});

export type Subject = z.infer<typeof subjectSchema>;
export type Correction = z.infer<typeof correctionSchema>;
export type Topic = z.infer<typeof topicSchema>;

function read(): readonly Topic[] {
  const folder = join(ROOT, 'content', 'coverage');
  if (!existsSync(folder)) return [];
  const names = readdirSync(folder).filter((name) => name.endsWith('.yaml'));
  return names.sort().map((name) => {
    const { data, error } = topicSchema
      .safeParse(parse(readFileSync(join(folder, name), 'utf8')));
    if (data) return data;
    throw new Error(`content/coverage/${name}:\n${z.prettifyError(error)}`);
  });
}

/** Topics in the order of their files' names. */
export const TOPICS = read();
