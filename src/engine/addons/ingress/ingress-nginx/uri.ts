/** Paths as nginx reads them before it looks for a location: decoded, without empty and dotted segments. */
import { percentEncode, splitTarget, tryUnescape } from '../../../../base/go/url.ts';

export interface Uri {
  /** Decoded and tidy: `/a b/c` for `/a%20b//./c`. */
  readonly path: string;
  /** As it came, without the question mark. */
  readonly query: string;
}

/** Segments without `.`, with `..` carried out, and without empty ones; undefined for a way that leads out of the root. */
function tidy(path: string): string | undefined {
  if (!path.includes('//') && !path.includes('/.')) return path;
  const kept: string[] = [];
  const segments = path.split('/').slice(1);
  for (const segment of segments) {
    if (segment === '..' && kept.pop() === undefined) return undefined;
    if (segment !== '' && segment !== '.' && segment !== '..') kept.push(segment);
  }
  const endsOpen = ['', '.', '..'].includes(segments.at(-1) as string);
  return `/${kept.join('/')}${endsOpen && kept.length > 0 ? '/' : ''}`;
}

/** nginx keeps bytes that are not UTF-8. A string cannot, so each becomes U+FFFD. */
const decodeRun = (run: string): string => tryUnescape(run) ?? '\uFFFD'.repeat(run.length / 3);

function decoded(text: string): string | undefined {
  if (!text.includes('%')) return text;
  if (/%(?![0-9A-Fa-f]{2})|%00/.test(text)) return undefined;
  return text.replace(/(?:%[0-9A-Fa-f]{2})+/g, decodeRun);
}

/** Undefined for what nginx answers with 400. */
export function uriOf(target: string): Uri | undefined {
  const [raw, query] = splitTarget(target);
  const plain = raw.startsWith('/') ? decoded(raw.split('#', 1)[0] as string) : undefined;
  const path = plain === undefined ? undefined : tidy(plain);
  return path === undefined ? undefined : { path, query };
}

/** A path that was put together anew, as it is sent. */
export const escaped = (path: string): string =>
  path.replace(/[%?#\s"<>\\^`{|}]|[^ -~]+/gu, (part) => percentEncode(part));
