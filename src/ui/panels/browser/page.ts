/** Reads the browser's current page from what its last curl command printed. */
import type { LogEvent } from '../../../protocol/trace.ts';

export type Page = { readonly url: string; readonly command: string } & (
  | { readonly state: 'loading' }
  | { readonly state: 'failed'; readonly error: string }
  | {
      readonly state: 'loaded';
      readonly code: number;
      /** `200 OK` */
      readonly status: string;
      readonly contentType: string;
      readonly body: string;
    }
);

const HEAD = /^HTTP\/\S+ ((\d{3})[^\r\n]*)\r?\n((?:[^\r\n]+\r?\n)*)\r?(?:\n|$)/;

/** With -L, curl prints the head of each redirect before the last response. */
function lastResponseOf(output: string) {
  for (let rest = output; ;) {
    const [head = '', status = '', code = '0', headers = ''] = HEAD.exec(rest) ?? [];
    rest = rest.slice(head.length);
    if (code.startsWith('3') && /^location:/im.test(headers) && HEAD.test(rest)) continue;
    const contentType = /^content-type: *([^\r\n;]*)/im.exec(headers)?.[1]?.toLowerCase() ?? '';
    return { code: Number(code), status, contentType, body: rest };
  }
}

export function pageOf(lines: readonly Pick<LogEvent, 'stream' | 'text'>[]): Page | undefined {
  const start = lines.findLastIndex(({ stream }) => stream === 'prompt');
  const prompt = lines[start];
  if (prompt === undefined) return undefined;
  const request = { command: prompt.text, url: /'([^']*)'$/.exec(prompt.text)?.[1] ?? '' };
  const output = lines.slice(start + 1);
  const textOf = (wanted: string) =>
    output.flatMap(({ stream, text }) => (stream === wanted ? [text] : [])).join('\n');
  const exit = output.find(({ stream }) => stream === 'exit');
  if (exit === undefined) return { ...request, state: 'loading' };
  if (exit.text !== '0') return { ...request, state: 'failed', error: textOf('stderr') };
  return { ...request, state: 'loaded', ...lastResponseOf(textOf('stdout')) };
}
