/** What the cluster's scheduler and other components said about a Pod, and whether our message means the same. */
import { groupBy } from '../base/collections/group-by.ts';
import { excerpt } from '../diagnosis/findings.ts';
import { eventsOf, lastSeenOf, secondsSince } from '../diagnosis/objects.ts';
import type { Snapshot } from '../diagnosis/snapshot.ts';
import { conditionOf } from '../kube/pods/pod-status.ts';
import type { Event } from '../kube/types/event.ts';
import type { Pod } from '../kube/types/pod.ts';
import type { Text } from '../protocol/text.ts';
import { text } from './texts.ts';

const componentOf = ({ source, reportingComponent }: Event): string =>
  source?.component || reportingComponent || '';

/** Karpenter uses the scheduler's reason too. */
const isFromScheduler = (event: Event, { spec }: Pod): boolean =>
  event.reason === 'FailedScheduling' &&
  (['', spec.schedulerName].includes(componentOf(event)) || componentOf(event).includes('scheduler'));

/** Empty if there is none. */
export const recordedMessageOf = (pod: Pod, snapshot: Snapshot): string =>
  conditionOf(pod.status, 'PodScheduled')?.message ||
  (eventsOf(pod, snapshot).findLast((event) => isFromScheduler(event, pod))?.message ?? '');

const QUOTES_MAX = 3;
const QUOTE_LENGTH_MAX = 400;

/** The latest Event of each kind from components such as an autoscaler or a queue, newest first. */
export function recordedByOthers(pod: Pod, snapshot: Snapshot): readonly Text[] {
  const oldestFirst = eventsOf(pod, snapshot)
    .filter((event) => event.message && !isFromScheduler(event, pod))
    .sort((a, b) => secondsSince(lastSeenOf(b), snapshot) - secondsSince(lastSeenOf(a), snapshot));
  const byKind = groupBy(oldestFirst.reverse(), (event) => `${componentOf(event)} ${event.reason}`);
  return [...byKind.values()].slice(0, QUOTES_MAX).map((events) => {
    const event = events[0] as Event;
    const [component, reason] = [excerpt(componentOf(event)), excerpt(event.reason ?? 'Event')];
    const message = excerpt(event.message ?? '', QUOTE_LENGTH_MAX);
    return text('snapshot.recordedBy', { source: component ? `${component}: ${reason}` : reason, message });
  });
}

/** Earlier versions worded these reasons differently. */
const SYNONYMS: readonly (readonly [RegExp, string])[] = [
  [/^node\(s\) had (?:untolerated )?taint/, 'taint'],
  [/^node\(s\) didn't match (?:node selector|Pod's node affinity)/, 'selector'],
  [/volume node affinity conflict|PersistentVolume's node affinity/, 'volume affinity'],
  [/^(?:Insufficient|Too many) pods/, 'pods'],
];
/** Only some versions list these. */
const OPTIONAL = /pod affinity\/anti-affinity|didn't satisfy plugin|filtered out by the prefilter/;

/** The first sentence, without what preemption adds. */
export const fitErrorOf = (message: string): string => message.replace(/\. .*/s, '.');

function normalized(message: string): string {
  const [, total, list = message] =
    /^0\/(\d+) nodes are available: (.*?)\.*$/s.exec(fitErrorOf(message)) ?? [];
  const counts = new Map<string, number>();
  for (const part of list.split(/, (?=\d+ )/)) {
    // A refusal before filtering has no count, and applies to all nodes.
    const [, count = total, reason = part] = /^(\d+) (.*)/s.exec(part) ?? [];
    const id = SYNONYMS.find(([pattern]) => pattern.test(reason))?.[1] ?? reason;
    if (!OPTIONAL.test(reason)) counts.set(id, (counts.get(id) ?? 0) + Number(count));
  }
  return [total, ...[...counts].map(String).sort()].join('\n');
}

export const haveSameReasons = (a: string, b: string): boolean => normalized(a) === normalized(b);
