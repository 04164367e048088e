/** What an autoscaler does in the end: it tells its target, then its own status. */
import { timeText } from '../../../../kube/notation/time.ts';
import type { Scale } from '../../../../kube/types/workload.ts';
import { jsonEqual, keyOf } from '../../../../kube/json/value.ts';
import type { Action, Answer, Plan, View } from '../../../client-go/controller.ts';
import { type EventSpec, referenceTo } from '../../../client-go/event-recorder.ts';
import { apiError } from './api-error.ts';
import { afterRescale, type Decision } from './decision.ts';
import type { MemoryUpdate } from './memory.ts';
import { reasonOf } from './reason.ts';
import { statusAfter, failedGetScaleStatus } from './status.ts';
import { readScale, type Target, writeScale } from './target.ts';
import type { Autoscaler, AutoscalerStatus, History } from './types.ts';

export const SYNC_PERIOD_IN_US = 15_000_000;
/** How often the target is told before a conflict counts as a failure. */
const TRIES_MAX = 5;

type Now = Pick<View<unknown>, 'nowUs' | 'epochSeconds'>;

/** An autoscaler as the look began with it, and what it scales. */
export interface AutoscalerSync {
  readonly hpa: Autoscaler;
  readonly target: Target;
  readonly scale: Scale;
}

/** The target is being told, or read again after a conflict. */
export interface ScaleUpdate extends AutoscalerSync {
  readonly at: 'told' | 'read again';
  readonly decision: Decision;
  /** Replicas that the look found: a scale that was read again may say something else. */
  readonly current: number;
  readonly tries: number;
}

export const replicasOf = ({ spec }: Scale) => spec?.replicas ?? 0;

const timeOf = ({ nowUs, epochSeconds }: Now) => timeText(nowUs, epochSeconds);

function warning(hpa: Autoscaler, reason: string, message: string): EventSpec {
  return { object: referenceTo(hpa), type: 'Warning', reason, message };
}

/** The end of a look: the status is written if it changed. */
function conclude(
  hpa: Autoscaler,
  status: AutoscalerStatus,
  events: readonly EventSpec[],
  saw: string,
  history?: History,
): Plan {
  const { namespace = '', name = '' } = hpa.metadata;
  const put: Action = {
    method: 'PUT',
    path: `/apis/autoscaling/v2/namespaces/${namespace}/horizontalpodautoscalers/${name}/status`,
    body: { ...hpa, status },
    subject: `horizontalpodautoscalers.autoscaling/${keyOf(hpa)}`,
    onFailure: warning(hpa, 'FailedUpdateStatus', '{error}'),
  };
  return {
    batches: jsonEqual(status, hpa.status) ? [] : [{ actions: [put] }],
    saw: [saw],
    events,
    requeueAfterInUs: SYNC_PERIOD_IN_US,
    isRoutine: jsonEqual(status.conditions, hpa.status?.conditions),
    ...(history === undefined ? {} : { remember: { history } satisfies MemoryUpdate }),
  };
}

/** The target's scale could not be read. */
export function onScaleReadFailed(hpa: Autoscaler, error: string, now: Now): Plan {
  return conclude(
    hpa,
    failedGetScaleStatus(hpa, error, timeOf(now)),
    [warning(hpa, 'FailedGetScale', error)],
    error,
  );
}

function updateScale(telling: Omit<ScaleUpdate, 'at'>): Pick<Plan, 'batches' | 'then'> {
  const { target, scale, decision } = telling;
  const then: ScaleUpdate = { ...telling, at: 'told' };
  return { batches: [{ actions: [writeScale(target, scale, decision.replicas ?? 0)] }], then };
}

export function applyDecision({ hpa, target, scale }: AutoscalerSync, decision: Decision, now: Now): Plan {
  const { replicas, rescale, history, complaints } = decision;
  const current = replicasOf(scale);
  const events = complaints.map((one) => warning(hpa, one.reason, one.message));
  const reason = reasonOf(hpa, decision, current);
  if (rescale === undefined) {
    const saw = complaints.at(-1)?.message ?? `${current} replicas are right`;
    return {
      ...conclude(hpa, statusAfter(hpa, decision, current, '', timeOf(now)), events, saw, history),
      reason,
      wait: reason,
    };
  }
  return {
    ...updateScale({ hpa, target, scale, decision, current, tries: 1 }),
    saw: [`${current} replicas, ${replicas} wanted: ${rescale}`],
    events,
    reason,
    remember: { history } satisfies MemoryUpdate,
  };
}

/** The target has answered. A conflict is tried again with what it is now. Models the RetryOnConflict of reconcileAutoscaler. */
export function afterScaleUpdate(
  telling: ScaleUpdate,
  answer: Answer,
  now: Now & Pick<View<unknown>, 'nowUs'>,
): Plan {
  const { at, hpa, target, decision, current, tries } = telling;
  const { replicas = 0, rescale = '' } = decision;
  const saw = `${current} replicas, ${replicas} wanted: ${rescale}`;
  if (at === 'read again') {
    const scale = answer.code < 300 ? (answer.body as Scale) : telling.scale;
    return { ...updateScale({ ...telling, scale, tries: tries + 1 }), saw: [saw] };
  }
  if (answer.code === 409 && tries < TRIES_MAX) {
    const then: ScaleUpdate = { ...telling, at: 'read again' };
    return { batches: [{ actions: [readScale(target)] }], saw: [saw], then };
  }
  const error = apiError(answer, `${target.resource} ${target.name}`) ?? '';
  const size = `New size: ${replicas}; reason: ${rescale}`;
  const event: EventSpec =
    error === ''
      ? { object: referenceTo(hpa), type: 'Normal', reason: 'SuccessfulRescale', message: size }
      : warning(hpa, 'FailedRescale', `${size}; error: ${error}`);
  const history =
    error === '' ? afterRescale(hpa, decision.history, current, replicas, now.nowUs) : decision.history;
  return conclude(hpa, statusAfter(hpa, decision, current, error, timeOf(now)), [event], saw, history);
}
