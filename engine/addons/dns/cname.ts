// Follows CNAME records, so that one DNS reply contains both the CNAME and the
// records of its target.
// Upstream: plugin/backend_lookup.go of CoreDNS. Unlike upstream, a CNAME is
// returned even if its target is a nonexistent name inside the cluster's zone.
// Names outside the zone are treated the same way.

import type { Process } from '../../kernel/process.ts';
import { withoutDot } from '../../machinery/dns/message.ts';
import type { Question, Reply } from '../../machinery/dns/message.ts';

/** The longest CNAME chain to follow. ExternalName Services can form a
 *  cycle. */
const ALIASES_MAX = 8;

export function* followed(
  question: Question,
  ask: (question: Question) => Process<Reply>,
): Process<Reply> {
  const { type } = question;
  const first = yield* ask(question);
  const answers = [...first.answers];
  const seen = new Set([question.name.toLowerCase()]);
  while (type !== 'CNAME' && seen.size <= ALIASES_MAX) {
    const last = answers.at(-1);
    const name = withoutDot(last?.data ?? '');
    if (last?.type !== 'CNAME' || seen.has(name)) break;
    seen.add(name);
    answers.push(...(yield* ask({ name, type })).answers);
  }
  return { ...first, answers };
}
