/** Reads the writes that follow from one action: who sent each, what it changed, and which write led to it. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { isSystemObject } from '../../../kube/relations/app.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { HopEvent, ObjectEvent, TraceEvent } from '../../../protocol/trace.ts';
import { notesOfCommand } from '../../trace/command-notes.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { type Effect, effectOf, readyAddressesOf } from './effect.ts';
import { qualifyKind } from './qualify-kind.ts';

export interface Write {
  readonly event: ObjectEvent;
  readonly key: string;
  readonly before: KubeObject | undefined;
  readonly after: KubeObject | undefined;
  /** The last version that exists. */
  readonly object: KubeObject;
  readonly effect: Effect;
  readonly request: HopEvent;
  /** Each controller has a ServiceAccount of its own. */
  readonly user: string;
  /** The command itself sent it. */
  readonly isOwn: boolean;
  /** The watch event that its sender reacted to. */
  readonly trigger: HopEvent | undefined;
  readonly cause: Write | undefined;
}

/** Shown only if the user writes them. */
const BACKGROUND = /^(?:events|leases|ipaddresses|endpoints|controllerrevisions|resourcequotas)[./]/;
const POD_STATUSES: ReadonlySet<Effect> = new Set(['ready', 'unready']);

const isHttp = (event: TraceEvent, role: HopEvent['role']): event is HopEvent =>
  event.kind === 'hop' && event.wire === 'http' && event.role === role;

export const isWatchEvent = (event: TraceEvent): event is HopEvent => isHttp(event, 'event');
export const isApiRequest = (event: TraceEvent): event is HopEvent =>
  isHttp(event, 'request') && event.to.includes('apiserver');

export function nearestCause(
  trace: TraceWindow,
  from: TraceEvent,
  test: (event: TraceEvent) => boolean,
): TraceEvent | undefined {
  let event = trace.eventById(from.cause);
  while (event !== undefined && !test(event)) event = trace.eventById(event.cause);
  return event;
}

/** What one pass over the events tells about each of them. */
function indexOf(events: readonly TraceEvent[]) {
  const roots = new Map<EventId, TraceEvent | undefined>();
  const users = new Map<string, string>();
  for (const event of events) {
    roots.set(event.id, event.cause === 0 ? event : roots.get(event.cause));
    if (event.kind === 'phase' && event.chart === 'request-pipeline')
      users.set(event.subject, (event.data as { readonly user: string }).user);
  }
  return { roots, users };
}

const isAction = (root: TraceEvent | undefined): boolean =>
  root?.kind === 'note' && /^root\.(?:action|fault)$/.test(root.code);

function versionsOf(trace: TraceWindow, { key, atUs }: ObjectEvent) {
  const [before, after] = [atUs - 1, atUs]
    .map((us) => trace.objectAt(key, us)?.object as KubeObject | undefined)
    .map((one) => one && qualifyKind(one));
  return { before, after, object: after ?? before };
}

/** A crash loop repeats the same statuses, and the cluster's own Pods are beside the point. */
function withoutNoise(writes: readonly Write[]): readonly Write[] {
  const isSystem = ({ object }: Write) =>
    /^(?:Pod|EndpointSlice)$/.test(object.kind) && isSystemObject(object);
  const isAboutSystem = writes.some(
    ({ isOwn, object }) => isOwn && object.kind !== 'Node' && isSystemObject(object),
  );
  const isAboutNode = writes[0]?.object.kind === 'Node';
  const failed = new Set<string | undefined>();
  const lastOf = new Map(writes.map((write) => [write.key, write]));
  return writes.filter((write) => {
    const {
      effect,
      object: {
        metadata: { uid },
      },
    } = write;
    if (effect === 'fail') failed.add(uid);
    const last = lastOf.get(write.key);
    const isPassing =
      effect === 'fail'
        ? last?.effect === 'finish'
        : POD_STATUSES.has(effect) && failed.has(uid) && last !== write;
    // A Service that is applied together with its Pods has an empty slice first.
    const isEarly =
      effect === 'endpoints' && !write.before && readyAddressesOf(write.after).length === 0 && last !== write;
    const isAside = isSystem(write) && (!isAboutSystem || (isAboutNode && effect === 'endpoints'));
    return !isPassing && !isEarly && !isAside;
  });
}

