/** Short names for parts and for the events of one arrow. */
import type { EventId, PartId } from '../../../../protocol/ids.ts';
import type { TraceEvent } from '../../../../protocol/trace.ts';
import { nameInKey, resourceInKey } from '../../../narration/event-text.ts';
import type { PartNames } from '../../../narration/part-names.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { shortName } from '../../../widgets/objects/short-name.ts';

const POD_LETTERS_MAX = 16;
const REPLICATED = new Set(['kube-apiserver', 'kube-scheduler', 'kube-controller-manager']);

/** The pictures draw the replicas of a control plane component as one. */
export const componentNames = ({ nameOf, kindOf }: PartNames): PartNames => ({
  kindOf,
  nameOf: (part) => (REPLICATED.has(kindOf(part)) ? kindOf(part) : nameOf(part)),
});

/** `apiserver/cp-2`, but `scheduler`, of which only one works. A container's program is called by its Pod. */
export function shortPartOf(part: PartId, { nameOf, kindOf }: PartNames): string {
  const kind = kindOf(part);
  if (kind === 'process') return shortName(nameOf(part), POD_LETTERS_MAX);
  return (REPLICATED.has(kind) && kind !== 'kube-apiserver' ? kind : part).replace(/^kube-(?!proxy)/, '');
}

const keyOf = (event: TraceEvent): string =>
  event.kind === 'object' ? event.key : 'subject' in event ? event.subject : '';

/** What the names of an app's Pods have in common is left out. */
function withoutCommonStem(names: readonly string[]): readonly string[] {
  const [first = ''] = names;
  const stem = first.slice(0, first.lastIndexOf('-') + 1);
  const isShared = names.every((name) => name.startsWith(stem) && name.length >= stem.length + 5);
  return isShared ? names.map((name) => name.slice(stem.length)) : names;
}

/** The first property that tells all of the events apart, or else their numbers. */
export function choiceNamesOf(trace: TraceWindow, ids: readonly EventId[]): readonly string[] {
  const events = ids.map((id) => trace.eventById(id));
  // An object with a generated name has none until the response.
  const subjectOf = (event: TraceEvent): string =>
    (event.kind === 'hop' && event.role === 'request' && trace.answerOf(event.id)?.subject) || keyOf(event);
  const properties: readonly ((event: TraceEvent) => string)[] = [
    (event) => nameInKey(subjectOf(event)),
    (event) => resourceInKey(subjectOf(event)),
    (event) => (event.kind === 'hop' ? event.verb : ''),
    (event) => nameInKey(event.kind === 'hop' ? event.to : event.part),
    (event) => (event.kind === 'hop' ? nameInKey(event.from) : ''),
  ];
  const distinct = properties
    .map((property) => events.map((event) => (event === undefined ? '' : property(event))))
    .find((names) => !names.includes('') && new Set(names).size === names.length);
  return distinct === undefined ? events.map((_, i) => `#${i + 1}`) : withoutCommonStem(distinct);
}
