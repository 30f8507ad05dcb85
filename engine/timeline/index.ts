// Pure functions over the journal: text, lanes, pairs, recordings.

export { changesOf } from './change.ts';
export type { Changes } from './change.ts';
export { columnsOf, describeEntry, doneBy, objectName } from './describe.ts';
export { standingAfter } from './fault-effects.ts';
export type { Columns } from './describe.ts';
export { barsOf, looksOf } from './bars.ts';
export { lanesOf } from './lanes-of.ts';
export { Leaders, REPLICATED, replicaWords } from './control-plane-leaders.ts';
export type { Replica } from './control-plane-leaders.ts';
export { lanesSvg } from './lanes-svg.ts';
export type { LanesOptions } from './lanes-of.ts';
export type * from './lanes.ts';
export { describeObject, objectText } from './object-text.ts';
export { pairTimelines, partedRow } from './pair.ts';
export type { PairedRow, PairOptions } from './pair.ts';
export { recordLines } from './record.ts';
export type { RecordOptions } from './record.ts';
export { NodeRules } from './proxy-rules/node-rules.ts';
export { stateAt } from './state-at.ts';
export { changesText, summaryOf } from './summary.ts';
export { shownEntries, timelineText, timeText, topicsOf } from './text.ts';
export type { TextOptions } from './text.ts';
export type { TraceChoice, TraceDamage, TraceTarget }
  from './request-trace/endpoint-choices.ts';
export { RequestTracer, traceRequest, traceText }
  from './request-trace/tracer.ts';
export type { Trace, TraceStep } from './request-trace/tracer.ts';
