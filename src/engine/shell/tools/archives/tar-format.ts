/** The tar format, on byte strings. It writes GNU's variant of ustar, as both real tools do, and also reads pax. */
import type { FileInfo } from '../../../os/files/file-system.ts';
import { fromByteString, toByteString } from '../support/bytes.ts';
import { notSimulated, ToolError } from '../support/invocation.ts';

export interface Member extends Omit<FileInfo, 'sizeInBytes'> {
  /** A directory's name ends with a slash. */
  readonly name: string;
  readonly owner: string;
  readonly group: string;
  /** A file's contents, or a link's target. */
  readonly text: string;
}

const BLOCK = 512;
const NAME_MAX = 100;
const TYPE_FLAGS = { file: '0', symlink: '2', device: '3', directory: '5' } as const;

const padded = (bytes: string, unit = BLOCK) => bytes.padEnd(Math.ceil(bytes.length / unit) * unit, '\0');
const field = (bytes: string, length: number) => bytes.slice(0, length).padEnd(length, '\0');
const octal = (value: number, length: number) =>
  `${Math.max(0, value)
    .toString(8)
    .padStart(length - 1, '0')
    .slice(1 - length)}\0`;

/** The checksum counts its own field as spaces. */
function checksumOf(header: string): number {
  let sum = 0;
  for (let i = 0; i < BLOCK; i += 1) sum += i >= 148 && i < 156 ? 32 : header.charCodeAt(i);
  return sum;
}

function entry(member: Member, flag: string, name: string, link: string, body: string): string {
  const start =
    field(name, NAME_MAX) +
    octal(member.mode, 8) +
    octal(member.uid, 8) +
    octal(member.gid, 8) +
    octal(body.length, 12) +
    octal(member.modifiedAtEpochSeconds, 12);
  const end = `${flag}${field(link, NAME_MAX)}ustar  \0${field(toByteString(member.owner), 32)}${field(toByteString(member.group), 32)}`;
  return padded(`${start}${octal(checksumOf(padded(`${start}        ${end}`)), 7)} ${end}`) + padded(body);
}

export function encodeMember(member: Member): string {
  const [name, bytes] = [toByteString(member.name), toByteString(member.text)];
  const link = member.type === 'symlink' ? bytes : '';
  const carrier = {
    ...member,
    mode: 0o644,
    uid: 0,
    gid: 0,
    modifiedAtEpochSeconds: 0,
    owner: 'root',
    group: 'root',
  };
  const long = (flag: string, text: string) =>
    text.length > NAME_MAX ? entry(carrier, flag, '././@LongLink', '', `${text}\0`) : '';
  return (
    long('K', link) +
    long('L', name) +
    entry(member, TYPE_FLAGS[member.type], name, link, member.type === 'file' ? bytes : '')
  );
}

/** Adds the end marker, and fills the last record. */
export const finishArchive = (members: string, recordInBytes: number): string =>
  padded(members + '\0'.repeat(2 * BLOCK), recordInBytes);

const textAt = (header: string, from: number, length: number) =>
  header.slice(from, from + length).split('\0', 1)[0] as string;
const numberAt = (header: string, from: number, length: number) =>
  Number.parseInt(textAt(header, from, length), 8) || 0;

/** A pax header is a list of `LENGTH key=value\n`. */
function readPax(body: string, into: Map<string, string>): void {
  for (let at = 0; at < body.length;) {
    const length = Number.parseInt(body.slice(at, at + 12), 10);
    const [, key, value = ''] = /^\d+ ([^=]+)=([^]*)\n$/.exec(body.slice(at, at + length)) ?? [];
    if (key === undefined) throw new ToolError('Malformed extended header');
    into.set(key, value);
    at += length;
  }
}

function memberOf(header: string, body: string, extended: ReadonlyMap<string, string>): Member {
  const prefix = header.startsWith('ustar\0', 257) ? textAt(header, 345, 155) : '';
  const name = fromByteString(
    extended.get('path') ?? (prefix === '' ? '' : `${prefix}/`) + textAt(header, 0, NAME_MAX),
  );
  const flag = textAt(header, 156, 1) || '0';
  if (!'025'.includes(flag)) throw notSimulated(`${name}: a hard link or special file`);
  return {
    name,
    type: flag === '2' ? 'symlink' : flag === '5' || name.endsWith('/') ? 'directory' : 'file',
    mode: numberAt(header, 100, 8) & 0o7777,
    uid: Number(extended.get('uid')) || numberAt(header, 108, 8),
    gid: Number(extended.get('gid')) || numberAt(header, 116, 8),
    modifiedAtEpochSeconds: numberAt(header, 136, 12),
    owner: fromByteString(textAt(header, 265, 32)),
    group: fromByteString(textAt(header, 297, 32)),
    text: fromByteString(flag === '2' ? (extended.get('linkpath') ?? textAt(header, 157, NAME_MAX)) : body),
  };
}

/** Throws a ToolError where the archive is damaged, after the members before that place. */
export function* decodeArchive(archive: string): Generator<Member> {
  const extended = new Map<string, string>();
  let at = 0;
  do {
    const header = archive.slice(at, at + BLOCK);
    if (/^\0{512}$/.test(header)) return;
    if (numberAt(header, 148, 8) !== checksumOf(header))
      throw new ToolError('This does not look like a tar archive');
    const size = Math.max(0, numberAt(header, 124, 12));
    const body = archive.slice(at + BLOCK, at + BLOCK + size);
    if (body.length < size) throw new ToolError('Unexpected EOF in archive');
    at += BLOCK + padded(body).length;
    const flag = header.charAt(156);
    if (flag === 'x') readPax(body, extended);
    else if ('LK'.includes(flag)) extended.set(flag === 'L' ? 'path' : 'linkpath', textAt(body, 0, size));
    else if (flag !== 'g') {
      yield memberOf(header, body, extended);
      extended.clear();
    }
  } while (at < archive.length);
}
