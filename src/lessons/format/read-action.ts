/** Parses an action in a lesson file. */
import { LIMITS } from '../../base/limits.ts';
import { type Fault, type FaultLink, SKEW_MAX_IN_SECONDS } from '../../protocol/fault.ts';
import type { Traffic } from '../../protocol/action.ts';
import { type DashboardClick, readClick } from '../../protocol/addons/dashboard.ts';
import type { LessonAction } from './lesson.ts';
import {
  reportProblem,
  yamlFields,
  yamlNumber,
  type YamlCursor,
  yamlString,
  yamlStrings,
} from './yaml-cursor.ts';

const OF_TRAFFIC = ['traffic', 'per-second', 'kept-connections', 'headers'] as const;
const ACTION_FIELDS = [
  'kubectl',
  'terminal',
  'session',
  'files',
  'stop',
  'crash',
  'restart',
  'isolate',
  'power-off',
  'disk-full',
  'clock-skew',
  'by-s',
  'cut',
  'slow',
  'factor',
  'delay',
  'by-ms',
  'heal',
  'dashboard',
  ...OF_TRAFFIC,
] as const;
const OF_KUBECTL: readonly string[] = ['kubectl', 'terminal', 'session', 'files', 'text'];

function faultsOf(fields: ReadonlyMap<string, YamlCursor>): readonly Fault[] {
  for (const kind of ['stop', 'crash', 'restart', 'isolate'] as const) {
    const parts = fields.get(kind);
    if (parts !== undefined) return yamlStrings(parts).map((part) => ({ kind, part }));
  }
  for (const kind of ['power-off', 'disk-full'] as const) {
    const machines = fields.get(kind);
    if (machines !== undefined) return yamlStrings(machines).map((machine) => ({ kind, machine }));
  }
  const skew = fields.get('clock-skew');
  if (skew !== undefined) {
    const offsetInSeconds = Math.round(
      numberIn(fields, 'by-s', skew, -SKEW_MAX_IN_SECONDS, SKEW_MAX_IN_SECONDS),
    );
    return yamlStrings(skew).map((machine) => ({ kind: 'clock-skew', machine, offsetInSeconds }));
  }
  const slow = fields.get('slow');
  if (slow !== undefined) {
    const factor = numberIn(fields, 'factor', slow);
    return yamlStrings(slow).map((part) => ({ kind: 'slow', part, factor }));
  }
  const delay = fields.get('delay');
  if (delay !== undefined) {
    const delayInUs = numberIn(fields, 'by-ms', delay) * 1000;
    return yamlStrings(delay).map((way) => ({ kind: 'delay', ...wayOf(delay, way), delayInUs }));
  }
  const cut = fields.get('cut');
  return cut === undefined ? [] : [{ kind: 'cut', ...wayOf(cut, yamlString(cut)) }];
}

/** Both directions between two parts, or one. */
function wayOf(place: YamlCursor, way: string): FaultLink {
  const [from = '', to = ''] = way.split(' > ');
  if (to !== '') return { from, to };
  const [a = '', b = ''] = way.split(' ~ ');
  if (b === '')
    reportProblem(
      place,
      `${place.path} must name two parts: "kube-apiserver/cp-1 ~ etcd-1", or one direction with " > "`,
    );
  return { a, b };
}

function numberIn(
  fields: ReadonlyMap<string, YamlCursor>,
  name: 'factor' | 'by-ms' | 'by-s',
  beside: YamlCursor,
  least = 1,
  most = 100_000,
): number {
  const field = fields.get(name);
  if (field !== undefined) return yamlNumber(field, least, most);
  reportProblem(beside, `${beside.path} needs "${name}" beside it: by how much`);
  return 1;
}

const PER_SECOND = 10;

/** What people outside send: each field beside the address has its usual value. */
function trafficOf(url: YamlCursor, fields: ReadonlyMap<string, YamlCursor>): Traffic {
  const perSecond = fields.get('per-second');
  const kept = fields.get('kept-connections');
  const headers = fields.get('headers');
  return {
    url: yamlString(url),
    perSecond:
      perSecond === undefined ? PER_SECOND : yamlNumber(perSecond, 0, LIMITS.externalRequestsPerSecond),
    keptConnections: kept === undefined ? 0 : yamlNumber(kept, 0, 1000),
    headers:
      headers === undefined ? [] : [...yamlFields(headers)].map(([name, value]) => [name, yamlString(value)]),
  };
}

/** `kubectl: get pods`, or `terminal` with any other line, such as one that begins with ssh. */
function commandLineAction(
  place: YamlCursor,
  fields: ReadonlyMap<string, YamlCursor>,
  text: string,
): LessonAction {
  for (const [name, field] of fields)
    if (!OF_KUBECTL.includes(name))
      reportProblem(field, `${place.path} runs kubectl; "${name}" is another act: give it a step of its own`);
  const [command, other] = [fields.get('kubectl'), fields.get('terminal')];
  const [session, files] = [fields.get('session'), fields.get('files')];
  return {
    text,
    kind: 'kubectl',
    line:
      command === undefined
        ? other === undefined
          ? ''
          : yamlString(other)
        : `kubectl ${yamlString(command)}`,
    session: session === undefined ? 't1' : yamlString(session),
    files:
      files === undefined
        ? {}
        : Object.fromEntries([...yamlFields(files)].map(([name, file]) => [name, yamlString(file)])),
  };
}

const NO_CLICK: DashboardClick = { do: 'sign-out', on: '', value: '' };

function clickIn(place: YamlCursor): DashboardClick {
  const click = readClick(yamlString(place));
  if (click === undefined)
    reportProblem(
      place,
      `${place.path} must begin with what is clicked: "delete pods/default/web", "list pods"`,
    );
  return click ?? NO_CLICK;
}

/** Something to do. An offered one has a `text`: what its button says. */
export function readLessonAction(place: YamlCursor, offered: boolean): LessonAction | null {
  const fields = yamlFields(place, offered ? ['text', ...ACTION_FIELDS] : ACTION_FIELDS);
  const named = fields.get('text');
  if (offered && named === undefined)
    reportProblem(place, `${place.path} is offered to the reader and needs a "text"`);
  const text = named === undefined ? '' : yamlString(named);
  if (fields.has('kubectl') || fields.has('terminal')) return commandLineAction(place, fields, text);
  const url = fields.get('traffic');
  if (url !== undefined) return { text, kind: 'traffic', traffic: trafficOf(url, fields) };
  const clicked = fields.get('dashboard');
  if (clicked !== undefined) return { text, kind: 'dashboard', click: clickIn(clicked) };
  const heal = fields.get('heal');
  if (heal !== undefined) {
    const parts = yamlStrings(heal);
    return { text, kind: 'heal', parts: parts.length === 1 && parts[0] === 'all' ? null : parts };
  }
  const faults = faultsOf(fields);
  if (faults.length > 0) return { text, kind: 'faults', faults };
  reportProblem(
    place,
    `${place.path} must do one of: kubectl, stop, crash, restart, isolate, power-off, disk-full, clock-skew, cut, slow, delay, heal, traffic, dashboard`,
  );
  return null;
}
