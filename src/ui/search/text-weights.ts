/**
 * The most distinctive tokens of each lesson and lab, by `lesson:ID` and `lab:ID`. Each string is a weight followed by
 * the tokens that have it. The build replaces this module: see `scripts/build/text-weights.ts`.
 */
export const TEXT_WEIGHTS: Readonly<Record<string, readonly string[]>> = {};
