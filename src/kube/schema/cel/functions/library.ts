import type { Value } from '../values.ts';

export type CelFunction = (...args: readonly Value[]) => Value;

/**
 * Functions with their signatures (see `parseSignature`). What a function is called on is its first argument. Where one name means different things, the key says of
 * which kind that argument is: `size list`.
 */
export interface Library {
  readonly signatures: readonly string[];
  readonly functions: Readonly<Record<string, CelFunction>>;
}
