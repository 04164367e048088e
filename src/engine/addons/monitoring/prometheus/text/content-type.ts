/** Which format an answer is in. Models extractMediaType of model/textparse, and as much of Go's mime.ParseMediaType as decides. */
import { quote } from '../../../../../base/go/quote.ts';

export type MediaType = 'text/plain' | 'application/openmetrics-text' | 'application/vnd.google.protobuf';

const KNOWN: ReadonlySet<string> = new Set([
  'text/plain',
  'application/openmetrics-text',
  'application/vnd.google.protobuf',
]);
const TOKEN = /^[!#$%&'*+.^_`|~0-9A-Za-z-]+$/;
const PARAMETER = /^\s*;\s*([^\s=;]+)\s*=\s*("(?:\\.|[^"\\])*"|[^\s;"]+)\s*/;

/** What is wrong with the header, or its type in lower case. */
function mediaTypeOf(header: string): { readonly type: string } | { readonly problem: string } {
  const end = header.indexOf(';');
  const type = (end < 0 ? header : header.slice(0, end)).trim().toLowerCase();
  const [main = '', sub] = type.split('/');
  if (type === '') return { problem: 'mime: no media type' };
  if (!TOKEN.test(main)) return { problem: 'mime: expected token after slash' };
  if (sub !== undefined && !TOKEN.test(type.slice(main.length + 1)))
    return {
      problem:
        sub === '' ? 'mime: expected token after slash' : 'mime: unexpected content after media subtype',
    };
  let rest = end < 0 ? '' : header.slice(end);
  const seen = new Set<string>();
  while (rest.trim() !== '' && rest.trim() !== ';') {
    const parameter = PARAMETER.exec(rest);
    if (parameter === null) return { problem: 'mime: invalid media parameter' };
    const name = (parameter[1] as string).toLowerCase();
    if (seen.has(name)) return { problem: 'mime: duplicate parameter name' };
    seen.add(name);
    rest = rest.slice(parameter[0].length);
  }
  return { type };
}

/** The type to read the answer as. `fallback` is what the scrape configuration names for targets that say nothing of use. */
export function mediaTypeFor(
  header: string,
  fallback?: MediaType,
): { readonly type: MediaType } | { readonly error: string } {
  const refused = (error: string) => (fallback === undefined ? { error } : { type: fallback });
  if (header === '')
    return refused(
      'non-compliant scrape target sending blank Content-Type and no fallback_scrape_protocol specified for target',
    );
  const found = mediaTypeOf(header);
  if ('problem' in found)
    return refused(
      `cannot parse Content-Type ${quote(header)} and no fallback_scrape_protocol for target\n${found.problem}`,
    );
  if (KNOWN.has(found.type)) return { type: found.type as MediaType };
  return refused(
    `received unsupported Content-Type ${quote(header)} and no fallback_scrape_protocol specified for target`,
  );
}
