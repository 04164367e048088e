import { UnreadableLinkError } from './unreadable-link-error.ts';

/** Plain data of unknown shape, as JSON gives it. Its keys are whatever its writer chose: read through `field` and `entriesOf` only. */
export type Fields = Readonly<Record<string, unknown>>;

/** Readers of single values: each gives back what it was asked for or says at which place something else stands. */
export function expectObject(value: unknown, place: string): Fields {
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value as Fields;
  throw new UnreadableLinkError({ code: 'share.bad.fields', params: { place } });
}

/** A field of its own: what every object inherits (`constructor`, `toString`) is not there. */
export function ownField(of: Fields, name: string): unknown {
  return Object.hasOwn(of, name) ? of[name] : undefined;
}

export function expectList(value: unknown, place: string, countMax: number): readonly unknown[] {
  if (Array.isArray(value) && value.length <= countMax) return value as readonly unknown[];
  throw new UnreadableLinkError({ code: 'share.bad.list', params: { place, most: countMax } });
}

export function expectString(value: unknown, place: string): string {
  if (typeof value === 'string') return value;
  throw new UnreadableLinkError({ code: 'share.bad.text', params: { place } });
}

export function expectInteger(value: unknown, place: string, least: number, most: number): number {
  if (Number.isSafeInteger(value) && (value as number) >= least && (value as number) <= most)
    return value as number;
  throw new UnreadableLinkError({ code: 'share.bad.whole', params: { place, least, most } });
}

export function expectNumber(value: unknown, place: string, least: number, most: number): number {
  if (typeof value === 'number' && value >= least && value <= most) return value;
  throw new UnreadableLinkError({ code: 'share.bad.number', params: { place, least, most } });
}

/** One of the words that `known` has as keys. A word that is not there may come from a later release. */
export function expectEnum<T extends string>(
  value: unknown,
  place: string,
  known: Readonly<Record<T, unknown>>,
): T {
  const said = expectString(value, place);
  if (Object.hasOwn(known, said)) return said as T;
  throw new UnreadableLinkError({ code: 'share.bad.word', params: { place, word: said.slice(0, 40) } });
}
