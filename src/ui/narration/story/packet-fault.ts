import { ANYONE } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import { partLocationOf } from '../captions/caption-names.ts';
import { CLIENTS } from '../../trace/traffic/traffic-log.ts';
import type { StepDraft } from './narration.ts';

interface FaultOperation {
  readonly event: NoteEvent;
  readonly kind: string;
  readonly isHealed: boolean;
  readonly ends: readonly PartId[];
}

const isKernel = (end: PartId): boolean => end.startsWith('kernel/');

/** On the map the kernel of a node is the node. */
export const networkLocationOf = (part: PartId): string =>
  isKernel(part) ? `nodes/${partLocationOf(part)}` : part;

/** Templates tell by these numbers who has a name, and who is spoken of by a word of the language. */
const whoIs = (end: PartId): number => (end === CLIENTS ? 1 : end === ANYONE ? 2 : 0);

/** What is told of a fault on packets, between nodes or from and to people outside; null for all other faults. No part is held up by it, and requests are. */
export function packetFaultCaption({
  event,
  kind,
  isHealed,
  ends,
}: FaultOperation):
  | (Pick<StepDraft, 'params' | 'lights'> & { readonly text: string; readonly why: string })
  | null {
  const [a = '', b = kind === 'isolate' ? ANYONE : ''] = ends;
  if (![a, b].every((end) => isKernel(end) || whoIs(end) > 0)) return null;
  const text = `packets-${isHealed ? 'healed' : kind === 'isolate' ? 'cut' : kind}`;
  const isOneWay = Number(event.params['isOneWay'] ?? 0);
  return {
    text,
    why: isOneWay === 1 && text === 'packets-cut' ? 'packets-one-way' : text,
    params: { a: partLocationOf(a), b: partLocationOf(b), whoIsA: whoIs(a), whoIsB: whoIs(b), isOneWay },
    lights: [a, b].filter((end) => end !== ANYONE).map(networkLocationOf),
  };
}
