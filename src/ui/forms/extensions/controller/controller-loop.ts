/** Reads a user's controller at one instant: its cache, its queue, its worker, and what has just moved between them. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { appOf } from '../../../../kube/relations/app.ts';
import type {
  ApiCall,
  ControllerNotes,
  JsControllerDetail,
  Reconcile,
} from '../../../../protocol/addons/extension-controller.ts';
import type { NoteEvent } from '../../../../protocol/trace.ts';
import { cardOfPart } from '../../../trace/hop-search.ts';
import { controllerDetailAt, podOfController } from '../../../trace/js-controller.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { appColoursOf } from '../../../widgets/objects/app-colour.ts';
import { keepTop } from '../../parts/fold.ts';
import { copiesOf, type KindCopies, RECORDED_WITHIN_IN_US } from './controller-copies.ts';

const KINDS_MAX = 3;

export const EVENT_TYPES = { add: 'ADDED', update: 'MODIFIED', delete: 'DELETED' } as const;

export interface LoopMove {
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

/** The latest watch event that queued a key. */
export function queuedMomentOf(trace: TraceWindow, name: string, us: number): LoopMoment | undefined {
  const note = lastNoteOf(trace, name, us, 'queued');
  if (note === undefined) return undefined;
  const { key, why, object } = note.data as ControllerNotes['js-controller.queued'];
  if (why === 'retry' || why === 'requeue') return { us: note.atUs, moves: [{ kind: 'retry', key }] };
  const about = { key, ...(object && { object }), isGone: why === 'delete' };
  const isEvent = trace.hopById(note.cause)?.role === 'event';
  const watch = { kind: 'watch', ...about, label: isEvent ? EVENT_TYPES[why] : 'list' } as const;
  return { us: note.atUs, moves: [watch, { kind: 'queue', ...about }] };
}

/** The reconcile that made the latest API call, up to that call. */
export function calledMomentOf(trace: TraceWindow, name: string, us: number): LoopMoment | undefined {
  const note = lastNoteOf(trace, name, us, 'call');
  const running = note && controllerDetailAt(trace, name, note.atUs)?.running;
  if (!note || !running) return undefined;
  const { key, calls } = running;
  const last = (kind: 'read' | 'request', source: ApiCall['source']) => {
    const call = calls.findLast((one) => one.source === source);
    return call ? [{ kind, key, call }] : [];
  };
  return {
    us: note.atUs,
    storedAtUs: us,
    moves: [{ kind: 'take', key }, ...last('read', 'cache'), ...last('request', 'server')],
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
  return {
    ...moment,
    name,
    detail,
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
