import { type Flags, flagValue } from '../../../base/getopt.ts';

/** The value of a flag given in seconds; undefined unless it is a positive number. */
export function durationFlagInUs(flags: Flags, name: string): number | undefined {
  const seconds = Number(flagValue(flags, name));
  return seconds > 0 ? Math.round(seconds * 1_000_000) : undefined;
}
