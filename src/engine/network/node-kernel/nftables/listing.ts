/** A table as `nft list table` prints it, in a canonical order: chains, maps and sets by name, an element a line, by key. Models src/rule.c of nftables. */
import { priorityText } from './priority.ts';
import { verdictText, type Chain, type NamedSet, type SetElement, type Table } from './rules.ts';

const UNITS = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['m', 60_000],
  ['s', 1000],
  ['ms', 1],
] as const;

/** `1h30m`, `59s120ms`. */
function timeText(milliseconds: number): string {
  let rest = milliseconds;
  let text = '';
  for (const [unit, length] of UNITS) {
    const count = Math.floor(rest / length);
    rest -= count * length;
    if (count > 0) text += `${count}${unit}`;
  }
  return text === '' ? '0s' : text;
}

const commentLines = (comment: string | undefined): readonly string[] =>
  comment === undefined ? [] : [`comment "${comment}"`];

function block(head: string, lines: readonly string[]): readonly string[] {
  return [`${head} {`, ...lines.map((line) => `\t${line}`), '}'];
}

function listChain({ name, base, comment, rules }: Chain): readonly string[] {
  const hook =
    base === null
      ? []
      : [`type ${base.type} hook ${base.hook} priority ${priorityText(base)}; policy ${base.policy};`];
  return block(`chain ${name}`, [...commentLines(comment), ...hook, ...rules.map((rule) => rule.text)]);
}

function elementText(key: string, { comment, verdict, expiresUs }: SetElement, nowUs: number): string {
  const expires =
    expiresUs === undefined ? '' : ` expires ${timeText(Math.floor((expiresUs - nowUs) / 1000))}`;
  const remark = comment === undefined ? '' : ` comment "${comment}"`;
  return `${key}${expires}${remark}${verdict === undefined ? '' : ` : ${verdictText(verdict)}`},`;
}

function listSet(set: NamedSet, nowUs: number): readonly string[] {
  const elements: string[] = [];
  for (const [key, element] of set.elements)
    if (element.expiresUs === undefined || element.expiresUs > nowUs)
      elements.push(elementText(key, element, nowUs));
  return block(`${set.kind} ${set.name}`, [
    `type ${set.key.join(' . ')}${set.kind === 'map' ? ' : verdict' : ''}`,
    ...(set.size === 0 ? [] : [`size ${set.size}`]),
    ...(set.flags.length === 0 ? [] : [`flags ${set.flags.join(',')}`]),
    ...(set.timeoutInS === 0 ? [] : [`timeout ${timeText(set.timeoutInS * 1000)}`]),
    ...commentLines(set.comment),
    ...(elements.length === 0 ? [] : block('elements =', elements)),
  ]);
}

/** What stands between the braces of the table, without its own comment. */
export function listTable(table: Table, nowUs: number): readonly string[] {
  const sets = [...table.sets.values()];
  return [
    ...[...table.chains.values()].flatMap(listChain),
    ...sets.filter(({ kind }) => kind === 'map').flatMap((set) => listSet(set, nowUs)),
    ...sets.filter(({ kind }) => kind === 'set').flatMap((set) => listSet(set, nowUs)),
  ];
}
