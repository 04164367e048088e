/** Groups the requests of a real kubectl, or another client, into commands. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { JournalEntry } from '../../../protocol/action.ts';
import { isProgramPart } from '../../../protocol/external-program.ts';
import type { ExternalRequest } from '../../../protocol/external-client.ts';
import type { LogEvent, NoteEvent } from '../../../protocol/trace.ts';
import type { ExternalResponse } from '../../../protocol/update.ts';
import { headerOf, isDiscovery } from '../../session/kubectl-bridge/external-call.ts';
import { resourceOf } from '../../trace/request-resource.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { isReadOnlyVerb } from '../state/command-label.ts';
import { type Change, changesOf, type WritesByRoot } from './changes.ts';
import type { RunCommand } from './commands.ts';

/** Clients such as helm do not mark an invocation, so a pause separates their commands. */
const PAUSE_IN_US = 2_000_000;

interface Call {
  readonly atUs: number;
  readonly request: ExternalRequest;
  readonly note: NoteEvent;
}

/** Lets `replayCommand` replay an action that was not typed in the terminal. */
function promptFor({ id, atUs, cause, background, part }: NoteEvent, text: string): LogEvent {
  return { kind: 'log', id, atUs, cause, background, part, source: '', stream: 'prompt', text };
}

function callsOf(trace: TraceWindow, actions: readonly JournalEntry[]): readonly Call[] {
  const roots = trace.notes.filter(
    ({ code, params, part }) => (code === 'root.action' || isProgramPart(part)) && 'run' in params,
  );
  const notesByTime = groupBy(roots, ({ atUs }) => atUs);
  return actions.flatMap(({ atUs, action }) => {
    if (action.kind !== 'http') return [];
    const note = notesByTime.get(atUs)?.shift();
    return note === undefined ? [] : [{ atUs, request: action.request, note }];
  });
}

function invocationsOf(calls: readonly Call[]): readonly (readonly Call[])[] {
  let [pauses, lastUs] = [0, 0];
  const groups = groupBy(calls, (call) => {
    if (call.atUs - lastUs > PAUSE_IN_US) pauses += 1;
    lastUs = call.atUs;
    return headerOf(call, 'kubectl-session') || `${headerOf(call, 'user-agent')} ${pauses}`;
  });
  return [...groups.values()];
}

function commandOf(
  calls: readonly Call[],
  responses: readonly ExternalResponse[],
  changes: readonly Change[],
) {
  const asked = calls.filter(({ request }) => !isDiscovery(request));
  const main = asked.find(({ request }) => request.method !== 'GET') ?? asked[0];
  if (main === undefined) return [];
  const messagesOf = ({ request }: Call) =>
    responses.filter((response) => response.request === request.id).map(({ message }) => message);
  const [answer] = messagesOf(main);
  const [resource = ''] = resourceOf(main.request.uri).split('/');
  const [client = ''] = headerOf(main, 'user-agent').split('/');
  const program = headerOf(main, 'kubectl-command') || client.toLowerCase() || main.request.method;
  const verb = program.startsWith('kubectl ') ? program.slice('kubectl '.length) : '';
  const { note } = calls[0] ?? main;
  return {
    prompt: promptFor(note, `${program} (${main.request.method} ${main.request.uri.split('?')[0]})`),
    label: {
      text: verb.includes(' ') ? verb : `${verb || program} ${resource}`,
      verb,
      resource,
      isReadOnly: isReadOnlyVerb(verb),
    },
    actsAtUs: main.atUs,
    output: asked
      .flatMap(messagesOf)
      .map((message) => JSON.stringify(message))
      .join('\n'),
    hasFailed: answer === null || (answer?.code ?? 0) >= 400,
    changes,
    isExternal: true,
  };
}

export function externalCommands(
  trace: TraceWindow,
  actions: readonly JournalEntry[],
  responses: readonly ExternalResponse[],
  writes: WritesByRoot,
): readonly RunCommand[] {
  return invocationsOf(callsOf(trace, actions)).flatMap((calls) => {
    const roots = calls.map(({ note }) => note.id);
    return commandOf(calls, responses, changesOf(trace, roots, writes));
  });
}
