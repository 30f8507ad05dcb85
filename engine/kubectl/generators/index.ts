// The entry point for the `kubectl create` subcommands.

export { GENERATORS } from './subcommands.ts';
