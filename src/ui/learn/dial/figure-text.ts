import type { PlotDial } from '../../../lessons/format/lesson.ts';
import type { Translate } from '../../kit/i18n.ts';

/** A dial's headline figure, with its unit. It is undefined while it is computed. */
export function figureText(
  t: Translate,
  { figure: { measure } }: PlotDial,
  n: number | null | undefined,
): string {
  if (n === undefined) return '…';
  if (n === null) return t('exhibit.dial.never');
  if (measure === 'seconds-until') return t('exhibit.dial.seconds', { n });
  return measure === 'percent' ? `${n}%` : String(n);
}
