/**
 * Since when endpoints were to be changed, for the annotation that says so. Models endpointslice/util/trigger_time_tracker.go. Times are RFC 3339 with whole
 * seconds, as the API has them, and compare as text; empty = none.
 */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { readyCondition } from '../../../../kube/api/ready-condition.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Service } from '../../../../kube/types/service.ts';
import type { PodsToSync } from './changed-pods.ts';

export const TRIGGER_TIME = 'endpoints.kubernetes.io/last-change-trigger-time';

/** What the last look at a Service saw. */
export interface TriggerTimes {
  readonly service: string;
  /** By name of the Pod: when it last became ready or not ready. */
  readonly pods: SortedMap<string>;
}

/** When each of these Pods last became ready or not ready, by its name. */
function readyTimes(pods: readonly Pod[]): readonly (readonly [string, string])[] {
  return pods.flatMap((pod) => {
    const at = readyCondition(pod)?.lastTransitionTime;
    return at ? [[pod.metadata.name ?? '', at] as const] : [];
  });
}

/** The earliest change since the last look, and what to keep for the next. */
export function triggerTime(
  known: TriggerTimes | undefined,
  { metadata }: Service,
  { pods: seen, changed }: PodsToSync,
): { readonly time: string; readonly times: TriggerTimes } {
  const service = metadata.creationTimestamp ?? '';
  const before = known?.pods ?? SortedMap.empty<string>();
  const times = readyTimes(seen);
  let pods = changed === undefined ? SortedMap.empty<string>() : before;
  for (const name of changed ?? []) pods = pods.without(name);
  for (const [name, at] of times) pods = pods.with(name, at);
  const next = { service, pods };
  if (known === undefined) return { time: service, times: next };
  const moved = times.flatMap(([name, at]) => (at > (before.get(name) ?? '') ? [at] : []));
  if (service > known.service) moved.push(service);
  return { time: moved.reduce((first, at) => (at < first ? at : first), moved[0] ?? ''), times: next };
}

/** Annotations with this trigger time, or without one. */
export function withTriggerTime(
  annotations: Readonly<Record<string, string>> | undefined,
  time: string,
): Readonly<Record<string, string>> | undefined {
  const { [TRIGGER_TIME]: _, ...others } = annotations ?? {};
  const all = time === '' ? others : { ...others, [TRIGGER_TIME]: time };
  return Object.keys(all).length > 0 ? all : undefined;
}