/**
 * Probes and other periodic checks start chains of their own, so a write also counts if the action has already touched
 * its object or its owner. `affected` are the uids that a fault touches. The story ends where another action takes over.
 */
export function writesOf(
  trace: TraceWindow,
  action: TraceEvent,
  untilUs: number,
  affected: readonly (string | undefined)[],
): readonly Write[] {
  const events = trace.eventsBetween(action.atUs - 1, untilUs);
  const { roots, users } = indexOf(events);
  const ownRoots = new Set<EventId | undefined>(
    [action, ...notesOfCommand(trace, action.id, 'editor')].map(({ id }) => id),
  );
  const touched = new Set(affected);
  const byRequest = new Map<EventId, Write>();
  const writes: Write[] = [];
  const read = (event: ObjectEvent, request: HopEvent): Write | undefined => {
    const { before, after, object } = versionsOf(trace, event);
    const isOwn = request.from === 'kubectl' && event.manager !== 'kube-apiserver';
    const isHidden =
      request.from === request.to ||
      (BACKGROUND.test(event.key) && !(isOwn && request.subject === event.key));
    const effect = isHidden ? undefined : effectOf(before, after, isOwn);
    if (object === undefined || effect === undefined) return undefined;
    const watched = nearestCause(trace, request, isWatchEvent) as HopEvent | undefined;
    const cause = byRequest.get(
      nearestCause(trace, request, ({ id }) => byRequest.has(id) || id < action.id)?.id ?? 0,
    );
    const trigger = watched?.to === request.from && watched.id > action.id ? watched : undefined;
    return {
      event,
      key: event.key,
      before,
      after,
      object,
      effect,
      request,
      user: users.get(`req ${request.id}`) ?? '',
      isOwn,
      trigger,
      cause,
    };
  };
  const isTouched = ({ object: { metadata }, effect }: Write) =>
    touched.has(metadata.uid) ||
    (effect === 'create' && metadata.ownerReferences?.some(({ uid }) => touched.has(uid)));
  for (const event of events.filter((one) => one.kind === 'object')) {
    const request = nearestCause(trace, event, isApiRequest) as HopEvent | undefined;
    const write = request && read(event, request);
    if (write === undefined) continue;
    const root = roots.get(write.request.id);
    if (!ownRoots.has(root?.id)) {
      const isOthers = write.isOwn && (isAction(root) || write.cause === undefined);
      if (isOthers && isTouched(write) && writes.length > 0) break;
      if (isOthers || !(isTouched(write) || write.cause)) continue;
    }
    touched.add(write.object.metadata.uid);
    byRequest.set(write.request.id, write);
    writes.push(write);
  }
  return withoutNoise(writes);
}

/** Every write to one object, whoever caused it. Routine ones count as status writes. */
export function writesTo(trace: TraceWindow, key: string): readonly Write[] {
  return trace.events
    .filter((event): event is ObjectEvent => event.kind === 'object' && event.key === key)
    .flatMap((event) => {
      const request = nearestCause(trace, event, isApiRequest) as HopEvent | undefined;
      const { before, after, object } = versionsOf(trace, event);
      if (request === undefined || object === undefined) return [];
      const user =
        indexOf(trace.eventsBetween(request.atUs, event.atUs + 1)).users.get(`req ${request.id}`) ?? '';
      const effect = effectOf(before, after, false) ?? 'status';
      return {
        event,
        key,
        before,
        after,
        object,
        effect,
        request,
        user,
        isOwn: request.from === 'kubectl',
        trigger: undefined,
        cause: undefined,
      };
    });
}
