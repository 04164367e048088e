/** The stories of requests that were not typed in a terminal, and of actions that send none. */
import { fact } from '../../protocol/cited-text.ts';
import { observed } from '../../protocol/evidence.ts';
import type { HopEvent, LogEvent, NoteEvent, PhaseEvent } from '../../protocol/trace.ts';
import { KUBECTL } from '../cluster-model/components/topology.ts';
import { isApiRequest, isWatchEvent, nearestCause } from '../cluster-model/objects/writes.ts';
import type { Translate } from '../kit/i18n.ts';
import type { ReplayStep } from '../narration/story-step.ts';
import type { Note } from '../shapes/poses/pose.ts';
import { podId } from '../shapes/things/pod.ts';
import { clientNameOf } from '../story/motions/sender.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { callOf } from '../cluster-model/messages/calls.ts';
import type { Command } from './command/command.ts';
import { NO_RUN } from './command/runs.ts';
import { endedSteps } from './fault/fault-story.ts';
import { podKeyOf } from './parts/roles.ts';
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
  // A read's picture needs the objects of the response, which the trace has only for kubectl.
  if (call.kind === 'read' && request.from !== KUBECTL) return undefined;
  const text = String(action.params['line'] ?? `${request.verb} ${request.label}`);
  const prompt: LogEvent = { ...action, kind: 'log', source: '', stream: 'prompt', text };
  const program = call.facts?.program ?? '';
  const exchange = {
    kind: call.kind,
    program,
    run: { ...NO_RUN, command: (request.from === KUBECTL && program) || clientNameOf(request.from) },
    calls: [call],
    allCalls: [call],
    hops: [],
    output: [],
    isFollowed: false,
  };
  return { trace, action, prompt, output: [], exit: null, runs: [], exchanges: [exchange] };
}

function sentShot(trace: TraceWindow, request: HopEvent, verdict: Note): Omit<Shot, 'chapter'> {
  const { verb, id, from, to } = request;
  const pod = podKeyOf(from);
  const answer = trace.answerOf(id);
  return {
    ...caption('sent', pod ? 'dashboard' : 'sent', {
      verb: fact(verb, observed(request)),
      code: fact(answer?.verb ?? '…', observed(answer ?? request)),
    }),
    atUs: (answer ?? request).atUs,
    picture: {
      flows: [{ stops: [pod ? podId(pod) : from, to], verb, evidence: observed(request) }],
      verdict,
    },
  };
}

/** For an action that has neither motions nor a picture of its own. Its one step is its Outcome. */
export function plainSteps(
  trace: TraceWindow,
  action: NoteEvent,
  untilUs: number,
  t: Translate,
): readonly ReplayStep[] {
  const request = requestOf(trace, action, untilUs);
  const verdict = { text: t('replay.fault.unchanged'), tone: 'good' } as const;
  const unsent: Shot = {
    ...caption('unsent', 'unsent'),
    atUs: action.atUs,
    chapter: 'outcome',
    picture: { verdict },
  };
  const sent = request && { ...unsent, ...sentShot(trace, request, verdict) };
  return endedSteps({ trace, action, parts: [], nodes: [] }, [sent ?? unsent], t);
}
