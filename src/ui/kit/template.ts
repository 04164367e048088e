export { fillTemplate, formatDuration, placeholdersOf, type TextParams } from '../../base/template.ts';

/** The virtual clock: seconds, a point, six digits in two groups: `12.005 114`. */
export function formatClock(us: number): string {
  const whole = Math.max(0, Math.floor(us));
  const micros = String(whole % 1_000_000).padStart(6, '0');
  return `${Math.floor(whole / 1_000_000)}.${micros.slice(0, 3)} ${micros.slice(3)}`;
}
