/** Finds what each action has written to the API. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { resourceOfKey } from '../../../kube/relations/object-index.ts';
import { isProgramPart } from '../../../protocol/external-program.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { HopEvent, ObjectEvent, TraceEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

export const CHANGE_VERBS = ['created', 'changed', 'deleted'] as const;

export interface Change {
  readonly verb: (typeof CHANGE_VERBS)[number];
  /** An object, as `deployments/web`, or a file. */
  readonly name: string;
}

/** The writes that each action led to, in order, by the action's root event. */
export type WritesByRoot = ReadonlyMap<EventId, readonly ObjectEvent[]>;

export const rootOf = (trace: TraceWindow, event: EventId): EventId => trace.causesOf(event).at(-1)?.id ?? 0;

export function writesByRoot(trace: TraceWindow, fromUs: number, toUs: number): WritesByRoot {
  const writes = trace
    .eventsBetween(fromUs - 1, toUs)
    .filter((event) => event.kind === 'object')
    .filter(({ background, key }) => !background && !/^(events|leases)[./]/.test(key));
  return groupBy(writes, ({ id }) => rootOf(trace, id));
}

/** `deployments.apps/shop/web` becomes `deployments/web`. */
const shortKeyOf = (key: string): string => key.replace(/[./].*\//, '/').replace(/\.[^/]*\//, '/');

/** The load balancer passes a request on, and kube-apiserver calls webhooks for it. */
const isClientRequest = (event: TraceEvent): event is HopEvent =>
  event.kind === 'hop' &&
  event.wire === 'http' &&
  event.role === 'request' &&
  event.from !== 'load-balancer' &&
  !event.from.startsWith('kube-apiserver/');

/** A program of the student's asked for it. Neither a controller's reaction nor a Service's IPAddress counts. */
function isOwnWrite(trace: TraceWindow, { id, key }: ObjectEvent): boolean {
  const request = trace.causesOf(id).find(isClientRequest);
  if (request === undefined) return false;
  const { from, atUs, subject } = request;
  const isOnMachine = trace.dynamicComponents.kindAt(from, atUs) === 'machine-program';
  const isStudent = from === 'kubectl' || isProgramPart(from) || isOnMachine;
  return isStudent && (subject === '' || resourceOfKey(subject) === resourceOfKey(key));
}

function verbOf(trace: TraceWindow, { verb, key, atUs }: ObjectEvent): Change['verb'] {
  if (verb !== 'MODIFIED') return verb === 'ADDED' ? 'created' : 'deleted';
  // A graceful deletion only marks the object.
  const isMarkedAt = (us: number) =>
    (trace.objectAt(key, us)?.object as KubeObject | undefined)?.metadata.deletionTimestamp !== undefined;
  return isMarkedAt(atUs) && !isMarkedAt(atUs - 1) ? 'deleted' : 'changed';
}

/** What the actions with these root events have changed themselves. */
export function changesOf(
  trace: TraceWindow,
  roots: readonly EventId[],
  writes: WritesByRoot,
): readonly Change[] {
  const own = roots.flatMap((root) => writes.get(root) ?? []).filter((write) => isOwnWrite(trace, write));
  const changes = own.map((write) => {
    const verb = verbOf(trace, write);
    return [`${verb} ${write.key}`, { verb, name: shortKeyOf(write.key) }] as const;
  });
  return [...new Map(changes).values()];
}
