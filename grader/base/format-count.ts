// Formats numbers for messages in both the CLI and the browser.

/** Groups digits by three: '20 000'. */
export function grouped(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ' ');
}

/** Puts a number before its noun: '1 check', '3 checks'. */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${grouped(count)} ${count === 1 ? one : many}`;
}
