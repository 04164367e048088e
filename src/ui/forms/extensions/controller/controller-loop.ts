/** Reads a user's controller at one instant: its cache, its queue, its worker, and what has just moved between them. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { appOf } from '../../../../kube/relations/app.ts';
import { type Cited, type Evidence, observed, stateOf } from '../../../../protocol/evidence.ts';
import type {
  ApiCall,
  ControllerNotes,
  JsControllerDetail,
  Reconcile,
} from '../../../../protocol/addons/extension-controller.ts';
import type { HopEvent, NoteEvent } from '../../../../protocol/trace.ts';
import { cardOfPart } from '../../../trace/hop-search.ts';
import { controllerDetailAt, podOfController } from '../../../trace/js-controller.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { appColoursOf } from '../../../widgets/objects/app-colour.ts';
import { keepTop } from '../../parts/fold.ts';
import { copiesOf, type KindCopies, RECORDED_WITHIN_IN_US } from './controller-copies.ts';

const KINDS_MAX = 3;

export const EVENT_TYPES = { add: 'ADDED', update: 'MODIFIED', delete: 'DELETED' } as const;

export interface LoopMove extends Cited {
  /** `local` is a call that neither reads the cache nor sends a request. */
  readonly kind:
    | 'start'
    | 'stop'
    | 'watch'
    | 'queue'
    | 'retry'
    | 'take'
    | 'read'
    | 'local'
    | 'request'
    | 'response'
    | 'done'
    | 'backoff'
    | 'verdict';
  /** The key in the work queue. */
  readonly key?: string;
  /** What a watch event or a call is about. */
  readonly object?: Pick<ApiCall, 'kind' | 'key' | 'resourceVersion'>;
  /** That object was deleted. */
  readonly isGone?: boolean;
  readonly call?: ApiCall;
  /** A message's verb or status. */
  readonly label?: string;
  readonly isStale?: boolean;
}

/** The instant that the picture shows, and the moves that lead to it. */
interface LoopMoment {
  readonly us: number;
  readonly moves: readonly LoopMove[];
  /** kube-apiserver is shown at this later instant, so that a write has taken effect. */
  readonly storedAtUs?: number;
}

export interface Loop extends LoopMoment {
  readonly name: string;
  /** Undefined while the container is not running. */
  readonly detail: JsControllerDetail | undefined;
  /** Cites `detail`. */
  readonly state: Evidence | undefined;
  /** The key whose objects are shown. */
  readonly key: string;
  /** The running one, or else that key's last. */
  readonly reconcile: Reconcile | undefined;
  readonly kinds: readonly KindCopies[];
  /** The user's objects that have no row. */
  readonly otherCount: number;
  /** Watch events that are overdue. */
  readonly delayedCount: number;
  readonly colourOf: (object: KubeObject) => string;
}

const lastNoteOf = (trace: TraceWindow, name: string, us: number, code = ''): NoteEvent | undefined =>
  trace.notes.findLast(
    (note) =>
      note.atUs <= us &&
      note.code.startsWith(`js-controller.${code}`) &&
      note.code !== 'js-controller.loaded' &&
      cardOfPart(note.part) === podOfController(name),
  );

/** The message that told the controller of an object. Those of an initial list are queued at the bookmark that ends it. */
export function deliveryOf(trace: TraceWindow, cause: HopEvent, key: string | undefined): HopEvent {
  if (cause.verb !== 'BOOKMARK') return cause;
  const earlier = trace.byExchange(cause.exchange).filter(({ id }) => id < cause.id);
  return earlier.findLast(({ subject }) => subject.endsWith(`/${key}`)) ?? cause;
}

/** The latest watch event that queued a key. */
export function queuedMomentOf(trace: TraceWindow, name: string, us: number): LoopMoment | undefined {
  const note = lastNoteOf(trace, name, us, 'queued');
  if (note === undefined) return undefined;
  const { key, why, object } = note.data as ControllerNotes['js-controller.queued'];
  const evidence = observed(note);
  if (why === 'retry' || why === 'requeue')
    return { us: note.atUs, moves: [{ kind: 'retry', key, evidence }] };
  const about = { key, ...(object && { object }), isGone: why === 'delete' };
  const hop = trace.hopById(note.cause);
  const isEvent = hop?.role === 'event';
  const watch = {
    kind: 'watch',
    ...about,
    evidence: observed(hop ? deliveryOf(trace, hop, object?.key) : note),
    label: isEvent ? EVENT_TYPES[why] : 'list',
  } as const;
  return { us: note.atUs, moves: [watch, { kind: 'queue', ...about, evidence }] };
}

