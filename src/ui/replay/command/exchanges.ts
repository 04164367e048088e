/** Splits what a command line did into exchanges: the requests of one program, with the output that they led to. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { HopEvent, LogEvent, NoteEvent, PhaseEvent, TraceEvent } from '../../../protocol/trace.ts';
import { KUBECTL } from '../../cluster-model/components/topology.ts';
import { isApiRequest } from '../../cluster-model/objects/writes.ts';
import { notesOfCommand } from '../../trace/command-notes.ts';
import { commandsIn } from '../../trace/terminal-commands.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { CLIENTS } from '../../trace/traffic/traffic-log.ts';
import { type Call, CALL_KINDS, type CallKind, callOf } from '../../cluster-model/messages/calls.ts';
import type { Command, Exchange } from './command.ts';
import { unsentPartOf, withUnsentKind } from './unsent.ts';

/** Bounds the reading of a command that runs for long, such as a loop. */
const EVENTS_MAX = 20_000;

/** The part `clients` makes the terminal's connections into the cluster. */
const isSentBy = (trace: TraceWindow, { id }: NoteEvent, { from, role, cause }: HopEvent): boolean =>
  from === CLIENTS
    ? role === 'request' && (cause === id || trace.hopById(cause)?.to === KUBECTL)
    : from === KUBECTL && role !== 'answer';

/** What the terminal sent, and the phases of its requests. What other components do in turn is left out. */
function ownEventsOf(trace: TraceWindow, action: NoteEvent, untilUs: number): readonly TraceEvent[] {
  const own = new Set<EventId>([action, ...notesOfCommand(trace, action.id, 'editor')].map(({ id }) => id));
  const [events, requests] = [[] as TraceEvent[], new Set<string>()];
  for (const event of trace.eventsBetween(action.atUs - 1, untilUs)) {
    if (events.length === EVENTS_MAX) break;
    if (event.kind === 'phase' && requests.has(event.subject)) events.push(event);
    if (!own.has(event.cause) && !(event.kind === 'hop' && requests.has(`req ${event.exchange}`))) continue;
    own.add(event.id);
    if (event.kind !== 'hop' || !isSentBy(trace, action, event)) continue;
    events.push(event);
    requests.add(`req ${event.id}`);
  }
  return events;
}

/** A request that never arrived does not say who sent it, and counts as the previous program's. */
function byProgram(calls: readonly Call[]): readonly (readonly Call[])[] {
  const groups: Call[][] = [];
  let program: string | undefined;
  for (const call of calls) {
    const own = call.facts?.program ?? program ?? '';
    if (own !== program) groups.push([]);
    groups.at(-1)?.push(call);
    program = own;
  }
  return groups;
}

const isError = ({ stream, text }: LogEvent): boolean => stream === 'stderr' && !text.startsWith('Warning');

function kindsOf(calls: readonly Call[], output: readonly LogEvent[]): readonly CallKind[] {
  // A failure that the client prints nothing about was retried, or did not matter.
  const hasFailed = output.some(isError);
  const counts = ({ kind, request }: Call) =>
    (kind !== 'rejected' && kind !== 'unanswered') || request === calls.at(-1)?.request || hasFailed;
  const kinds = CALL_KINDS.filter((kind) => calls.some((call) => call.kind === kind && counts(call)));
  const [first = 'catalog'] = kinds;
  if (first === 'write')
    return kinds.filter((kind) => ['write', 'unanswered', 'rejected', 'exec', 'log'].includes(kind));
  // Client-side apply finds out by itself that there is nothing to send.
  const isEqual = output.some(({ text }) => / (?:unchanged|\(no change\)|not labeled)$/m.test(text));
  return [first === 'read' && isEqual ? 'unchanged' : first];
}

/** What a line sent apart from API requests. A connection to an address that nothing routes leaves no hop. */
function connectionsOf(all: readonly HopEvent[], output: readonly LogEvent[]): readonly Exchange[] {
  const hops = all.filter(({ from, verb }) => from === CLIENTS || verb === 'DATA');
  const hasTimedOut = all.length === 0 && output.some(({ text }) => text.startsWith('curl: (28)'));
  if (hops.length === 0 && !hasTimedOut) return [];
  const kind = hops[0]?.verb === 'DATA' ? 'tunnel' : 'network';
  const own = output.filter(({ atUs }) => atUs >= (hops[0]?.atUs ?? 0));
  return [{ kind, program: '', calls: [], allCalls: [], hops, output: own, isFollowed: false }];
}

function exchangesOf(
  events: readonly TraceEvent[],
  trace: TraceWindow,
  output: readonly LogEvent[],
): readonly Exchange[] {
  const phases = groupBy(
    events.filter((event): event is PhaseEvent => event.kind === 'phase'),
    ({ subject }) => subject,
  );
  const hops = events.filter((event) => event.kind === 'hop');
  const groups = byProgram(
    hops.filter(isApiRequest).map((request) => callOf(trace, request, phases.get(`req ${request.id}`) ?? [])),
  );
  const connections = connectionsOf(hops, output);
  if (groups.length === 0 && connections.length === 0)
    return [{ kind: 'local', program: '', calls: [], allCalls: [], hops: [], output, isFollowed: false }];
  const requests = groups.flatMap((allCalls, i) => {
    const [fromId, toId] = [
      i === 0 ? 0 : (allCalls[0]?.request.id ?? 0),
      groups[i + 1]?.[0]?.request.id ?? Number.POSITIVE_INFINITY,
    ];
    const own = output.filter(
      (line) => line.id > fromId && line.id < toId && !connections[0]?.output.includes(line),
    );
    const exchanges = kindsOf(allCalls, own).map((kind): Exchange => {
      const calls = allCalls.filter((call) => call.kind === kind);
      return {
        kind,
        program: allCalls.find(({ facts }) => facts)?.facts?.program ?? '',
        calls: calls.length > 0 ? calls : allCalls.filter((call) => call.kind === 'read'),
        allCalls,
        hops: [],
        output: own,
        isFollowed: i < groups.length + connections.length - 1,
      };
    });
    return [...exchanges, ...unsentPartOf(exchanges)];
  });
  return [...requests, ...connections];
}

/** Undefined for an action that was not typed in a terminal. */
export function readCommand(trace: TraceWindow, action: NoteEvent): Command | undefined {
  const prompt = trace
    .effectsOf(action.id)
    .find((event) => event.kind === 'log' && event.stream === 'prompt');
  if (prompt?.kind !== 'log') return undefined;
  const commands = commandsIn(trace.logsOf(prompt.source, trace.frontierUs));
  const index = commands.findIndex((one) => one.prompt.id === prompt.id);
  const command = commands[index] ?? { prompt, output: [], exit: null };
  // A command in the background goes on after its exit code.
  const untilUs = prompt.text.includes('&') ? undefined : command.exit?.atUs;
  const events = ownEventsOf(trace, action, untilUs ?? commands[index + 1]?.prompt.atUs ?? trace.frontierUs);
  const exchanges = exchangesOf(events, trace, command.output).map((one) => withUnsentKind(one, prompt.text));
  return { ...command, trace, action, exchanges };
}
