/** The stories of actions that were not typed in a terminal, and that write nothing. */
import { fact } from '../../protocol/cited-text.ts';
import { observed } from '../../protocol/evidence.ts';
import type { HopEvent, LogEvent, NoteEvent, PhaseEvent } from '../../protocol/trace.ts';
import { KUBECTL } from '../cluster-model/components/topology.ts';
import { isApiRequest, isWatchEvent, nearestCause } from '../cluster-model/objects/writes.ts';
import type { Translate } from '../kit/i18n.ts';
import { partName } from '../narration/captions/caption-names.ts';
import type { ReplayStep } from '../narration/story-step.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { callOf } from '../cluster-model/messages/calls.ts';
import type { Command } from './command/command.ts';
import { NO_RUN } from './command/runs.ts';
import { endedSteps } from './fault/fault-story.ts';
import { caption } from './fault/texts.ts';
import type { Shot } from './fault/view.ts';

/** The first request that the action itself led to. */
export function requestOf(trace: TraceWindow, action: NoteEvent, untilUs: number): HopEvent | undefined {
  const isOwn = (request: HopEvent) =>
    nearestCause(trace, request, (event) => event.id <= action.id || isWatchEvent(event))?.id === action.id;
  return trace
    .eventsBetween(action.atUs - 1, untilUs)
    .filter(isApiRequest)
    .find(isOwn);
}

/** The request of a real client or of the dashboard, as a command whose output the trace does not have. */
export function untypedCommand(trace: TraceWindow, action: NoteEvent, untilUs: number): Command | undefined {
  const request = requestOf(trace, action, untilUs);
  if (request === undefined) return undefined;
  const phases = trace
    .phasesOf(request.to)
    .filter(({ subject }: PhaseEvent) => subject === `req ${request.id}`);
  const call = callOf(trace, request, phases);
  const text = String(action.params['line'] ?? `${request.verb} ${request.label}`);
  const prompt: LogEvent = { ...action, kind: 'log', source: '', stream: 'prompt', text };
  const program = call.facts?.program ?? '';
  const exchange = {
    kind: call.kind,
    program,
    run: { ...NO_RUN, command: program || partName(request.from) },
    calls: [call],
    allCalls: [call],
    hops: [],
    output: [],
    isFollowed: false,
  };
  return { trace, action, prompt, output: [], exit: null, runs: [], exchanges: [exchange] };
}

function sentShot(trace: TraceWindow, request: HopEvent): Omit<Shot, 'chapter'> {
  const { verb, id, to } = request;
  const answer = trace.answerOf(id);
  return {
    ...caption('sent', 'sent', {
      verb: fact(verb, observed(request)),
      code: fact(answer?.verb ?? '…', observed(answer ?? request)),
    }),
    atUs: request.atUs,
    picture: { flows: [{ stops: [KUBECTL, to], verb, evidence: observed(request) }], outages: [] },
  };
}

/** For an action that has neither motions nor a picture of its own. Its one step is its Outcome. */
export function plainSteps(trace: TraceWindow, action: NoteEvent, untilUs: number, t: Translate): readonly ReplayStep[] {
  const request = requestOf(trace, action, untilUs);
  const verdict = { text: t('replay.fault.unchanged'), tone: 'good' } as const;
  const unsent: Shot = { ...caption('unsent', 'unsent'), atUs: action.atUs, chapter: 'outcome', picture: { verdict } };
  const sent = request && { ...unsent, ...sentShot(trace, request) };
  return endedSteps({ trace, action, parts: [], nodes: [] }, [sent ?? unsent], t);
}
