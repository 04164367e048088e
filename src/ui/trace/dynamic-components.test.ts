import { expect, test } from 'vitest';
import type { NoteEvent } from '../../protocol/trace.ts';
import { sampleUpdates } from '../session/testing/sample-trace.ts';
import { TraceWindow } from './trace-window.ts';

const ID = 'process/node-1/default/web/nginx';
const entry = { id: ID, kind: 'process', title: 'nginx', machine: 'node-1' } as const;
const links = [{ a: ID, b: 'kernel/node-1', wire: 'syscall' }];

let nextId = 9_000;
const note = (code: string, atUs: number, part = ID): NoteEvent => ({
  kind: 'note',
  id: (nextId += 1),
  atUs,
  cause: 0,
  background: false,
  part,
  code,
  params: {},
  of: 0,
  ...(code === 'part.joined' ? { data: { entry: { ...entry, id: part }, links } } : {}),
});

const AT = 50_000_000;

function traceOf(...events: readonly NoteEvent[]): TraceWindow {
  const trace = new TraceWindow();
  const base = sampleUpdates()[1];
  trace.apply(base);
  trace.apply({
    ...base,
    rewindToUs: -1,
    events,
    viewStates: [],
    objects: [],
    faults: [],
    frontierUs: AT + 900,
  });
  return trace;
}

const told = () =>
  traceOf(note('part.joined', AT), note('part.left', AT + 200), note('part.joined', AT + 400));

test('a part is there from its coming to its going, and can still be asked for afterwards', () => {
  const { dynamicComponents } = told();
  expect(dynamicComponents.at(ID, AT - 1)).toBeUndefined();
  expect(dynamicComponents.at(ID, AT + 100)).toMatchObject({ entry, links, leftAtUs: AT + 200 });
  expect(dynamicComponents.at(ID, AT + 300)).toMatchObject({ entry, leftAtUs: AT + 200 });
  expect([-1, 0, 199, 200, 399, 400].map((us) => dynamicComponents.presentAt(AT + us).length)).toEqual([
    0, 1, 1, 0, 0, 1,
  ]);
  expect(dynamicComponents.inPod('pods/default/web', AT + 100)).toEqual([ID]);
  expect(dynamicComponents.inPod('pods/default/web', AT + 300)).toEqual([]);
  expect(dynamicComponents.inPod('pods/default/other', AT + 100)).toEqual([]);
});

test('the parts of an instant do not depend on which instant was read before', () => {
  const other = `${ID}-2`;
  const { dynamicComponents } = traceOf(
    note('part.joined', AT),
    note('part.joined', AT + 100, other),
    note('part.left', AT + 200),
  );
  const lists = [0, 200, 100, 0, 100].map((us) => dynamicComponents.presentAt(AT + us));
  expect(lists.map((list) => list.map(({ id }) => id))).toEqual([
    [ID],
    [other],
    [ID, other],
    [ID],
    [ID, other],
  ]);
});

test('a future that is dropped never came', () => {
  const trace = told();
  const base = sampleUpdates()[1];
  const cutTo = (us: number) =>
    trace.apply({
      ...base,
      rewindToUs: us,
      keptEvents: 0,
      events: [],
      viewStates: [],
      objects: [],
      faults: [],
    });
  cutTo(AT + 150);
  expect(trace.dynamicComponents.presentAt(AT + 800)).toEqual([entry]);
  expect(trace.dynamicComponents.at(ID, AT + 800)?.leftAtUs).toBe(Number.POSITIVE_INFINITY);
  cutTo(AT - 1);
  expect(trace.dynamicComponents.presentAt(AT + 800)).toEqual([]);
  expect(trace.dynamicComponents.inPod('pods/default/web', AT + 800)).toEqual([]);
});

test('with thousands of them the same list is handed out until somebody comes or goes', () => {
  const many = Array.from({ length: 5_000 }, (_, i) =>
    note('part.joined', AT + Math.floor(i / 10), `process/node-1/default/web-${i}/nginx`),
  );
  const { dynamicComponents } = traceOf(...many);
  const list = dynamicComponents.presentAt(AT + 700);
  expect(list).toHaveLength(5_000);
  expect(dynamicComponents.presentAt(AT + 800)).toBe(list);
  expect(dynamicComponents.inPod('pods/default/web-7', AT + 700)).toHaveLength(1);
});
