/** The names of the prepared files, for the page and for the build. */
import type { Locale } from '../../ui/kit/catalog.ts';

export const runsFileOf = (entrance: string): string => `${entrance}.json`;
export const posterFileOf = (entrance: string, locale: Locale): string => `${entrance}.${locale}.json`;
export const stepPostersFileOf = (lesson: string, locale: Locale): string => `${lesson}.${locale}.bin`;
export const runFileOf = (run: string): string => `${run}.bin`;
/** Some servers read a plus sign as a space. */
export const worldFileOf = (preset: string): string => `_world.${preset.replaceAll('+', '_')}.bin`;
