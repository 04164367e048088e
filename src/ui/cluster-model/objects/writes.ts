/** Reads the writes that follow from one action: who sent each, what it changed, and which write led to it. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { isSystemObject } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { isProgramPart } from '../../../protocol/external-program.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { HopEvent, ObjectEvent, TraceEvent } from '../../../protocol/trace.ts';
import { notesOfCommand } from '../../trace/command-notes.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { componentOf } from '../components/map-element.ts';
import { BROWSER } from '../components/topology.ts';
import { type Effect, effectOf, isRestart, readyAddressesOf } from './effect.ts';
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
  isHttp(event, 'request') && componentOf(event.to).endsWith('kube-apiserver');

export function nearestCause(
  trace: TraceWindow,
  from: TraceEvent,
  test: (event: TraceEvent) => boolean,
): TraceEvent | undefined {
  let event = trace.eventById(from.cause);
  while (event !== undefined && !test(event)) event = trace.eventById(event.cause);
  return event;
}

/** Adds the root of each event, and the user of each request, to an index. */
function indexOf(
  events: readonly TraceEvent[],
  { roots, users } = { roots: new Map<EventId, TraceEvent | undefined>(), users: new Map<string, string>() },
) {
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

const endsHeartbeat = ({ key, verb }: ObjectEvent): boolean =>
  verb === 'DELETED' && key.startsWith('leases.coordination.k8s.io/kube-node-lease/');

/** Only a quota's status is routine. */
const endsQuota = ({ key, verb }: ObjectEvent): boolean =>
  verb === 'DELETED' && key.startsWith('resourcequotas/');

const isRoutine = (event: ObjectEvent): boolean =>
  BACKGROUND.test(event.key) && !endsHeartbeat(event) && !endsQuota(event);

const isHidden = (event: ObjectEvent, { from, to, subject }: HopEvent, isOwn: boolean): boolean =>
  from === to || (isRoutine(event) && !(isOwn && subject === event.key));

/** A container that its probe has restarted may be Ready again, but only until the probe fails once more. */
function withoutRecoveries(writes: readonly Write[]): readonly Write[] {
  const restarted = new Set<string | undefined>();
  return writes.filter((write) => {
    const { uid } = write.object.metadata;
    if (isRestart(write)) restarted.add(uid);
    return !(POD_STATUSES.has(write.effect) && restarted.has(uid));
  });
}

/** A change to a Node is about system Pods if it moves no others. */
function movesOnlySystemPods(writes: readonly Write[]): boolean {
  const [first] = writes;
  if (first?.object.kind !== 'Node' || first.effect === 'remove') return false;
  return writes.every(({ object }) => object.kind !== 'Pod' || isSystemObject(object));
}

/** A crash loop repeats the same statuses, and the cluster's own Pods are beside the point. */
function withoutNoise(writes: readonly Write[]): readonly Write[] {
  const isSystem = ({ object }: Write) =>
    /^(?:Pod|EndpointSlice)$/.test(object.kind) && isSystemObject(object);
  const isAboutSystem =
    movesOnlySystemPods(writes) ||
    writes.some(({ isOwn, object }) => isOwn && object.kind !== 'Node' && isSystemObject(object));
  // What every new namespace gets matters only if the command creates nothing else.
  const hasContents = writes.some(({ isOwn, object }) => isOwn && object.kind !== 'Namespace');
  const isFurnishing = ({ isOwn, effect, object }: Write) =>
    hasContents &&
    !isOwn &&
    effect === 'create' &&
    /^(?:ServiceAccount|ConfigMap)$/.test(object.kind) &&
    isSystemObject(object);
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
    return !isPassing && !isEarly && !isAside && !isFurnishing(write);
  });
}

/**
 * Reads an action's writes as the trace grows. Probes and other periodic checks start chains of their own, so a write
 * also counts if the action has already touched its object or its owner, or has deleted its Pod's Node.
 */
