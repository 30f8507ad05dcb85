// Reads a process's resident memory from Linux's /proc/PID/status. The shorter
// /proc/PID/statm counts pages, whose size differs between machines.

const KIB = 1024;

/** Returns VmRSS in bytes, or 0 if it is absent, as after the process exits. */
export function residentIn(status: string): number {
  const [, kib] = /^VmRSS:\s*(\d+) kB$/m.exec(status) ?? [];
  return Number(kib ?? 0) * KIB;
}
