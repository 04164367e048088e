/** Models kubectl pkg/cmd/events. */
import { ageOf } from '../../../../kube/notation/duration.ts';
import { findResource } from '../../../../kube/kinds/kinds.ts';
import { eventView } from '../../../../kube/printers/events.ts';
import { alignColumns } from '../../../../kube/printers/print-table.ts';
import { parseTimeUs } from '../../../../kube/notation/time.ts';
import { apiVersionOf, type KubeList, type KubeObject } from '../../../../kube/json/value.ts';
import { isOn, listOfFlag, namespaceOf, valueOfFlag, type CommandLine } from '../command-line.ts';
import { formatOf, printObjects } from '../output.ts';
import { ask, discover, fail, print, TYPED } from '../script.ts';
import { bodyOf, failureOf } from '../status-text.ts';
import type { Answer, Script, Shell, Step } from '../types.ts';

/** `--for TYPE/NAME` as a field selector; a text without `=` is what is wrong with it. */
function aboutOf(text: string): string {
  const [type = '', name = '', ...more] = text.split('/');
  const resource = findResource(type);
  if (name === '' || more.length > 0) return '--for must be in resource/name form';
  return resource === undefined
    ? `the server doesn't have a resource type "${type}"`
    : `involvedObject.kind=${resource.kind},involvedObject.apiVersion=${apiVersionOf(resource.group, resource.version)},involvedObject.name=${name}`;
}

const timeOf = (event: KubeObject) => parseTimeUs(String(eventView(event).lastSeen ?? '')) ?? 0;

function rowOf(event: KubeObject, everywhere: boolean, nowUs: number): readonly string[] {
  const view = eventView(event);
  const first = ageOf(view.firstSeen, nowUs);
  const seen = view.count > 1 ? `${ageOf(view.lastSeen, nowUs)} (x${view.count} over ${first})` : first;
  return [
    ...(everywhere ? [event.metadata.namespace ?? ''] : []),
    seen,
    view.type,
    view.reason,
    `${view.object.kind ?? ''}/${view.object.name ?? ''}`,
    view.message.trim(),
  ];
}

function wanted(line: CommandLine, events: readonly KubeObject[]): readonly KubeObject[] {
  const types = listOfFlag(line, 'types').map((type) => type.toLowerCase());
  return events
    .filter((event) => types.length === 0 || types.includes(eventView(event).type.toLowerCase()))
    .map((event) => ({ ...event, apiVersion: 'v1', kind: 'Event' }))
    .sort((a, b) => timeOf(a) - timeOf(b));
}

function tableOf(line: CommandLine, found: readonly KubeObject[], nowUs: number): string {
  const everywhere = isOn(line, 'all-namespaces');
  const header = [...(everywhere ? ['NAMESPACE'] : []), 'LAST SEEN', 'TYPE', 'REASON', 'OBJECT', 'MESSAGE'];
  const rows = found.map((event) => rowOf(event, everywhere, nowUs));
  return alignColumns(isOn(line, 'no-headers') ? rows : [header, ...rows]);
}

/** The Events that a line may mean, as the server has them. */
function* listEvents(line: CommandLine, shell: Shell): Step<Answer | string> {
  const about = valueOfFlag(line, 'for') && aboutOf(valueOfFlag(line, 'for'));
  if (about !== '' && !about.includes('=')) return `error: ${about}`;
  const down = about === '' ? undefined : yield* discover(shell.discovered);
  return (
    down ??
    (yield* ask({
      method: 'GET',
      path: isOn(line, 'all-namespaces')
        ? '/api/v1/events'
        : `/api/v1/namespaces/${namespaceOf(line)}/events`,
      query: [...(about === '' ? [] : [['fieldSelector', about] as const]), ['limit', '500']],
      accept: TYPED,
    }))
  );
}

/** kubectl events. */
export function* events(line: CommandLine, shell: Shell): Script {
  const format = formatOf(line);
  if (typeof format === 'string') return yield* fail(format);
  const answer = yield* listEvents(line, shell);
  const failure = typeof answer === 'string' ? answer : failureOf(answer);
  if (typeof answer === 'string' || failure !== undefined) return yield* fail(failure ?? '');
  const found = wanted(line, bodyOf<KubeList>(answer).items);
  const place = isOn(line, 'all-namespaces') ? '' : ` in ${namespaceOf(line)} namespace`;
  if (found.length === 0) yield* print(`No events found${place}.`, 'stderr');
  else if (format.kind === 'text' || format.kind === 'name')
    yield* print(tableOf(line, found, shell.epochSeconds * 1_000_000 + answer.atUs));
  else {
    yield* printObjects(line, format, found, true);
  }
  return 0;
}
