/** A result table as CSV (RFC 4180) that a spreadsheet opens without changing or evaluating its text. */
import { FULL_SCORE } from '../../../labs/attempt.ts';
import type { Translate } from '../../kit/i18n.ts';
import { type Cell, percentOf, type ResultTable, type Row, scoreOf } from './results.ts';

type Value = string | number | null;

const FORMULA = /^\s*[=+\-@＝＋－＠]|^[\t\r]/;
/** Where the list separator is a semicolon, Excel starts a new cell there in spite of the quotes. */
const FORMULA_AFTER_SEPARATOR = /;(?=[\s"]*[=+\-@])/g;
/** Letters that can be part of a number or a date. The escapes are Chinese for year, month and day. */
const MONTHS = /\b(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*|[ap]m\b|[e\u5e74\u6708\u65e5]/gi;

/** Such as `007`, `1e5`, `3-4`, `May 2` or `TRUE`. */
const wouldBeConverted = (text: string): boolean =>
  /^(?:true|false)$|^#/i.test(text) || (/\p{Nd}/u.test(text) && !/\p{L}/u.test(text.replaceAll(MONTHS, '')));

function csvField(value: Value): string {
  if (typeof value !== 'string') return String(value ?? '');
  const mark = FORMULA.test(value) || wouldBeConverted(value) ? "'" : '';
  return `"${mark}${value.replaceAll(FORMULA_AFTER_SEPARATOR, ";'").replaceAll('"', '""')}"`;
}

/** Excel needs the byte order mark to read the file as UTF-8. */
export const encodeCsv = (rows: readonly (readonly Value[])[]): string =>
  `\ufeff${rows.map((row) => `${row.map(csvField).join(',')}\r\n`).join('')}`;

function failedChecksIn(cell: Cell): readonly string[] {
  if (cell.kind !== 'graded') return [];
  return cell.grade.results.flatMap(({ id, passed }) => (passed ? [] : [`${cell.lab.id}/${id}`]));
}

/** A lab that is not graded has an empty cell, and so has the total. */
export function resultsCsv({ columns, outline }: ResultTable, rows: readonly Row[], t: Translate): string {
  const header = [
    t('grading.column.name'),
    ...columns.map(({ title }) => title[t.locale]),
    t('grading.column.total', { most: columns.length * FULL_SCORE }),
    ...(outline.mockExam ? [t('grading.csv.percent')] : []),
    t('grading.csv.minutes'),
    t('grading.column.hints'),
    t('grading.csv.made'),
    t('grading.column.flags'),
    t('grading.csv.failed'),
    t('grading.csv.file'),
    // New columns go last, because programs read the others by position.
    t('grading.csv.finished'),
  ];
  const lines = rows.map(({ entry, cells, total, spentInSeconds, hints, finishedInMs, flags }) => [
    entry.handIn.student,
    ...cells.map(scoreOf),
    total,
    ...(outline.mockExam ? [percentOf({ total, cells })] : []),
    Math.round(spentInSeconds / 6) / 10,
    hints,
    new Date(entry.handIn.madeInMs).toISOString(),
    flags.map((flag) => `${t.say(flag)}: ${t.say({ ...flag, code: `${flag.code}.detail` })}`).join('\n'),
    cells.flatMap(failedChecksIn).join(' '),
    entry.name,
    finishedInMs === undefined ? null : new Date(finishedInMs).toISOString(),
  ]);
  return encodeCsv([header, ...lines]);
}
