/** How far a request gets through kube-apiserver's gates. */
import { type DashboardClick, readClick } from '../../../../protocol/addons/dashboard.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import { parseAbout } from '../../../trace/api-requests/about.ts';
import { jointState, type RequestModel, requestModelOf } from '../../../trace/api-requests/request-model.ts';
import { requestAt } from '../../../trace/api-requests/requests.ts';
import type { StageState } from '../../../trace/api-requests/stage-state.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { BROWSER } from '../model/topology.ts';

const GATE_PREFIX = 'gate:';
export const GATES = ['authentication', 'authorization', 'mutation', 'validation', 'admission'] as const;
/** Storage has no gate: it is the way to etcd. */
export const STAGES = [...GATES, 'storage'] as const;
export type Stage = (typeof STAGES)[number];

/** What steps that open the inside view call the stages. */
const OTHER_NAMES: Readonly<Record<string, readonly string[]>> = {
  request: ['request'],
  authentication: ['authentication', 'user'],
  authorization: ['authorization', 'binding', 'role'],
  mutation: ['mutation', 'defaulting', 'mutating-admission'],
  validation: ['validation', 'checks'],
  admission: ['validating-admission', 'checks'],
  storage: ['storage'],
  response: ['response', 'refusal'],
};

/** The subjects that point at a stage, the request or the response. */
export const namesOf = (name: string): readonly string[] => [
  GATE_PREFIX + name,
  ...(OTHER_NAMES[name] ?? []),
];

export const isGateSubject = (subject: string): boolean =>
  Object.keys(OTHER_NAMES).some((name) => namesOf(name).includes(subject));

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

/** The user's latest request, in a step with `gate:` subjects. */
export function passageOf(
  trace: TraceWindow,
  step: Pick<StoryStep, 'subjects' | 'standUs'>,
): Passage | undefined {
  const request = isAboutGates(step) ? requestAt(trace, parseAbout(''), step.standUs) : undefined;
  if (request === undefined) return undefined;
  const passage = passageThrough(requestModelOf(trace, request, step.standUs), step.subjects ?? []);
  return { ...passage, click: clickBehind(trace, request) };
}

export function passageThrough(model: RequestModel, subjects: readonly string[]): Passage {
  const { steps } = model;
  const states = {
    ...steps,
    mutation: jointState(steps.defaulting, steps['mutating-admission']),
    admission: steps['validating-admission'],
  };
  const isSubject = (name: string) => subjects.some((subject) => namesOf(name).includes(subject));
  const wanted = isSubject('response') ? STAGES.length : STAGES.findLastIndex(isSubject) + 1;
  // A stale update fails in storage, and leaves the two checks before it unreached.
  const stop = STAGES.findIndex((stage) => ['failed', 'now', 'ahead'].includes(states[stage]));
  const end = stop >= 0 ? stop : model.etcd === null ? GATES.length : STAGES.length;
  const passed = Math.min(wanted, end);
  const failed = STAGES.slice(0, wanted).find((stage) => states[stage] === 'failed');
  return {
    model,
    states,
    subjects: STAGES.filter((stage) => isSubject(stage) || stage === failed),
    passed,
    failed,
    showsResponse: model.code !== '' && (failed !== undefined || isSubject('response')),
    click: undefined,
  };
}
