/** Computes one turn of a controller's loop at an instant. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { ControllerManagerDetail } from '../../../protocol/view-state.ts';
import { objectName } from '../../narration/captions/caption-names.ts';
import { resourceOf } from '../../trace/request-resource.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { StageState } from '../../trace/api-requests/stage-state.ts';
import { watchEventsOf, writeOf } from '../../trace/api-requests/watch-events.ts';
import type { Comparison, Snapshot } from './comparison.ts';
import { CONTROLLER_KINDS, objectKeyOf } from './controller-kinds.ts';
import { isStatusWrite } from './pick-run.ts';
import type { Run } from './runs.ts';
import { cacheOf, storeAt } from './snapshots.ts';

/** Requests of one reconcile with the same method, resource and status code. */
export interface Write {
  readonly method: string;
  readonly resource: string;
  readonly kind: string;
  /** Empty until they are answered. */
  readonly code: string;
  readonly isStatus: boolean;
  readonly keys: readonly string[];
  /** Such as `replicas 1 → 2`, or the reason for a refusal. */
  readonly detail: string;
}

export interface LoopModel {
  readonly controller: string;
  readonly key: string;
  readonly objectKey: string;
  readonly startUs: number;
  readonly isOver: boolean;
  readonly stages: Readonly<Record<'watch' | 'cache' | 'queue' | 'compare' | 'write', StageState>>;
  /** The watch event behind the reconcile, and how long a delay or the queue held the key back. */
  readonly trigger: { readonly type: string; readonly key: string; readonly waitInUs: number } | null;
  readonly cached: readonly { readonly resource: string; readonly count: number }[];
  readonly waiting: number;
  readonly backoff: ControllerManagerDetail['controllers'][number]['backoff'][number] | null;
  /** What the reconcile saw in the informer cache. */
  readonly seen: Comparison | null;
  /** The same comparison on what is stored at the playhead. */
  readonly stored: Comparison | null;
  readonly writes: readonly Write[];
  /** How many of its writes have come back as watch events. */
  readonly echoes: number;
}

function comparisonOf(run: Run, snapshot: Snapshot, after: Snapshot): Comparison | null {
  const key = objectKeyOf(run);
  const object = snapshot.get(key)?.object;
  const kind = CONTROLLER_KINDS.get(run.controller);
  const isPodOnNode = run.controller === 'node-lifecycle' && key.startsWith('pods/');
  if (object === undefined || kind === undefined || isPodOnNode) return null;
  return kind.compare(object as never, snapshot, (after.get(key)?.object ?? object) as never);
}

function detailOf(trace: TraceWindow, answer: HopEvent): string {
  const write = writeOf(trace, answer);
  if (write === undefined) {
    const phase = trace.eventById(answer.cause);
    const { message = '' } = (phase?.kind === 'phase' ? (phase.data ?? {}) : {}) as { message?: string };
    return message.replace(/^.*?(is forbidden|is invalid|cannot be fulfilled on \S+ \S+): /, '');
  }
  const [before, after] = [write.atUs - 1, write.atUs].map((us) => {
    const object = trace.objectAt(write.key, us)?.object as KubeObject | undefined;
    return (object?.['spec'] as { replicas?: number } | undefined)?.replicas;
  });
  if (after === undefined || before === after) return '';
  return before === undefined ? `replicas: ${after}` : `replicas: ${before} → ${after}`;
}

function writesOf(trace: TraceWindow, requests: readonly HopEvent[], us: number): readonly Write[] {
  const writes = requests.map((request): Write => {
    const known = trace.answerOf(request.id);
    // The outcome is certain once the write is stored, a moment before the response leaves.
    const answer = known !== undefined && (writeOf(trace, known) ?? known).atUs <= us ? known : undefined;
    const key = answer?.subject || request.subject;
    return {
      method: request.verb,
      resource: resourceOf(request.label),
      kind: objectName(`${request.subject}/_`).split(' ')[0] ?? '',
      code: answer?.verb ?? '',
      isStatus: isStatusWrite(request),
      // A Pod with a generated name has no key until it is stored.
      keys: [request.verb === 'POST' && answer?.verb !== '201' ? '' : key],
      detail: answer === undefined ? '' : detailOf(trace, answer),
    };
  });
  const groups = groupBy(writes, ({ method, resource, code }) => `${method} ${resource} ${code}`);
  return [...groups.values()]
    .map((group) => ({ ...(group[0] as Write), keys: group.flatMap(({ keys }) => keys) }))
    .sort((a, b) => Number(a.isStatus) - Number(b.isStatus));
}

