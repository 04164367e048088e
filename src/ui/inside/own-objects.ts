/** An inside view is about the user's own objects, as long as there are any. */
import type { KubeObject } from '../../kube/json/value.ts';
import { isSystemObject } from '../../kube/relations/app.ts';
import type { Pod } from '../../kube/types/pod.ts';
import { isSystemEntry } from '../trace/system-entry.ts';
import type { ObjectNow, TraceWindow } from '../trace/trace-window.ts';

/** `creationTimestamp` has only seconds, and a key can be used again. */
function createdAtUs(trace: TraceWindow, { key, object }: ObjectNow): number {
  const { uid } = (object as Pod).metadata;
  return trace.objectHistory(key).find((one) => (one.object as Pod | null)?.metadata.uid === uid)?.atUs ?? 0;
}

/** The keys of the user's Pods, newest first. */
export function ownPodsAt(trace: TraceWindow, us: number): readonly string[] {
  return trace
    .objectsAt(us, 'pods/')
    .filter((pod) => !isSystemEntry(pod))
    .map((pod) => ({ key: pod.key, atUs: createdAtUs(trace, pod) }))
    .sort((a, b) => b.atUs - a.atUs)
    .map(({ key }) => key);
}

/** It also holds for an object that has been deleted. */
export function isOwnKey(trace: TraceWindow, key: string): boolean {
  const object = trace.objectHistory(key).findLast((one) => one.object !== null)?.object;
  return object !== undefined && !isSystemObject(object as KubeObject);
}

/** The key of the latest write that matches. The user's objects come before the system's. */
export function latestWrittenAt(trace: TraceWindow, us: number, matches: (key: string) => boolean): string {
  const latest = (test: (key: string) => boolean) =>
    trace.objectWrites.findLast(({ atUs, key }) => atUs <= us && matches(key) && test(key))?.key;
  return latest((key) => isOwnKey(trace, key)) ?? latest(() => true) ?? '';
}
