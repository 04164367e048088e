/** What the cluster's own scheduler said about a Pod, and whether our message means the same. */
import { eventsOf } from '../diagnosis/objects.ts';
import type { Snapshot } from '../diagnosis/snapshot.ts';
import { conditionOf } from '../kube/pods/pod-status.ts';
import type { Pod } from '../kube/types/pod.ts';

/** Empty if there is none. */
export const recordedMessageOf = (pod: Pod, snapshot: Snapshot): string =>
  conditionOf(pod.status, 'PodScheduled')?.message ||
  (eventsOf(pod, snapshot).findLast(({ reason }) => reason === 'FailedScheduling')?.message ?? '');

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
