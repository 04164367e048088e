/** How far the user's latest request gets through kube-apiserver's gates in a lesson step. */
import { type DashboardClick, readClick } from '../../../../protocol/addons/dashboard.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import { parseAbout } from '../../../trace/api-requests/about.ts';
import { jointState, type RequestModel, requestModelOf } from '../../../trace/api-requests/request-model.ts';
import { requestAt } from '../../../trace/api-requests/requests.ts';
import type { StageState } from '../../../trace/api-requests/stage-state.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { BROWSER } from '../model/topology.ts';

export const GATE_PREFIX = 'gate:';
export const GATES = ['authentication', 'authorization', 'mutation', 'validation', 'admission'] as const;
/** Storage has no gate: it is the way to etcd. */
export const STAGES = [...GATES, 'storage'] as const;
export type Stage = (typeof STAGES)[number];

export interface Passage {
  readonly model: RequestModel;
  readonly states: Readonly<Record<Stage, StageState>>;
  /** The stages that the step is about. */
  readonly subjects: readonly Stage[];
  /** How many stages the request has behind it at the end of the step. */
  readonly passed: number;
  /** The stage that rejects it in this step. */
  readonly failed: Stage | undefined;
  readonly showsResponse: boolean;
  /** Set if the Dashboard sent the request, and not kubectl. */
  readonly click: DashboardClick | undefined;
}

export const isAboutGates = ({ subjects = [] }: Pick<StoryStep, 'subjects'>): boolean =>
  subjects.some((key) => key.startsWith(GATE_PREFIX));

function clickBehind(trace: TraceWindow, { from, atUs }: HopEvent): DashboardClick | undefined {
  const detail = trace.viewStateAt(BROWSER, atUs)?.detail;
  if (from.startsWith('kubectl') || detail?.kind !== 'browser') return undefined;
  return readClick(detail.page.requests.find(({ click }) => click !== '')?.click ?? '');
}

export function passageOf(
  trace: TraceWindow,
  step: Pick<StoryStep, 'subjects' | 'standUs'>,
): Passage | undefined {
  const request = isAboutGates(step) ? requestAt(trace, parseAbout(''), step.standUs) : undefined;
  if (request === undefined) return undefined;
  const model = requestModelOf(trace, request, step.standUs);
  const { steps } = model;
  const states = {
    ...steps,
    mutation: jointState(steps.defaulting, steps['mutating-admission']),
    admission: steps['validating-admission'],
  };
  const isSubject = (name: string) => step.subjects?.includes(GATE_PREFIX + name) === true;
  const wanted = isSubject('response') ? STAGES.length : STAGES.findLastIndex(isSubject) + 1;
  // A stale update fails in storage, and leaves the two checks before it unreached.
  const stop = STAGES.findIndex((stage) => ['failed', 'now', 'ahead'].includes(states[stage]));
  const passed = stop < 0 ? wanted : Math.min(wanted, stop);
  const failed = STAGES.slice(0, wanted).find((stage) => states[stage] === 'failed');
  return {
    model,
    states,
    subjects: STAGES.filter((stage) => isSubject(stage) || stage === failed),
    passed,
    failed,
    showsResponse: model.code !== '' && (failed !== undefined || isSubject('response')),
    click: clickBehind(trace, request),
  };
}
