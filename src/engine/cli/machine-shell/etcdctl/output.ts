/** The formats of `-w`: plain lines, JSON as Go writes etcd's messages, fields, and boxes. Models etcdctl printer_*.go and tablewriter. */
import { base64 } from '../../../../base/encoding/base64.ts';
import { utf8Bytes } from '../../../../base/encoding/utf8.ts';
import { type EtcdKv, valueText } from '../../../wires/etcd.ts';
import type { Header } from './client.ts';
import { leaseId } from './identities.ts';

export type Format = 'simple' | 'json' | 'fields' | 'table';

/** JSON in which numbers may be larger than JavaScript's; what is undefined, false, 0, '' or empty is left out where Go leaves it out. */
export function goMessage(value: unknown): string {
  if (typeof value === 'bigint') return String(value);
  if (Array.isArray(value)) return `[${value.map(goMessage).join(',')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return `{${fields.map(([name, field]) => `${JSON.stringify(name)}:${goMessage(field)}`).join(',')}}`;
}

/** A field that is left out when it says nothing. */
export const omitEmpty = <T>(value: T): T | undefined =>
  value === 0 ||
  value === 0n ||
  value === '' ||
  value === false ||
  (Array.isArray(value) && value.length === 0)
    ? undefined
    : value;

const encoded = (text: string) => omitEmpty(base64(utf8Bytes(text)));

export const headerJson = ({ clusterId, memberId, revision, term }: Header) => ({
  cluster_id: clusterId,
  member_id: memberId,
  revision: omitEmpty(revision),
  raft_term: term,
});

export const kvJson = (kv: EtcdKv) => ({
  key: encoded(kv.key),
  create_revision: omitEmpty(kv.createRevision),
  mod_revision: omitEmpty(kv.modRevision),
  version: omitEmpty(kv.version),
  value: kv.value === null ? undefined : encoded(valueText(kv.value)),
  lease: omitEmpty(leaseId(kv.lease)),
});

export const headerFields = ({ clusterId, memberId, revision, term }: Header): readonly string[] => [
  `"ClusterID" : ${clusterId}`,
  `"MemberID" : ${memberId}`,
  `"Revision" : ${revision}`,
  `"RaftTerm" : ${term}`,
];

export const kvFields = (kv: EtcdKv, prefix = ''): readonly string[] => [
  `"${prefix}Key" : ${JSON.stringify(kv.key)}`,
  `"${prefix}CreateRevision" : ${kv.createRevision}`,
  `"${prefix}ModRevision" : ${kv.modRevision}`,
  `"${prefix}Version" : ${kv.version}`,
  `"${prefix}Value" : ${JSON.stringify(kv.value === null ? '' : valueText(kv.value))}`,
  `"${prefix}Lease" : ${leaseId(kv.lease)}`,
];

const hexText = (text: string) =>
  Array.from(utf8Bytes(text), (byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('');

/** Key and value on lines of their own. */
export function kvLines(kv: EtcdKv, isHex: boolean): string {
  const shown = (text: string) => (isHex ? hexText(text) : text);
  return `${shown(kv.key)}\n${shown(kv.value === null ? '' : valueText(kv.value))}\n`;
}

const isNumber = (cell: string) => /^-?\d+(?:\.\d+)?%?$/.test(cell);

/** A box with a title above each column; numbers stand to the right. */
export function boxed(titles: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = titles.map((title, i) => Math.max(title.length, ...rows.map((row) => row[i]?.length ?? 0)));
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+`;
  const centred = (text: string, width: number) => {
    const left = Math.floor((width - text.length) / 2);
    return `${' '.repeat(left)}${text}`.padEnd(width);
  };
  const line = (cells: readonly string[]) => `|${cells.map((cell) => ` ${cell} `).join('|')}|`;
  return [
    rule,
    line(titles.map((title, i) => centred(title, widths[i] as number))),
    rule,
    ...rows.map((row) =>
      line(
        row.map((cell, i) =>
          isNumber(cell) ? cell.padStart(widths[i] as number) : cell.padEnd(widths[i] as number),
        ),
      ),
    ),
    rule,
  ].join('\n');
}

const UNITS = ['B', 'kB', 'MB', 'GB', 'TB'];

/** `2.1 GB`, `25 MB`: one digit behind the point below ten. Models go-humanize Bytes. */
export function sizeText(bytes: number): string {
  let [value, unit] = [bytes, 0];
  for (; value >= 1000 && unit < UNITS.length - 1; unit += 1) value /= 1000;
  const rounded = Math.floor(value * 10 + 0.5) / 10;
  return `${unit > 0 && rounded < 10 ? rounded.toFixed(1) : Math.round(value)} ${UNITS[unit]}`;
}
