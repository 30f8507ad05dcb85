// The entry point for serving protobuf, OpenAPI and exec streams. It exports
// the API schema and the code that connects a client's streams to a program in
// a container. Web pages do not import this file, so it adds nothing to their
// size.

export { logOptionsOf } from '../control-plane/apiserver/doors/pod-logs.ts';
export { rootOf, structOf } from '../control-plane/apiserver/schema/index.ts';
export type {
  Field, Struct, Type,
} from '../control-plane/apiserver/schema/index.ts';
export type { Process } from '../kernel/process.ts';
export { valuesOf } from '../kubectl/explain/enum-values.ts';
export type {
  ExecOutcome, LogOptions, LogOutcome,
} from '../machinery/contract/component.ts';
export { ENDLESS_MS } from '../machinery/base/timeouts.ts';
export type { Delivery, Packet } from '../machinery/packets/packet.ts';
export { FileProblem, normal } from '../world/programs/files.ts';
export type { FileTree } from '../world/programs/files.ts';
export { Pipe } from '../world/programs/pipe.ts';
export { execute } from '../world/programs/program.ts';
export type {
  Command, Commands, Place, Streams,
} from '../world/programs/program.ts';
export { busybox } from '../world/programs/shell/index.ts';
export { InteractiveShell } from '../world/programs/shell/interactive.ts';
export type { Task } from '../world/programs/task.ts';
