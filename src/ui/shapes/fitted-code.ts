import type { Box } from '../diagram/box.ts';
import { clamp } from '../diagram/geometry.ts';
import { elide, MONO_ADVANCE_IN_EM } from '../diagram/measure-text.ts';
import { code, INK, SMALL } from './basics.ts';

/** A name that shrinks before it loses its middle. */
export function fittedCode(name: string, sizeMax: number, width: number, colour = INK): Box {
  const size = clamp(width / name.length / MONO_ADVANCE_IN_EM, SMALL.label, sizeMax);
  return code(elide(name, Math.max(3, Math.floor(width / size / MONO_ADVANCE_IN_EM + 0.01))), size, colour);
}
