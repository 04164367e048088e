import { formatSeconds } from '../../../../../kube/notation/time.ts';

/** `2026-12-24T15:48:13.042Z`, of milliseconds since 1970. */
export function isoTime(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  const rest = String(Math.floor(ms) - seconds * 1000).padStart(3, '0');
  return formatSeconds(seconds).replace('Z', `.${rest}Z`);
}
