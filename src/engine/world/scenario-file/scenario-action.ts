import { LIMITS } from '../../../base/limits.ts';
import { lookupTable } from '../../../base/lookup.ts';
import type { Action, Traffic } from '../../../protocol/action.ts';
import { readClick } from '../../../protocol/addons/dashboard.ts';
import { readFault } from './scenario-fault.ts';
import {
  expectKnownKey,
  type Field,
  FieldError,
  fieldOf,
  itemsOf,
  keysOf,
  numberOf,
  reject,
  textOf,
} from './scenario-value.ts';

const MACHINE = 'a machine name such as node-4';
const CLICK = 'a dashboard action such as "list pods" or "delete pods/default/web"';

const READERS: Readonly<Record<string, (field: Field, step: Field) => Action>> = lookupTable({
  kubectl: readCommand,
  fault: (field) => ({ kind: 'fault', fault: readFault(field) }),
  heal: (field) =>
    field.value === 'all'
      ? { kind: 'heal-all' }
      : { kind: 'heal', fault: numberOf(field, '"all" or the number of a fault', Number.isInteger) },
  traffic: (field) => ({ kind: 'traffic', traffic: readTraffic(field) }),
  dashboard: (field) => ({
    kind: 'dashboard',
    click: readClick(textOf(field, CLICK)) ?? reject(field, CLICK),
  }),
  'add-machine': (field) => ({ kind: 'add-machine', machine: textOf(field, MACHINE) }),
  'remove-machine': (field) => ({ kind: 'remove-machine', machine: textOf(field, MACHINE) }),
});
const ACTIONS = Object.keys(READERS);
const COMMAND_KEYS = ['session', 'files'];

/** Checks the keys of a step and reads its action. */
export function readAction(step: Field): Action {
  const keys = keysOf(step, 'a mapping such as { at: 5s, kubectl: kubectl get pods }');
  for (const key of keys) expectKnownKey(step, key, ['at', ...ACTIONS, ...COMMAND_KEYS]);
  const [name = '', second] = keys.filter((key) => ACTIONS.includes(key));
  const read = READERS[name];
  if (read === undefined)
    throw new FieldError(step.path, `${step.path} has no action; expected one of ${ACTIONS.join(', ')}`);
  const extra = second ?? keys.find((key) => name !== 'kubectl' && COMMAND_KEYS.includes(key));
  if (extra !== undefined) {
    const rule = second === undefined ? `"${extra}" goes with "kubectl"` : 'a step has one action';
    throw new FieldError(
      fieldOf(step, extra).path,
      `${step.path} has both "${name}" and "${extra}"; ${rule}`,
    );
  }
  return read(fieldOf(step, name), step);
}

function readCommand(field: Field, step: Field): Action {
  const [session, files] = [fieldOf(step, 'session'), fieldOf(step, 'files')];
  return {
    kind: 'kubectl',
    session: session.value === undefined ? 't1' : textOf(session, 'a terminal name such as t2'),
    line: textOf(field, 'a command line such as "kubectl get pods", in quotes if it contains ": "'),
    ...(files.value === undefined ? {} : { files: readFiles(files) }),
  };
}

function readFiles(field: Field): Readonly<Record<string, string>> {
  return Object.fromEntries(
    keysOf(field, 'a mapping from file names to their text').map((name) => {
      const file = fieldOf(field, name);
      return [
        name,
        typeof file.value === 'string' ? file.value : reject(file, 'text: write "|" after the colon'),
      ];
    }),
  );
}

function readTraffic(field: Field): Traffic {
  for (const key of keysOf(field, 'a mapping such as { url: "http://192.0.2.10:30080/", perSecond: 10 }'))
    expectKnownKey(field, key, ['url', 'perSecond', 'headers']);
  const [rate, headers] = [fieldOf(field, 'perSecond'), fieldOf(field, 'headers')];
  const isRate = (value: number) => value >= 0 && value <= LIMITS.externalRequestsPerSecond;
  return {
    url: textOf(fieldOf(field, 'url'), 'a URL such as http://192.0.2.10:30080/'),
    perSecond:
      rate.value === undefined
        ? 0
        : numberOf(rate, `a number from 0 to ${LIMITS.externalRequestsPerSecond}`, isRate),
    headers:
      headers.value === undefined
        ? []
        : itemsOf(headers, 'a list such as [[Host, shop.example]]').map(readHeader),
    keptConnections: 0,
  };
}

function readHeader(field: Field): readonly [string, string] {
  const expected = 'a name and a value, such as [Host, shop.example]';
  const [name, value, ...rest] = itemsOf(field, expected);
  if (name === undefined || value === undefined || rest.length > 0) reject(field, expected);
  const isText = typeof value.value === 'string' || typeof value.value === 'boolean';
  return [textOf(name, 'a header name'), isText ? String(value.value) : textOf(value, 'a header value')];
}
