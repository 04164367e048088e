/** Describes the fault on a wire that stands for several links. */
import { ANYONE, endsOfFault, type Fault, isOnLink } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Translate } from '../../kit/i18n.ts';
import { isSevered, type Pair } from './severed.ts';

export interface LinkFault {
  /** Nothing passes. Otherwise the link is slow or lossy, or only some of it is cut. */
  readonly isSevered: boolean;
  readonly isCut: boolean;
  readonly text: string;
}

export function linkFaultWordOf(t: Translate, fault: Fault): string {
  if (fault.kind === 'delay') return t('canvas.edge.delay', { delay: fault.delayInUs });
  return fault.kind === 'loss'
    ? t('canvas.edge.loss', { share: Math.round(fault.share * 100) })
    : t('canvas.edge.cut');
}

export function linkFaultOf(
  t: Translate,
  pairs: readonly Pair[],
  faults: readonly Fault[],
): LinkFault | undefined {
  const twoWay = faults.filter((fault) => endsOfFault(fault)?.isOneWay !== true);
  if (isSevered(pairs, twoWay)) return { isSevered: true, isCut: true, text: t('canvas.edge.cut') };
  const fault = faults.find((one) => pairs.some(([a, b]) => isOnLink(one, a, b)));
  const ends = fault && endsOfFault(fault);
  if (!fault || !ends) return undefined;
  const name = (end: PartId) => (end === ANYONE ? t('fault.anyone') : end);
  const text = `${name(ends.a)} ${ends.isOneWay ? '→' : '↔'} ${name(ends.b)}: ${linkFaultWordOf(t, fault)}`;
  return { isSevered: false, isCut: fault.kind === 'cut', text };
}
