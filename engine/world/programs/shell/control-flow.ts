// The exceptions that implement `break`, `continue` and `return` in the shell.
// Upstream: busybox, shell/ash.c (evalskip).

/** Thrown by `break` and `continue`, and caught by the enclosing loop. */
export class LoopJump {
  readonly isBreak: boolean;

  constructor(isBreak: boolean) {
    this.isBreak = isBreak;
  }
}

/** Thrown by `return`, and caught by the enclosing function call. */
export class ReturnRequest {
  readonly status: number;

  constructor(status: number) {
    this.status = status;
  }
}