/** The reconcile that made the latest API call, up to that call. */
export function calledMomentOf(trace: TraceWindow, name: string, us: number): LoopMoment | undefined {
  const note = lastNoteOf(trace, name, us, 'call');
  const running = note && controllerDetailAt(trace, name, note.atUs)?.running;
  if (!note || !running) return undefined;
  const { key, calls } = running;
  const notes = trace
    .eventsBetween(running.startedAtUs - 1, note.atUs)
    .filter((one): one is NoteEvent => one.kind === 'note' && one.part === note.part);
  const started = notes.findLast(({ code }) => code === 'js-controller.started') ?? note;
  const callNotes = notes.filter(({ code }) => code === 'js-controller.call');
  const last = (kind: 'read' | 'request', source: ApiCall['source']) => {
    const call = calls.findLast((one) => one.source === source);
    const own = callNotes.findLast(
      ({ data }) => (data as ControllerNotes['js-controller.call']).call.source === source,
    );
    if (!call || !own) return [];
    const request = trace.effectsOf(own.id).find((one) => one.kind === 'hop' && one.atUs <= us);
    return [{ kind, key, call, evidence: observed(kind === 'request' ? (request ?? own) : own) }];
  };
  return {
    us: note.atUs,
    storedAtUs: us,
    moves: [
      { kind: 'take', key, evidence: observed(started) },
      ...last('read', 'cache'),
      ...last('request', 'server'),
    ],
  };
}

function detailOf(trace: TraceWindow, name: string, { us, moves }: LoopMoment) {
  const detail = controllerDetailAt(trace, name, us);
  // A watch step holds just before its event is handled, but the picture shows where the event goes.
  const next = moves.at(-1)?.kind === 'watch' ? controllerDetailAt(trace, name, us + 1) : undefined;
  return detail && next ? { ...detail, caches: next.caches } : detail;
}

/** Without a cache, kube-apiserver still has the kinds that the controller watched before. */
function cachesOf(detail: JsControllerDetail | undefined, before: JsControllerDetail | undefined) {
  if (detail?.caches.some(({ resource }) => resource !== '') || before === undefined)
    return detail?.caches ?? [];
  return before.caches.map((cache) => ({ ...cache, isSynced: false, count: 0, entries: [] }));
}

function kindsOf(
  trace: TraceWindow,
  { us, moves, storedAtUs = us }: LoopMoment,
  key: string,
  caches: JsControllerDetail['caches'],
  calls: readonly ApiCall[],
): Pick<Loop, 'kinds' | 'otherCount'> {
  const objects = [...calls, ...moves.flatMap(({ object }) => object ?? [])];
  const gone = moves.find(({ isGone }) => isGone)?.object;
  const versions = [...objects, ...caches.flatMap(({ entries }) => entries)];
  const query = {
    trace,
    us: storedAtUs,
    owner: { kind: caches[0]?.kind ?? '', key },
    touched: objects.map((one) => `${one.kind} ${one.key}`),
    seenVersion: Math.max(0, ...versions.map(({ resourceVersion }) => Number(resourceVersion) || 0)),
    deleted: gone ? `${gone.kind} ${gone.key}` : '',
  };
  const current = objects.at(-1)?.kind;
  const all = caches.map((cache) => copiesOf(query, cache));
  const kinds = keepTop(all, KINDS_MAX, ({ cache }) =>
    cache === caches[0] ? 2 : Number(cache.kind === current),
  );
  const countOf = (one: KindCopies) => one.otherCount + (kinds.includes(one) ? 0 : one.stored.length);
  return { kinds, otherCount: all.reduce((sum, one) => sum + countOf(one), 0) };
}

export function loopAt(trace: TraceWindow, name: string, moment: LoopMoment): Loop {
  const { us, moves } = moment;
  const detail = detailOf(trace, name, moment);
  const note = lastNoteOf(trace, name, us);
  const key = moves.at(-1)?.key ?? (note?.data as { key: string } | undefined)?.key ?? '';
  const reconcile = detail?.running ?? detail?.last.find((one) => one.key === key);
  const caches = cachesOf(detail, note && controllerDetailAt(trace, name, note.atUs));
  const { kinds, otherCount } = kindsOf(
    trace,
    moment,
    key,
    caches,
    reconcile?.key === key ? reconcile.calls : [],
  );
  const unseen = kinds.flatMap(({ unseenAtUs }) => unseenAtUs);
  const isLate =
    moves.some(({ isStale }) => isStale) || unseen.some((atUs) => atUs < us - RECORDED_WITHIN_IN_US);
  const colourOf = (object: KubeObject) =>
    appColoursOf(trace)(appOf(object)).replace('var(--t3)', 'var(--w-http)');
  const [part] = trace.dynamicComponents.inPod(podOfController(name), us);
  return {
    ...moment,
    name,
    detail,
    state: detail && part ? stateOf(part, us) : undefined,
    key,
    reconcile,
    kinds,
    otherCount,
    colourOf,
    delayedCount: isLate ? unseen.length : 0,
  };
}

/** The kind of the object whose event has just queued its owner's key. */
export function ownedKindOf({ moves, kinds }: Loop): string | undefined {
  const kind = moves.find((move) => move.kind === 'queue')?.object?.kind;
  return kind === kinds[0]?.cache.kind ? undefined : kind;
}
