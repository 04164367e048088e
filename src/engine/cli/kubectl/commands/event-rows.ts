/** The table of `kubectl events`. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { ageOf } from '../../../../kube/notation/duration.ts';
import { eventView } from '../../../../kube/printers/events.ts';

export const eventHeader = (everywhere: boolean): readonly string[] => [
  ...(everywhere ? ['NAMESPACE'] : []),
  'LAST SEEN',
  'TYPE',
  'REASON',
  'OBJECT',
  'MESSAGE',
];

export const isOfType = (event: KubeObject, types: readonly string[]): boolean =>
  types.length === 0 || types.some((type) => type.toLowerCase() === eventView(event).type.toLowerCase());

export function eventRow(event: KubeObject, everywhere: boolean, nowUs: number): readonly string[] {
  const view = eventView(event);
  const first = ageOf(view.firstSeen, nowUs);
  const seen = view.count > 1 ? `${ageOf(view.lastSeen, nowUs)} (x${view.count} over ${first})` : first;
  return [
    ...(everywhere ? [event.metadata.namespace ?? ''] : []),
    seen,
    view.type,
    view.reason,
    `${view.object.kind ?? ''}/${view.object.name ?? ''}`,
    view.message.trim(),
  ];
}
