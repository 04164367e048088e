/** The OpenAPI schema of a kind, as the path from the kind down to the field that is explained. */
import { fact } from '../../../protocol/cited-text.ts';
import { observedAll } from '../../../protocol/evidence.ts';
import { resultOf } from '../../../protocol/program-call.ts';
import type { Translate } from '../../kit/i18n.ts';
import { citeRun } from '../command/call-evidence.ts';
import type { Command, Exchange } from '../command/command.ts';
import { NOISE, type OutputLine } from '../parts/output.ts';
import { caption } from '../parts/texts.ts';
import type { Entry, Listing } from './entries.ts';

const FIELD = /^ {2,3}(\w+) +(<.+>)/;
const FIELDS_MAX = 6;
const HEAD = 'schema:head';

const valueAfter = (lines: readonly OutputLine[], label: string): string =>
  lines
    .find(({ text }) => text.startsWith(label))
    ?.text.slice(label.length)
    .trim() ?? '';

/** Undefined if the output explains no kind. */
export function schemaListing(
  { run, output }: Exchange,
  command: Command,
  lines: readonly OutputLine[],
  t: Translate,
): Listing | undefined {
  const [resource = '', ...path] = run.command === 'kubectl explain' ? (run.args[0]?.split('.') ?? []) : [];
  if (resource === '') return undefined;
  const kind = valueAfter(lines, 'KIND:') || resource;
  const absent = resultOf(run, 'missing-field')?.name;
  const names = [kind, ...path.slice(0, absent === undefined ? undefined : path.indexOf(absent) + 1)];
  const types = [valueAfter(lines, 'VERSION:'), /<.+>/.exec(valueAfter(lines, 'FIELD:'))?.[0] ?? ''];
  const fields = lines.filter(({ text }) => FIELD.test(text));
  // Required fields say most about a kind.
  const shown = new Set(
    fields
      .toSorted((a, b) => Number(b.text.includes('-required-')) - Number(a.text.includes('-required-')))
      .slice(0, FIELDS_MAX),
  );
  const description = lines.findIndex(({ text }) => text.startsWith('DESCRIPTION:'));
  const prose =
    description < 0
      ? []
      : lines.slice(description + 1, description + 4).filter(({ text }) => /^ {4}/.test(text));
  // Its first sentence.
  const summary = prose
    .map(({ text }) => text.trim())
    .join(' ')
    .replace(/(?<=\.) [A-Z].*/, '');
  const own = { key: HEAD, isKept: true, isFaint: true };
  const trail = names.map((name, depth): Entry => {
    const isLast = depth === names.length - 1;
    const detail = (depth === 0 ? types[0] : isLast ? types[1] : '') ?? '';
    if (isLast && absent !== undefined)
      return { name, depth, detail: t('replay.catalog.noField'), role: 'missing', key: '' };
    return { name, depth, detail, role: 'asked', ...(isLast && { key: description < 0 ? '' : HEAD }) };
  });
  const children = fields.map((line): Entry => {
    const [, name = '', detail = ''] = FIELD.exec(line.text) ?? [];
    return { name, detail, depth: names.length, role: 'other', ...(shown.has(line) && { key: name }) };
  });
  const isShown = ({ key }: Entry) => key !== undefined;
  const heading = observedAll([output.find(({ text }) => text.includes('KIND:'))]);
  // Only the kind is printed. The path below it is the program's argument.
  const cited = names.map((name, depth) => fact(name, (depth === 0 && heading) || citeRun(command, run)));
  const [last, parent] = cited.toReversed();
  const variables = { ...(last && { name: last }), ...(parent && { parent }) };
  return {
    title: t('replay.catalog.schema'),
    entries: [...trail, ...children.filter(isShown), ...children.filter((entry) => !isShown(entry))],
    rest: (n) => t('replay.catalog.moreFields', { n }),
    lines: lines.map((line, i) => {
      if (shown.has(line)) return { ...line, key: FIELD.exec(line.text)?.[1] ?? '' };
      if (i === description + 1 && summary !== '') return { text: `    ${summary}`, ...own, isWrapped: true };
      // The description of a field would lose its end.
      if (/^ {4}/.test(line.text) && !line.text.includes('<')) return { ...line, rank: NOISE };
      return /^(?:KIND|GROUP|VERSION|FIELDS?|DESCRIPTION):/.test(line.text) ? { ...line, ...own } : line;
    }),
    ...(absent === undefined
      ? caption('catalog.schema', 'catalog.schema', variables)
      : caption('catalog.noField', 'catalog.noField', variables)),
  };
}
