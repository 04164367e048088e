/** Models kubectl pkg/cmd/events. */
import { findResource } from '../../../../kube/kinds/kinds.ts';
import { eventView } from '../../../../kube/printers/events.ts';
import { alignColumns } from '../../../../kube/printers/print-table.ts';
import { parseTimeUs } from '../../../../kube/notation/time.ts';
import { apiVersionOf, type KubeList, type KubeObject } from '../../../../kube/json/value.ts';
import { isOn, listOfFlag, namespaceOf, valueOfFlag, type CommandLine } from '../command-line.ts';
import { formatOf, printObjects } from '../output.ts';
import { raise } from '../results.ts';
import { ask, discover, fail, followStream, print, printNotice, TYPED } from '../script.ts';
import { bodyOf, failureOf } from '../status-text.ts';
import type { Answer, CommandRequest, Script, Shell, Step } from '../types.ts';
import { eventHeader, eventRow, isOfType } from './event-rows.ts';

/** `--for TYPE/NAME` as a field selector; a text without `=` is what is wrong with it. */
function aboutOf(text: string): string {
  const [type = '', name = '', ...more] = text.split('/');
  const resource = findResource(type);
  if (name === '' || more.length > 0) return '--for must be in resource/name form';
  return resource === undefined
    ? raise({ kind: 'unknown-kind', name: type }, `the server doesn't have a resource type "${type}"`)
    : `involvedObject.kind=${resource.kind},involvedObject.apiVersion=${apiVersionOf(resource.group, resource.version)},involvedObject.name=${name}`;
}

const timeOf = (event: KubeObject) => parseTimeUs(String(eventView(event).lastSeen ?? '')) ?? 0;

function wanted(line: CommandLine, events: readonly KubeObject[]): readonly KubeObject[] {
  return events
    .filter((event) => isOfType(event, listOfFlag(line, 'types')))
    .map((event) => ({ ...event, apiVersion: 'v1', kind: 'Event' }))
    .sort((a, b) => timeOf(a) - timeOf(b));
}

const headerOf = (line: CommandLine) =>
  isOn(line, 'no-headers') ? [] : [eventHeader(isOn(line, 'all-namespaces'))];

function tableOf(line: CommandLine, found: readonly KubeObject[], nowUs: number): string {
  return alignColumns([
    ...headerOf(line),
    ...found.map((event) => eventRow(event, isOn(line, 'all-namespaces'), nowUs)),
  ]);
}

/** A watch without a resource version begins with the Events that exist. */
function watchEvents(line: CommandLine, request: CommandRequest): Step<Answer> {
  return followStream(
    { ...request, query: [...(request.query ?? []), ['watch', 'true']] },
    {
      kind: 'events',
      everywhere: isOn(line, 'all-namespaces'),
      types: listOfFlag(line, 'types'),
      header: headerOf(line),
      rows: [],
    },
  );
}

/** The Events that a line may mean, as the server has them. */
function* listEvents(line: CommandLine, shell: Shell): Step<Answer | string> {
  const about = valueOfFlag(line, 'for') && aboutOf(valueOfFlag(line, 'for'));
  if (about !== '' && !about.includes('=')) return `error: ${about}`;
  const down = about === '' ? undefined : yield* discover(shell.discovered);
  if (down !== undefined) return down;
  const request: CommandRequest = {
    method: 'GET',
    path: isOn(line, 'all-namespaces') ? '/api/v1/events' : `/api/v1/namespaces/${namespaceOf(line)}/events`,
    query: [...(about === '' ? [] : [['fieldSelector', about] as const]), ['limit', '500']],
    accept: TYPED,
  };
  return yield* isOn(line, 'watch') ? watchEvents(line, request) : ask(request);
}

/** kubectl events. */
export function* events(line: CommandLine, shell: Shell): Script {
  const format = formatOf(line);
  if (typeof format === 'string') return yield* fail(format);
  if (isOn(line, 'watch') && format.kind !== 'text')
    return yield* fail(`kube-orrery: --watch with -o ${format.kind} is not simulated yet`);
  const answer = yield* listEvents(line, shell);
  const failure = typeof answer === 'string' ? answer : failureOf(answer);
  if (typeof answer === 'string' || failure !== undefined) return yield* fail(failure ?? '');
  if (isOn(line, 'watch')) return 0;
  const found = wanted(line, bodyOf<KubeList>(answer).items);
  const place = isOn(line, 'all-namespaces') ? '' : ` in ${namespaceOf(line)} namespace`;
  if (found.length === 0) yield* printNotice(`No events found${place}.`);
  else if (format.kind === 'name')
    yield* print(found.map(({ metadata }) => `event/${metadata.name}`).join('\n'));
  else if (format.kind === 'text')
    yield* print(tableOf(line, found, shell.epochSeconds * 1_000_000 + answer.atUs));
  else {
    yield* printObjects(line, format, found, true);
  }
  return 0;
}
