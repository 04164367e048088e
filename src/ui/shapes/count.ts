import { type Cited, counted } from '../../protocol/evidence.ts';
import type { Box } from '../diagram/box.ts';
import { word } from './basics.ts';

/** The number of some things after `sign`, such as `+` or `Pod ×`. It cites each of them. */
export const countWord = (sign: string, things: readonly Cited[], size: number, colour?: string): Box => ({
  ...word(`${sign}${things.length}`, size, colour),
  evidence: counted(things),
});
