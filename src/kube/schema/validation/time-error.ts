/** The error of Go's time.Parse for the two layouts of the API. */
import { goQuote } from '../../api/field-error.ts';

/** A piece of a layout, what it reads, and its name and range if it is a number. */
type Element = readonly [
  layout: string,
  pattern: RegExp,
  range?: readonly [name: string, min: number, max: number],
];

const DATE_AND_TIME: readonly Element[] = [
  ['2006', /^\d{4}/],
  ['-', /^-/],
  ['01', /^\d\d/, ['month', 1, 12]],
  ['-', /^-/],
  ['02', /^\d\d/],
  ['T', /^T/],
  ['15', /^\d\d?/, ['hour', 0, 23]],
  [':', /^:/],
  ['04', /^\d\d/, ['minute', 0, 59]],
  [':', /^:/],
  ['05', /^\d\d/, ['second', 0, 59]],
];
const ZONE: Element = ['Z07:00', /^(Z|[+-]\d\d:\d\d)/];

export const RFC_3339: readonly Element[] = [...DATE_AND_TIME, ['', /^([.,]\d+)?/], ZONE];
export const RFC_3339_MICRO: readonly Element[] = [...DATE_AND_TIME, ['.000000', /^[.,]\d{6}/], ZONE];

/** `text` is known to be invalid. Like Go, this checks the day last. */
export function timeParseError(text: string, elements: readonly Element[]): string {
  const start = `parsing time ${goQuote(text)}`;
  const whole = elements.map(([layout]) => layout).join('');
  let rest = text;
  for (const [layout, pattern, range] of elements) {
    const read = pattern.exec(rest)?.[0];
    if (read === undefined) return `${start} as "${whole}": cannot parse ${goQuote(rest)} as "${layout}"`;
    if (range !== undefined && (Number(read) < range[1] || Number(read) > range[2]))
      return `${start}: ${range[0]} out of range`;
    rest = rest.slice(read.length);
  }
  return rest === '' ? `${start}: day out of range` : `${start}: extra text: ${goQuote(rest)}`;
}