function echoesOf(trace: TraceWindow, run: Run, requests: readonly HopEvent[], us: number): number {
  return requests.slice(0, 20).filter(({ id }) => {
    const answer = trace.answerOf(id);
    const write = answer && writeOf(trace, answer);
    return write && watchEventsOf(trace, write).some(({ to, atUs }) => to === run.part && atUs <= us);
  }).length;
}

function stagesOf(run: Run, hasTrigger: boolean, writes: readonly Write[], us: number): LoopModel['stages'] {
  if (us < run.startUs)
    return { watch: 'now', cache: 'ahead', queue: 'ahead', compare: 'ahead', write: 'ahead' };
  const before = { watch: hasTrigger ? 'done' : 'skipped', cache: 'done', queue: 'done' } as const;
  if (us < run.endUs)
    return writes.length === 0
      ? { ...before, compare: 'now', write: 'ahead' }
      : { ...before, compare: 'done', write: 'now' };
  // Conflicts on a status update are routine, and do not undo what the reconcile achieved.
  const ended = writes.some(({ code, isStatus }) => !isStatus && Number(code) >= 400) ? 'failed' : 'done';
  return { ...before, compare: 'done', write: writes.length === 0 ? 'skipped' : ended };
}

function triggerOf(trace: TraceWindow, { cause, startUs }: Run): LoopModel['trigger'] {
  const hop = trace.hopById(cause);
  if (hop?.role !== 'event' || hop.subject === '') return null;
  return { type: hop.verb, key: hop.subject, waitInUs: startUs - hop.dueAtUs };
}

export function loopModelOf(trace: TraceWindow, run: Run, us: number): LoopModel {
  const { controller, key, startUs, endUs } = run;
  const trigger = triggerOf(trace, run);
  const cache = cacheOf(trace, run);
  const store = storeAt(trace, us);
  const requests = run.requests.filter(({ verb, atUs }) => verb !== 'GET' && atUs <= us);
  const writes = writesOf(trace, requests, us);
  const detail = trace.viewStateAt(run.part, us)?.detail;
  const rows = detail?.kind === 'kube-controller-manager' ? detail.controllers : [];
  const row = rows.find(({ name }) => name === controller);
  return {
    controller,
    key,
    objectKey: objectKeyOf(run),
    startUs,
    isOver: endUs <= us,
    stages: stagesOf(run, trigger !== null, writes, us),
    trigger,
    cached: (CONTROLLER_KINDS.get(controller)?.resources ?? []).map((resource) => ({
      resource: resource.split('.')[0] ?? resource,
      count: cache.list(`${resource}/`).length,
    })),
    waiting: row?.queue.filter((queued) => queued !== key).length ?? 0,
    backoff: row?.backoff.find((entry) => entry.key === key) ?? null,
    seen: comparisonOf(run, cache, storeAt(trace, Number.isFinite(endUs) ? endUs : us)),
    stored: comparisonOf(run, store, store),
    writes,
    echoes: echoesOf(trace, run, requests, us),
  };
}

/** Whether any replica of kube-controller-manager runs and holds the lease. */
export function isReconciling(trace: TraceWindow, parts: readonly string[], us: number): boolean {
  return parts.some((part) => {
    const viewState = trace.viewStateAt(part, us);
    const detail = viewState?.status === 'stopped' ? undefined : viewState?.detail;
    return detail?.kind === 'kube-controller-manager' && detail.leader;
  });
}