export class WriteReader {
  readonly writes: Write[] = [];
  /** When another action wrote one of the story's objects. The story ends there. */
  takenOverAtUs: number | undefined;
  readonly #trace: TraceWindow;
  readonly #action: TraceEvent;
  readonly #ownRoots: ReadonlySet<EventId | undefined>;
  readonly #touched = new Set<string | undefined>();
  readonly #deletedNodes = new Set<string | undefined>();
  readonly #byRequest = new Map<EventId, Write>();
  readonly #index = indexOf([]);
  #readUs: number;

  constructor(trace: TraceWindow, action: TraceEvent) {
    this.#trace = trace;
    this.#action = action;
    this.#ownRoots = new Set([action, ...notesOfCommand(trace, action.id, 'editor')].map(({ id }) => id));
    this.#readUs = action.atUs - 1;
  }

  readTo(untilUs: number): void {
    const events = this.#trace.eventsBetween(this.#readUs, untilUs);
    this.#readUs = untilUs;
    indexOf(events, this.#index);
    for (const event of events) {
      const write = event.kind === 'object' && this.takenOverAtUs === undefined && this.#writeOf(event);
      if (write) this.#add(write);
    }
  }

  #writeOf(event: ObjectEvent): Write | undefined {
    const [trace, { id: actionId }] = [this.#trace, this.#action];
    const request = nearestCause(trace, event, isApiRequest) as HopEvent | undefined;
    if (request === undefined) return undefined;
    const { before, after, object } = versionsOf(trace, event);
    const isOwn = this.#isUsers(request) && event.manager !== 'kube-apiserver';
    const effect = isHidden(event, request, isOwn) ? undefined : effectOf(before, after, isOwn);
    if (object === undefined || effect === undefined) return undefined;
    const watched = nearestCause(trace, request, isWatchEvent) as HopEvent | undefined;
    const earlier = nearestCause(trace, request, ({ id }) => this.#byRequest.has(id) || id < actionId);
    return {
      event,
      key: event.key,
      before,
      after,
      object,
      effect,
      request,
      user: this.#index.users.get(`req ${request.id}`) ?? '',
      isOwn,
      trigger: watched?.to === request.from && watched.id > actionId ? watched : undefined,
      cause: earlier && this.#byRequest.get(earlier.id),
    };
  }

  /** The dashboard and a real program send the user's request under their own names. */
  #isUsers(request: HopEvent): boolean {
    if (request.from === 'kubectl') return true;
    const action = this.#action;
    if (action.kind !== 'note' || !(action.part === BROWSER || isProgramPart(action.part))) return false;
    const origin = nearestCause(this.#trace, request, (one) => one.id <= action.id || isWatchEvent(one));
    return origin?.id === action.id;
  }

  #isTouched({ object, effect }: Write): boolean {
    const { kind, metadata } = object;
    if (kind === 'Pod' && this.#deletedNodes.has((object as Pod).spec.nodeName)) return true;
    const owners = effect === 'create' ? (metadata.ownerReferences ?? []) : [];
    return [metadata, ...owners].some(({ uid }) => this.#touched.has(uid));
  }

  #add(write: Write): void {
    const root = this.#index.roots.get(write.request.id);
    if (!this.#ownRoots.has(root?.id)) {
      const isOthers = write.isOwn && (isAction(root) || write.cause === undefined);
      if (isOthers && this.#isTouched(write) && this.writes.length > 0) this.takenOverAtUs = write.event.atUs;
      if (isOthers || !(this.#isTouched(write) || write.cause)) return;
    }
    this.#touched.add(write.object.metadata.uid);
    if (write.object.kind === 'Node' && write.effect === 'remove')
      this.#deletedNodes.add(write.object.metadata.name);
    this.#byRequest.set(write.request.id, write);
    this.writes.push(write);
  }
}

/** The writes that a story shows. */
export function writesOf(trace: TraceWindow, action: TraceEvent, untilUs: number): readonly Write[] {
  const reader = new WriteReader(trace, action);
  reader.readTo(untilUs);
  return withoutNoise(withoutRecoveries(reader.writes));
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
