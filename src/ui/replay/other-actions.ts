/** The stories of actions that were not typed in a terminal, and that write nothing. */
import type { HopEvent, LogEvent, NoteEvent, PhaseEvent } from '../../protocol/trace.ts';
import { isApiRequest, isWatchEvent, nearestCause } from '../cluster-model/objects/writes.ts';
import type { Translate } from '../kit/i18n.ts';
import type { ReplayStep } from '../narration/story-step.ts';
import { nodeId } from '../shapes/things/node.ts';
import { isMachineNote } from '../trace/machines.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { CLIENTS } from '../trace/traffic/traffic-log.ts';
import { callOf } from '../cluster-model/messages/calls.ts';
import type { Command } from './command/command.ts';
import { stepsOfShots } from './fault/fault-story.ts';
import { caption } from './fault/texts.ts';
import { NETWORK, type Shot } from './fault/view.ts';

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
    calls: [call],
    allCalls: [call],
    hops: [],
    output: [],
    isFollowed: false,
  };
  return { trace, action, prompt, output: [], exit: null, exchanges: [exchange] };
}

type Picture = Omit<Shot, 'atUs' | 'chapter'>;

function machinePicture({ code, params }: NoteEvent, t: Translate): Picture {
  const [name, isAdded] = [String(params['machine']), code.endsWith('added')];
  const change = isAdded ? 'added' : 'taken';
  const note = { text: t(`replay.fault.${change}.label`), tone: isAdded ? 'good' : 'bad' } as const;
  const trails = [
    { card: nodeId(name), verb: 'create', isInbound: true },
    { card: 'etcd', verb: t('replay.fault.store') },
  ];
  const registration = isAdded && { trails, stored: { kind: 'Node', name, note } };
  const picture = { sender: name, marks: new Map([[`nodes/${name}`, note]]), ...registration };
  return { ...caption(change, change, { name }), picture };
}

function shotOf(trace: TraceWindow, action: NoteEvent, untilUs: number, t: Translate): Picture {
  const { code, part, params } = action;
  if (isMachineNote(code)) return machinePicture(action, t);
  if (part === CLIENTS) {
    const n = Number.parseInt(String(params['line']));
    const trails = n > 0 ? [{ card: NETWORK, verb: t('replay.fault.request') }] : [];
    return { ...caption('traffic', 'traffic', { n }), picture: { trails } };
  }
  const request = requestOf(trace, action, untilUs);
  if (request === undefined) return { ...caption('unsent', 'unsent'), picture: {} };
  const { verb, id } = request;
  return {
    ...caption('sent', 'sent', { verb, code: trace.answerOf(id)?.verb ?? '…' }),
    picture: { trails: [{ card: 'client', verb, isInbound: true }] },
  };
}

/** The action on the whole cluster, for one that has neither motions nor a picture of its own. */
export function plainSteps(
  trace: TraceWindow,
  action: NoteEvent,
  untilUs: number,
  t: Translate,
): readonly ReplayStep[] {
  const shot: Shot = { ...shotOf(trace, action, untilUs, t), atUs: action.atUs, chapter: 'action' };
  return stepsOfShots({ trace, action, parts: [], nodes: [] }, [shot], action.atUs - 1, t);
}
