// Puts your answers into the engine's own name server. That watches, reads the
// Corefile, follows aliases, keeps its cache, and answers the names that are
// not a Service's: those of addresses, of Pods, and of the world outside.
// Real thing: CoreDNS.

import type { Component, ComponentContext } from '#engine';
import { nameServerBy } from '#kit';
import type { FindService } from '#kit';
import { suite } from './cases.ts';
import type { DnsRecord, Learner } from './contract.ts';
import { NO_NAME, problemWith, targetOf } from './messages.ts';

export function harness(learner: Learner): Component {
  return (ctx) => {
    const answer: Learner['answer'] = (question, services, slices) => {
      try {
        return learner.answer(question, services, slices);
      } catch (error) {
        // Errors have their line, but only here it is known what was asked.
        ctx.log(`asked for ${question.type} of ${question.name}`);
        throw error;
      }
    };
    suite.serve({ answer }, ctx);
    nameServerBy(finderBy(answer, ctx))(ctx);
  };
}

/** Tells the client SERVFAIL where the learner's function gives no answer. */
function finderBy(
  answer: Learner['answer'], ctx: ComponentContext,
): FindService {
  return ({ name, type }, zone) => {
    try {
      const given = answer({ name, type }, Object.freeze([...zone.services()]),
        Object.freeze([...zone.slices()]));
      const problem = problemWith(given);
      if (problem === undefined) {
        return given === NO_NAME ? given : given.map(dataOf);
      }
      ctx.log(`your answer for ${type} of ${name} is ${problem}`);
    } catch (error) {
      // Servers would tell the client alone, and nobody would see the line.
      ctx.spawn('a question', () => { throw error; });
    }
    return 'SERVFAIL';
  };
}

function dataOf(record: DnsRecord): { type: DnsRecord['type']; data: string } {
  const { type } = record;
  if (type === 'A') return { type, data: record.address };
  const name = `${targetOf(record)}.`;
  return { type, data: type === 'SRV' ? `0 100 ${record.port} ${name}` : name };
}
