/** Formats a measurement, such as '3.21 ms', '45.6 ms' or '789 ms'. */
export function amount(value: number, unit: string): string {
  const digits = value < 10 ? 2 : value < 100 ? 1 : 0;
  return `${value.toFixed(digits)} ${unit}`;
}
