import { formatClock } from '../../kit/template.ts';

const LENGTH_MAX = 60;

/**
 * A file's name that says what is in it: `kube-orrery first-pod film 12.0s-16.5s.webm`. Letters of every script stay; what some file system refuses
 * becomes a hyphen.
 */
export function exportFileName(
  title: string,
  what: string,
  { fromUs, toUs }: { readonly fromUs: number; readonly toUs: number },
  extension: string,
): string {
  const name = title
    .normalize('NFC')
    .replaceAll(/[^\p{L}\p{N}]+/gu, '-')
    .replaceAll(/^-|-$/g, '');
  const short = Array.from(name).slice(0, LENGTH_MAX).join('').toLowerCase();
  const when = fromUs === toUs ? secondsOf(toUs) : `${secondsOf(fromUs)}-${secondsOf(toUs)}`;
  return `${['kube-orrery', short, what, when].filter((word) => word !== '').join(' ')}.${extension}`;
}

/** `12.005 114` → `12.005s`: to the millisecond, as instants of one run lie close. */
const secondsOf = (us: number): string => `${formatClock(us).split(' ')[0]}s`;
