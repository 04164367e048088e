/** Short forms of long names, for pictures that would otherwise lose a link or a name. */
import { elide } from '../../diagram/measure-text.ts';
import { flatten, type RecordView } from '../poses/pose.ts';

/** A long name loses the leading words that all long names share, and only then its middle. */
export function briefNamesOf(names: readonly string[], lettersMax: number): ReadonlyMap<string, string> {
  const long = [...new Set(names)].filter(({ length }) => length > lettersMax);
  const words = long.length > 1 ? (long[0]?.match(/[^-]+-/g) ?? []) : [];
  const prefix = words
    .map((_, i) => words.slice(0, i + 1).join(''))
    .findLast((one) => long.every((name) => name.startsWith(one)));
  return new Map(
    long.map((name) => [name, elide(prefix ? `…${name.slice(prefix.length)}` : name, lettersMax)]),
  );
}

/** A field that names one of the records gets the same short form. */
export function withBriefNames(records: readonly RecordView[], lettersMax: number): readonly RecordView[] {
  const wholeOf = ({ name, wholeName = name }: RecordView) => wholeName;
  const isLong = ({ name }: RecordView) => name.length > lettersMax;
  const briefs = briefNamesOf(flatten(records).filter(isLong).map(wholeOf), lettersMax);
  const shorten = (record: RecordView): RecordView => {
    const brief = briefs.get(wholeOf(record));
    return {
      ...record,
      ...(brief && { name: brief, fullName: brief }),
      fields: record.fields.map((field) => ({ ...field, value: briefs.get(field.value) ?? field.value })),
      children: record.children.map(shorten),
    };
  };
  return records.map(shorten);
}
