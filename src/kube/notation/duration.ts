import { parseTimeUs } from './time.ts';

/** An age as kubectl prints it: `59s`, `4m9s`, `12m`, `3h20m`, `2d`, `400d`. Models apimachinery duration.HumanDuration. */
export function humanDuration(seconds: number): string {
  if (seconds < -1) return '<invalid>';
  if (seconds < 0) return '0s';
  if (seconds < 60 * 2) return `${seconds}s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 10) return withRest(minutes, 'm', seconds % 60, 's');
  if (minutes < 60 * 3) return `${minutes}m`;
  const hours = Math.floor(minutes / 60);
  if (hours < 8) return withRest(hours, 'h', minutes % 60, 'm');
  if (hours < 48) return `${hours}h`;
  const days = Math.floor(hours / 24);
  if (hours < 24 * 8) return withRest(days, 'd', hours % 24, 'h');
  if (hours < 24 * 365 * 2) return `${days}d`;
  const years = Math.floor(days / 365);
  return hours < 24 * 365 * 8 ? withRest(years, 'y', days % 365, 'd') : `${years}y`;
}

function withRest(whole: number, unit: string, rest: number, restUnit: string): string {
  return rest === 0 ? `${whole}${unit}` : `${whole}${unit}${rest}${restUnit}`;
}

/** The age of something that happened at `time` (RFC 3339) when it is `nowUs` (Unix microseconds); `<unknown>` without a time. */
export function ageOf(time: string | null | undefined, nowUs: number): string {
  const atUs = time ? parseTimeUs(time) : undefined;
  if (atUs === undefined) return '<unknown>';
  return humanDuration(Math.trunc((nowUs - atUs) / 1_000_000));
}
