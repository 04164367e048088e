import { ANYONE, endsOfFault, type Fault } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Sayable } from '../../kit/i18n.ts';
import { nodeIn } from '../../session/caption-words.ts';
import { CLIENTS } from '../../session/traffic/traffic-log.ts';

export const isKernel = (part: PartId): boolean => part.startsWith('kernel/');

/** Whether packets go from and to this end. */
const isOnNetwork = (end: PartId): boolean => isKernel(end) || end === CLIENTS || end === ANYONE;

/** The two ends of a link by name. Where packets go between them, a node's kernel is the node. */
export function endNames(
  a: PartId,
  b: PartId,
  nameOf: (part: PartId) => string,
): { readonly a: string; readonly b: string } {
  const isNetwork = isOnNetwork(a) && isOnNetwork(b);
  const name = (end: PartId) => (isNetwork && isKernel(end) ? nodeIn(end) : nameOf(end));
  return { a: name(a), b: name(b) };
}

/** How far a clock is wrong, and which way. */
export const skewWords = (offsetInSeconds: number) => ({
  by: Math.abs(offsetInSeconds) * 1_000_000,
  isAhead: offsetInSeconds > 0 ? 1 : 0,
});

const machineWords = (fault: Extract<Fault, { readonly machine: string }>) => ({
  part: fault.machine,
  ...(fault.kind === 'clock-skew' ? skewWords(fault.offsetInSeconds) : {}),
});

/** A fault that is on, in words: `etcd-2 ↔ etcd-3 cut`, `node-2 → node-1 cut`. */
export function faultWords(fault: Fault, nameOf: (part: PartId) => string): Sayable {
  const code = `fault.on.${fault.kind}`;
  if ('machine' in fault) return { code, params: machineWords(fault) };
  if ('part' in fault) {
    if (fault.kind === 'isolate' && isKernel(fault.part))
      return { code: `${code}.node-kernel`, params: { part: nodeIn(fault.part) } };
    return { code, params: { part: nameOf(fault.part), factor: fault.kind === 'slow' ? fault.factor : 1 } };
  }
  if ('hop' in fault)
    return { code, params: { hop: fault.hop, delay: fault.kind === 'delay-message' ? fault.delayInUs : 0 } };
  const ends = endsOfFault(fault);
  const more: Readonly<Record<string, number>> =
    fault.kind === 'delay'
      ? { delay: fault.delayInUs }
      : fault.kind === 'loss'
        ? { share: Math.round(fault.share * 100) }
        : {};
  const names = endNames(ends?.a ?? '', ends?.b ?? '', nameOf);
  return { code, params: { ...names, isOneWay: ends?.isOneWay === true ? 1 : 0, ...more } };
}
