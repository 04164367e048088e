/** What assignments and hand-ins share: a versioned JSON record, sent as a file or as a link. */
import { EncodingError } from '../../../base/encoding/decode-text.ts';
import { parseJson } from '../../../base/schema/json-file.ts';
import { entriesOf, type PlainObject } from '../../../base/schema/mappings.ts';
import { versionOf } from '../../../base/schema/values.ts';
import type { Text } from '../../../protocol/text.ts';
import { repairFragment } from '../../storage/link/repair-link.ts';
import { UnreadableLinkError } from '../../storage/link/unreadable-link-error.ts';
import { decodeHashText, encodeHashText, URL_LENGTH_MAX } from '../../storage/link/url-hash.ts';

export type RecordKind = 'assignment' | 'hand-in';

export interface Envelope {
  readonly kind: RecordKind;
  readonly record: PlainObject;
  /** The text of the file that it was read from, for line numbers. */
  readonly source?: string;
}

export const VERSION = 1;
/** This field of a record names its kind and holds its version. */
export const MARKERS = { assignment: 'kubeOrreryAssignment', 'hand-in': 'kubeOrreryHandIn' } as const;
const LINK_START = /(?:#|%23|^)(?=(?:assignment|hand-in)(?:=|%3D))/gim;

export const refusal = (name: string, params: Text['params'] = {}): UnreadableLinkError =>
  new UnreadableLinkError({ code: `assignment.bad.${name}`, params });

/** Why something could not be read. Other errors are thrown again. */
export function causeOf(error: unknown): Text {
  if (error instanceof UnreadableLinkError || error instanceof EncodingError) return error.text;
  if (error instanceof DOMException)
    return { code: 'assignment.bad.unreadable', params: { error: error.message } };
  throw error;
}

const marked = ({ kind, record }: Envelope): PlainObject => ({ [MARKERS[kind]]: VERSION, ...record });

export const encodeFile = (envelope: Envelope): string => `${JSON.stringify(marked(envelope), null, 1)}\n`;

/** The part of a link from `#` onward. Null if it would be too long. */
export async function encodeFragment(envelope: Envelope): Promise<string | null> {
  const data = await encodeHashText(JSON.stringify(marked(envelope)));
  // A short link can still hold more text than a page will decompress.
  const isReadable = data.length <= URL_LENGTH_MAX && (await decodeHashText(data).catch(() => null)) !== null;
  return isReadable ? `#${envelope.kind}=${data}` : null;
}

export const hasMarker = (text: string): boolean =>
  Object.values(MARKERS).some((marker) => text.includes(`"${marker}"`));

export function decodeFile(source: string): Envelope {
  const parsed = parseJson(source);
  if ('problem' in parsed)
    throw hasMarker(source) ? refusal('syntax', parsed.problem.params) : refusal('unknown');
  const fields = entriesOf(parsed.output);
  const kind = (['assignment', 'hand-in'] as const).find((one) => fields.has(MARKERS[one]));
  if (kind === undefined) throw refusal('unknown');
  const version = versionOf(fields.get(MARKERS[kind])) ?? 0;
  if (version === VERSION) return { kind, record: parsed.output as PlainObject, source };
  if (version > VERSION) throw new UnreadableLinkError({ code: 'share.bad.newer' });
  throw refusal('version', { place: MARKERS[kind], version: VERSION });
}

/** The distinct links in any text, such as an email or an HTML export, from `#` onward. */
export function fragmentsIn(text: string): readonly string[] {
  const starts = [...text.matchAll(LINK_START)].map((match) => match.index + match[0].length);
  // Twice the limit leaves room for the line breaks and quote marks of an email.
  const found = starts.map((start, i) =>
    repairFragment(text.slice(start, Math.min(starts[i + 1] ?? Infinity, start + 2 * URL_LENGTH_MAX))),
  );
  return [...new Set(found)].map((fragment) => `#${fragment}`);
}

export async function decodeFragment(fragment: string): Promise<Envelope> {
  const text = await decodeHashText(fragment.slice(fragment.indexOf('=') + 1));
  if (text === null) throw new UnreadableLinkError({ code: 'share.bad.torn' });
  const { kind, record } = decodeFile(text);
  return { kind, record };
}
