import { type Fault, type FaultWay, SKEW_MAX_IN_SECONDS } from '../protocol/fault.ts';
import type { Traffic } from '../protocol/action.ts';
import { type DashboardClick, readClick } from '../protocol/dashboard.ts';
import type { LessonAct } from './lesson.ts';
import { complain, fieldsOf, numberOf, type Place, textOf, textsOf } from './yaml-place.ts';

const OF_TRAFFIC = ['traffic', 'per-second', 'kept-connections', 'headers'] as const;
const ACT = [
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

function faultsOf(fields: ReadonlyMap<string, Place>): readonly Fault[] {
  for (const kind of ['stop', 'crash', 'restart', 'isolate'] as const) {
    const parts = fields.get(kind);
    if (parts !== undefined) return textsOf(parts).map((part) => ({ kind, part }));
  }
  for (const kind of ['power-off', 'disk-full'] as const) {
    const machines = fields.get(kind);
    if (machines !== undefined) return textsOf(machines).map((machine) => ({ kind, machine }));
  }
  const skew = fields.get('clock-skew');
  if (skew !== undefined) {
    const offsetInSeconds = Math.round(
      numberIn(fields, 'by-s', skew, -SKEW_MAX_IN_SECONDS, SKEW_MAX_IN_SECONDS),
    );
    return textsOf(skew).map((machine) => ({ kind: 'clock-skew', machine, offsetInSeconds }));
  }
  const slow = fields.get('slow');
  if (slow !== undefined) {
    const factor = numberIn(fields, 'factor', slow);
    return textsOf(slow).map((part) => ({ kind: 'slow', part, factor }));
  }
  const delay = fields.get('delay');
  if (delay !== undefined) {
    const delayInUs = numberIn(fields, 'by-ms', delay) * 1000;
    return textsOf(delay).map((way) => ({ kind: 'delay', ...wayOf(delay, way), delayInUs }));
  }
  const cut = fields.get('cut');
  return cut === undefined ? [] : [{ kind: 'cut', ...wayOf(cut, textOf(cut)) }];
}

/** Both directions between two parts, or one. */
function wayOf(place: Place, way: string): FaultWay {
  const [from = '', to = ''] = way.split(' > ');
  if (to !== '') return { from, to };
  const [a = '', b = ''] = way.split(' ~ ');
  if (b === '')
    complain(
      place,
      `${place.path} must name two parts: "kube-apiserver/cp-1 ~ etcd-1", or one direction with " > "`,
    );
  return { a, b };
}

function numberIn(
  fields: ReadonlyMap<string, Place>,
  name: 'factor' | 'by-ms' | 'by-s',
  beside: Place,
  least = 1,
  most = 100_000,
): number {
  const field = fields.get(name);
  if (field !== undefined) return numberOf(field, least, most);
  complain(beside, `${beside.path} needs "${name}" beside it: by how much`);
  return 1;
}

const PER_SECOND = 10;

/** What people outside send: each field beside the address has its usual value. */
function trafficOf(url: Place, fields: ReadonlyMap<string, Place>): Traffic {
  const perSecond = fields.get('per-second');
  const kept = fields.get('kept-connections');
  const headers = fields.get('headers');
  return {
    url: textOf(url),
    perSecond: perSecond === undefined ? PER_SECOND : numberOf(perSecond, 0, 1000),
    keptConnections: kept === undefined ? 0 : numberOf(kept, 0, 1000),
    headers:
      headers === undefined ? [] : [...fieldsOf(headers)].map(([name, value]) => [name, textOf(value)]),
  };
}

/** `kubectl: get pods`, or `terminal` with any other line, such as one that begins with ssh. */
function lineAct(place: Place, fields: ReadonlyMap<string, Place>, text: string): LessonAct {
  for (const [name, field] of fields)
    if (!OF_KUBECTL.includes(name))
      complain(field, `${place.path} runs kubectl; "${name}" is another act: give it a step of its own`);
  const [command, other] = [fields.get('kubectl'), fields.get('terminal')];
  const [session, files] = [fields.get('session'), fields.get('files')];
  return {
    text,
    kind: 'kubectl',
    line: command === undefined ? (other === undefined ? '' : textOf(other)) : `kubectl ${textOf(command)}`,
    session: session === undefined ? 't1' : textOf(session),
    files:
      files === undefined
        ? {}
        : Object.fromEntries([...fieldsOf(files)].map(([name, file]) => [name, textOf(file)])),
  };
}

const NO_CLICK: DashboardClick = { do: 'sign-out', on: '', value: '' };

function clickIn(place: Place): DashboardClick {
  const click = readClick(textOf(place));
  if (click === undefined)
    complain(place, `${place.path} must begin with what is clicked: "delete pods/default/web", "list pods"`);
  return click ?? NO_CLICK;
}

/** Something to do. An offered one has a `text`: what its button says. */
export function readAct(place: Place, offered: boolean): LessonAct | null {
  const fields = fieldsOf(place, offered ? ['text', ...ACT] : ACT);
  const named = fields.get('text');
  if (offered && named === undefined)
    complain(place, `${place.path} is offered to the reader and needs a "text"`);
  const text = named === undefined ? '' : textOf(named);
  if (fields.has('kubectl') || fields.has('terminal')) return lineAct(place, fields, text);
  const url = fields.get('traffic');
  if (url !== undefined) return { text, kind: 'traffic', traffic: trafficOf(url, fields) };
  const clicked = fields.get('dashboard');
  if (clicked !== undefined) return { text, kind: 'dashboard', click: clickIn(clicked) };
  const heal = fields.get('heal');
  if (heal !== undefined) {
    const parts = textsOf(heal);
    return { text, kind: 'heal', parts: parts.length === 1 && parts[0] === 'all' ? null : parts };
  }
  const faults = faultsOf(fields);
  if (faults.length > 0) return { text, kind: 'faults', faults };
  complain(
    place,
    `${place.path} must do one of: kubectl, stop, crash, restart, isolate, power-off, disk-full, clock-skew, cut, slow, delay, heal, traffic, dashboard`,
  );
  return null;
}
