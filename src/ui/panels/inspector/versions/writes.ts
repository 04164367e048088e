/** Links an object's versions to the writes and the requests that made them. */
import { jsonEqual, type KubeObject } from '../../../../kube/json/value.ts';
import type { HopEvent, ObjectEvent, TraceEvent } from '../../../../protocol/trace.ts';
import type { ObjectAt } from '../../../../protocol/update.ts';
import { resourceOf } from '../../../trace/request-resource.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { fieldsOf } from './fields.ts';

export interface Version extends ObjectAt {
  readonly object: KubeObject;
}

/** Oldest first. An object that was deleted and created again has another UID, and versions of its own. */
export const versionsOf = (trace: TraceWindow, key: string, uid: string | undefined): readonly Version[] =>
  (trace.objectHistory(key).filter(({ object }) => object !== null) as Version[]).filter(
    ({ object }) => (object.metadata.uid ?? '') === (uid ?? ''),
  );

/** Undefined if it has left the trace. */
export function writeOfVersion(trace: TraceWindow, { key, atUs, object }: Version): ObjectEvent | undefined {
  return trace
    .eventsBetween(atUs - 1, atUs)
    .filter((event) => event.kind === 'object')
    .find((write) => write.key === key && String(write.resourceVersion) === object.metadata.resourceVersion);
}

/** What a write stored, and what it replaced. A deletion stores nothing, and a creation replaces nothing. */
export function versionsAround(
  trace: TraceWindow,
  { key, atUs, verb, resourceVersion }: ObjectEvent,
): { readonly before: KubeObject | undefined; readonly after: KubeObject | undefined } {
  const objects = trace
    .objectHistory(key)
    .filter((version) => version.object !== null && version.atUs <= atUs)
    .map(({ object }) => object as KubeObject);
  if (verb === 'DELETED') return { before: objects.at(-1), after: undefined };
  const at = objects.findLastIndex(({ metadata }) => metadata.resourceVersion === String(resourceVersion));
  return { before: verb === 'ADDED' ? undefined : objects[at - 1], after: objects[at] };
}

/** The request that a phase of kube-apiserver's pipeline belongs to. */
export const requestOfPhase = (trace: TraceWindow, event: TraceEvent | undefined): HopEvent | undefined =>
  event?.kind === 'phase' && event.chart === 'request-pipeline'
    ? trace.hopById(Number(event.subject.slice('req '.length)))
    : undefined;

/** The write and the last phase of its request are effects of the same answer from etcd. */
export const requestOfWrite = (trace: TraceWindow, write: ObjectEvent): HopEvent | undefined =>
  requestOfPhase(
    trace,
    trace.effectsOf(write.cause).find((event) => event.kind === 'phase'),
  );

/** The last of `versions` that changed a field. Before its start, the trace lacks the versions in between. */
export function lastWriteOf(
  trace: TraceWindow,
  versions: readonly Version[],
  path: string,
): ObjectEvent | undefined {
  const valueIn = (version: Version | undefined) => version && fieldsOf(version.object).get(path)?.value;
  const version = versions.findLast((one, i) => !jsonEqual(valueIn(one), valueIn(versions[i - 1])));
  const write = version && writeOfVersion(trace, version);
  // The first version that the trace has may be a later one, as in a lab, whose setup is hidden.
  const isKnown = version === versions[0] ? write?.verb === 'ADDED' : (version?.atUs ?? 0) >= trace.startUs;
  return isKnown ? write : undefined;
}

const API_VERBS: Readonly<Record<string, string>> = { POST: 'create', PUT: 'update' };
const SUBRESOURCE_VERBS: Readonly<Record<string, string>> = { binding: 'bind', eviction: 'evict' };

/** `create`, `bind`, `status`: the API's own words, the same in every language. */
export function verbOfRequest({ verb, label }: HopEvent): string {
  const [, subresource] = resourceOf(label).split('/');
  if (subresource !== undefined) return SUBRESOURCE_VERBS[subresource] ?? subresource;
  return API_VERBS[verb] ?? verb.toLowerCase();
}
