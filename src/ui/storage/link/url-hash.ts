/** Encodes a moment as a URL hash or a file, and decodes it again. */
import { Hasher, hashToHex } from '../../../base/hashing/hash.ts';
import { parseJson } from '../../../base/schema/json-file.ts';
import { entriesOf, type PlainObject } from '../../../base/schema/mappings.ts';
import { versionOf } from '../../../base/schema/values.ts';
import type { SharedMoment } from '../shared-moment.ts';
import { parseMomentRecord } from './moment-record.ts';
import { inflateText, deflateText } from './compress.ts';
import { UnreadableLinkError } from './unreadable-link-error.ts';

const VERSION = 1;
/** Two thousand acts need a quarter of it. */
export const URL_LENGTH_MAX = 32_768;
/** A squeezed text of that length may hold a thousand times as much; nobody's moment does. */
const TEXT_BYTES_MAX = 2_000_000;
const LOG_MAX = 20_000;
const CHECK_LENGTH = 6;

/** Tells what was changed on the way from what lost its end. */
function checksumOf(data: string): string {
  const hasher = new Hasher();
  hasher.text(data);
  return hashToHex(hasher.value()).slice(-CHECK_LENGTH);
}

export const hashOfDeflated = (data: string): string => `v${VERSION}.${data}.${checksumOf(data)}`;

/** A text for the part of a URL after `#`: `v1.`, the compressed text, a dot and a checksum. */
export async function encodeHashText(text: string): Promise<string> {
  return hashOfDeflated(await deflateText(text));
}

/** Null if the hash is not in this format. Throws UnreadableLinkError if it is, but is damaged. */
export async function decodeHashText(hash: string): Promise<string | null> {
  const [, version, rest = ''] = /^#?v(\d{1,4})\.(.*)$/s.exec(hash) ?? [];
  if (version === undefined) return null;
  if (rest.length > URL_LENGTH_MAX)
    throw new UnreadableLinkError({
      code: 'share.bad.long',
      params: { length: rest.length, most: URL_LENGTH_MAX },
    });
  // Mail programs break long addresses, and what ends a sentence sticks to them.
  const [data = '', check = ''] = (/^[\w.-]*/.exec(rest.replaceAll(/%20|\s/g, '')) ?? [''])[0].split('.');
  const { text, end } = await inflateText(data, TEXT_BYTES_MAX);
  const log = text.slice(0, LOG_MAX);
  if (Number(version) > VERSION) throw new UnreadableLinkError({ code: 'share.bad.newer' }, log);
  if (end === 'too-much') throw new UnreadableLinkError({ code: 'share.bad.swollen' }, log);
  if (check.length < CHECK_LENGTH) throw new UnreadableLinkError({ code: 'share.bad.torn' }, log);
  if (end === 'torn' || check.slice(0, CHECK_LENGTH) !== checksumOf(data))
    throw new UnreadableLinkError({ code: 'share.bad.changed' }, log);
  return text;
}

export const encodeMomentHash = (record: PlainObject): Promise<string> =>
  encodeHashText(JSON.stringify(record));

/** Null if the hash holds no moment. Throws UnreadableLinkError if it holds a damaged one. */
export async function decodeMomentHash(hash: string): Promise<SharedMoment | null> {
  const text = await decodeHashText(hash);
  return text === null ? null : withLog(text.slice(0, LOG_MAX), () => parseMomentRecord(JSON.parse(text)));
}

/** The same record as a file, for what is too long for an address. */
export function encodeMomentFile(record: PlainObject): string {
  return `${JSON.stringify({ version: VERSION, ...record }, null, 1)}\n`;
}

export function decodeMomentFile(content: string): SharedMoment {
  const log = content.slice(0, LOG_MAX);
  const parsed = parseJson(content);
  if ('problem' in parsed)
    throw new UnreadableLinkError(
      content.includes('"acts"') ? parsed.problem : { code: 'share.bad.file' },
      log,
    );
  const version = versionOf(entriesOf(parsed.output).get('version')) ?? 0;
  if (version !== VERSION)
    throw new UnreadableLinkError({ code: version > VERSION ? 'share.bad.newer' : 'share.bad.file' }, log);
  return withLog(log, () => parseMomentRecord(parsed.output, content));
}

function withLog<T>(log: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof UnreadableLinkError) throw new UnreadableLinkError(error.text, log);
    throw new UnreadableLinkError({ code: 'share.bad.changed' }, log);
  }
}
