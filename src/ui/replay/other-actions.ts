/** The stories of actions that were not typed in a terminal, and that write nothing. */
import { fact } from '../../protocol/cited-text.ts';
import { observed, stateOf } from '../../protocol/evidence.ts';
import type { HopEvent, LogEvent, NoteEvent, PhaseEvent } from '../../protocol/trace.ts';
import { KUBECTL } from '../cluster-model/components/topology.ts';
import { isApiRequest, isWatchEvent, nearestCause } from '../cluster-model/objects/writes.ts';
import type { Translate } from '../kit/i18n.ts';
import type { ReplayStep } from '../narration/story-step.ts';
import { isMachineNote } from '../trace/machines.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { clientsAt } from '../trace/traffic/responses.ts';
import { CLIENTS } from '../trace/traffic/traffic-log.ts';
import { callOf } from '../cluster-model/messages/calls.ts';
import type { Command } from './command/command.ts';
import { NO_RUN } from './command/runs.ts';
import { stepsOfShots } from './fault/fault-story.ts';
import { hopsOf, writeFlows, writesOf } from './fault/observed.ts';
import { nodeOf } from './fault/roles.ts';
import { caption } from './fault/texts.ts';
import { type Shot, USERS } from './fault/view.ts';

/** The first request that the action itself led to. */
function requestOf(trace: TraceWindow, action: NoteEvent, untilUs: number): HopEvent | undefined {
  const isOwn = (request: HopEvent) =>
    nearestCause(trace, request, (event) => event.id <= action.id || isWatchEvent(event))?.id === action.id;
  return trace
    .eventsBetween(action.atUs - 1, untilUs)
    .filter(isApiRequest)
    .find(isOwn);
}

/** The request of a real client or of the dashboard, as a command whose output the trace does not have. */
export function untypedCommand(trace: TraceWindow, action: NoteEvent, untilUs: number): Command | undefined {
  const request = isMachineNote(action.code) ? undefined : requestOf(trace, action, untilUs);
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
    run: { ...NO_RUN, command: program || (text.trim().split(/\s/)[0] ?? '') },
    calls: [call],
    allCalls: [call],
    hops: [],
    output: [],
    isFollowed: false,
  };
  return { trace, action, prompt, output: [], exit: null, runs: [], exchanges: [exchange] };
}

type Picture = Omit<Shot, 'chapter'>;

function machinePicture(trace: TraceWindow, action: NoteEvent, untilUs: number, t: Translate): Picture {
  const name = String(action.params['machine']);
  const change = action.code.endsWith('added') ? 'added' : 'taken';
  const note = {
    text: t(`replay.fault.${change}.label`),
    tone: change === 'added' ? 'good' : 'bad',
  } as const;
  const keys = [`nodes/${name}`];
  const writes = writesOf({ trace, action }, keys, untilUs).filter(({ verb }) => verb === 'create');
  const picture = {
    marks: new Map([[`nodes/${name}`, note]]),
    flows: writeFlows(writes, keys, t),
    records: keys,
    written: keys,
  };
  const said = caption(change, change, { name: fact(name, observed(action)) });
  return { ...said, atUs: writes[0]?.atUs ?? action.atUs, picture };
}

function shotOf(trace: TraceWindow, action: NoteEvent, untilUs: number, t: Translate): Picture {
  const { code, part, atUs } = action;
  if (isMachineNote(code)) return machinePicture(trace, action, untilUs, t);
  if (part === CLIENTS) {
    const n = clientsAt(trace, atUs)?.perSecond ?? 0;
    const first = hopsOf({ trace, action }, untilUs).find(
      ({ from, role }) => from === CLIENTS && role === 'request',
    );
    const sent = n > 0 && first && nodeOf(first.to) !== '' ? [first] : [];
    const verb = t('replay.fault.request');
    const flows = sent.map((hop) => ({ stops: [USERS, hop.to], verb, evidence: observed(hop) }));
    const said = caption('traffic', 'traffic', { n: fact(n, stateOf(CLIENTS, atUs)) });
    return { ...said, atUs: sent[0]?.atUs ?? atUs, picture: { flows } };
  }
  const request = requestOf(trace, action, untilUs);
  if (request === undefined) return { ...caption('unsent', 'unsent'), atUs, picture: {} };
  const { verb, id, to } = request;
  const answer = trace.answerOf(id);
  return {
    ...caption('sent', 'sent', {
      verb: fact(verb, observed(request)),
      code: fact(answer?.verb ?? '…', observed(answer ?? request)),
    }),
    atUs: request.atUs,
    picture: { flows: [{ stops: [KUBECTL, to], verb, evidence: observed(request) }] },
  };
}

/** The action on the whole cluster, for one that has neither motions nor a picture of its own. */
export function plainSteps(
  trace: TraceWindow,
  action: NoteEvent,
  untilUs: number,
  t: Translate,
): readonly ReplayStep[] {
  const shot: Shot = { ...shotOf(trace, action, untilUs, t), chapter: 'action' };
  const nodes = isMachineNote(action.code) ? [String(action.params['machine'])] : [];
  return stepsOfShots({ trace, action, parts: [], nodes }, [shot], t);
}
