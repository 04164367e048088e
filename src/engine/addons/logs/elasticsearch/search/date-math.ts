import { lookupTable } from '../../../../../base/lookup.ts';

/** `now-15m`, `now/d`, `now-1d/d+2h`. Models common/time/JavaDateMathParser. */
const UNITS: Readonly<Record<string, number>> = lookupTable({
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  H: 3_600_000,
  d: 86_400_000,
  w: 604_800_000,
});

/** Milliseconds since 1970; undefined where it is no such text. Months and years are left out. */
export function dateMath(text: string, nowMs: number): number | undefined {
  if (!/^now(?:[+-]\d+[smhHdw]|\/[smhHd])*$/.test(text)) return undefined;
  let atMs = nowMs;
  for (const [, sign, count = '1', unit = 's'] of text.matchAll(/([+\-/])(\d+)?([smhHdw])/g)) {
    const size = UNITS[unit] as number;
    if (sign === '/') atMs = Math.floor(atMs / size) * size;
    else atMs += (sign === '-' ? -1 : 1) * Number(count) * size;
  }
  return atMs;
}
