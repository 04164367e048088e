/** Labels for active faults, link endpoints and clock skew. */
import { ANYONE, endsOfFault, type Fault } from '../../protocol/fault.ts';
import type { PartId } from '../../protocol/ids.ts';
import type { TranslatableText } from '../kit/i18n.ts';
import { nodeNameOfPart } from './captions/caption-names.ts';
import { CLIENTS } from '../trace/traffic/traffic-log.ts';

export const isNodeKernel = (part: PartId): boolean => part.startsWith('kernel/');

/** Whether packets go from and to this end. */
const isOnNetwork = (end: PartId): boolean => isNodeKernel(end) || end === CLIENTS || end === ANYONE;

/** The two ends of a link by name. Where packets go between them, a node's kernel is the node. */
export function linkEndNames(
  a: PartId,
  b: PartId,
  nameOf: (part: PartId) => string,
): { readonly a: string; readonly b: string } {
  const isNetwork = isOnNetwork(a) && isOnNetwork(b);
  const name = (end: PartId) => (isNetwork && isNodeKernel(end) ? nodeNameOfPart(end) : nameOf(end));
  return { a: name(a), b: name(b) };
}

/** How far a clock is wrong, and which way. */
export const clockSkewParams = (offsetInSeconds: number) => ({
  by: Math.abs(offsetInSeconds) * 1_000_000,
  isAhead: offsetInSeconds > 0 ? 1 : 0,
});

const describeMachineFault = (fault: Extract<Fault, { readonly machine: string }>) => ({
  part: fault.machine,
  ...(fault.kind === 'clock-skew' ? clockSkewParams(fault.offsetInSeconds) : {}),
});

/** A fault that is on, in words: `etcd-2 ↔ etcd-3 cut`, `node-2 → node-1 cut`. */
export function describeFault(fault: Fault, nameOf: (part: PartId) => string): TranslatableText {
  const code = `fault.on.${fault.kind}`;
  if ('machine' in fault) return { code, params: describeMachineFault(fault) };
  if ('part' in fault) {
    if (fault.kind === 'isolate' && isNodeKernel(fault.part))
      return { code: `${code}.node-kernel`, params: { part: nodeNameOfPart(fault.part) } };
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
  const names = linkEndNames(ends?.a ?? '', ends?.b ?? '', nameOf);
  return { code, params: { ...names, isOneWay: ends?.isOneWay === true ? 1 : 0, ...more } };
}
