import type { Translate } from '../../kit/i18n.ts';

/** A wait in whole seconds, such as `45 s` or `4 min 54 s`. */
export function waitText(waitInUs: number, t: Translate): string {
  const total = Math.max(1, Math.round(waitInUs / 1_000_000));
  const minutes = Math.floor(total / 60);
  const seconds = total % 60;
  if (minutes === 0) return t('transport.wait.seconds', { seconds });
  return t(seconds === 0 ? 'transport.wait.minutes' : 'transport.wait.both', { minutes, seconds });
}
