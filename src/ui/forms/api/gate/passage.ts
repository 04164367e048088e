/** How far a request gets through kube-apiserver's gates. */
import { type DashboardClick, readClick } from '../../../../protocol/addons/dashboard.ts';
import type { SceneFacts } from '../../../../protocol/request-facts.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { parseAbout } from '../../../trace/api-requests/about.ts';
import {
  jointState,
  type RequestModel,
  requestModelOf,
  sceneFactsOf,
} from '../../../trace/api-requests/request-model.ts';
import { requestAt } from '../../../trace/api-requests/requests.ts';
import type { StageState } from '../../../trace/api-requests/stage-state.ts';
import {
  isRejection,
  patchOf,
  type WebhookCall,
  webhookCallsAt,
} from '../../../trace/api-requests/webhook-calls.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { BROWSER } from '../../../cluster-model/components/topology.ts';
import type { Reading } from './declaration.ts';

const CALLS_MAX = 16;
export const GATES = ['authentication', 'authorization', 'mutation', 'validation', 'admission'] as const;
/** Storage has no gate: it is the way to etcd. */
export const STAGES = [...GATES, 'storage'] as const;
export type GateName = (typeof GATES)[number];
type Stage = (typeof STAGES)[number];

export interface Passage {
  readonly model: RequestModel;
  readonly facts: SceneFacts | undefined;
  /** Its webhook calls. Those that decide or are awaited come first, and then those that changed most. */
  readonly calls: readonly WebhookCall[];
  readonly states: Readonly<Record<Stage, StageState>>;
  /** The stages that the step is about. */
  readonly subjects: readonly Stage[];
  /** The index of the last stage that the request has entered at the end of the step. */
  readonly reached: number;
  /** The stage that rejects it in this step. */
  readonly failed: Stage | undefined;
  readonly showsResponse: boolean;
  /** Set if the Dashboard sent the request, and not kubectl. */
  readonly click: DashboardClick | undefined;
}

function callsOf(trace: TraceWindow, { request, durationInUs }: RequestModel): readonly WebhookCall[] {
  const weightOf = (call: WebhookCall) => (isRejection(call) || !call.result ? 100 : patchOf(call).length);
  const isOwn = ({ exchange }: WebhookCall) => exchange === request.id;
  return webhookCallsAt(trace, request.atUs + durationInUs, CALLS_MAX, isOwn).toSorted(
    (a, b) => weightOf(b) - weightOf(a),
  );
}

function clickBehind(trace: TraceWindow, { from, atUs }: HopEvent): DashboardClick | undefined {
  const detail = trace.viewStateAt(BROWSER, atUs)?.detail;
  if (trace.dynamicComponents.kindAt(from, atUs) !== 'dashboard' || detail?.kind !== 'browser')
    return undefined;
  return readClick(detail.page.requests.find(({ click }) => click !== '')?.click ?? '');
}

/** The request with that ID, or else the user's latest. */
export function passageOf(
  { trace, us, keys }: Pick<Reading, 'trace' | 'us' | 'keys'>,
  id = 0,
): Passage | undefined {
  const request = trace.hopById(id) ?? requestAt(trace, parseAbout(''), us);
  if (request === undefined) return undefined;
  const model = requestModelOf(trace, request, us);
  const { steps } = model;
  const states = {
    ...steps,
    mutation: jointState(steps.defaulting, steps['mutating-admission']),
    admission: steps['validating-admission'],
  };
  const isSubject = (name: string) => keys.includes(name);
  const wanted = isSubject('response') ? STAGES.length : STAGES.findLastIndex(isSubject) + 1;
  // A stale update fails in storage, and leaves the two checks before it unreached.
  const stop = STAGES.findIndex((stage) => ['failed', 'now', 'ahead'].includes(states[stage]));
  const last =
    stop >= 0
      ? stop - Number(states[STAGES[stop] as Stage] === 'ahead')
      : GATES.length - Number(model.etcd === null);
  const failed = STAGES.slice(0, wanted).find((stage) => states[stage] === 'failed');
  return {
    model,
    states,
    subjects: STAGES.filter((stage) => isSubject(stage) || stage === failed),
    facts: sceneFactsOf(trace, model),
    calls: callsOf(trace, model),
    reached: Math.min(wanted - 1, last),
    failed,
    showsResponse: model.code !== '' && (failed !== undefined || wanted === STAGES.length),
    click: clickBehind(trace, request),
  };
}
