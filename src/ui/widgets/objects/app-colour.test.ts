import { expect, test } from 'vitest';
import type { TraceUpdate } from '../../../protocol/update.ts';
import { TraceWindow } from '../../trace/trace-window.ts';
import { appColoursOf, colourOfName } from './app-colour.ts';

const NO_CHANGES = { events: [], viewStates: [], faults: [], keptEvents: 0, hash: '', objects: [] };

function cluster() {
  const trace = new TraceWindow();
  let atUs = 0;
  const apply = (change: Partial<TraceUpdate>) =>
    trace.apply({
      kind: 'trace',
      branch: 'main',
      rewindToUs: -1,
      frontierUs: atUs,
      ...NO_CHANGES,
      ...change,
    });
  const write = (name: string, metadata: object | null, namespace = 'default') => {
    atUs += 1;
    const object = metadata && { kind: 'Deployment', metadata: { name, namespace, ...metadata } };
    const objects = [{ atUs, key: `deployments.apps/${namespace}/${name}`, object }];
    apply({ objects });
    // The page draws after every update.
    appColoursOf(trace);
  };
  const colourOf = (id: string) => appColoursOf(trace)({ id });
  return {
    trace,
    write,
    colourOf,
    numbersOf: (...names: string[]) => names.map((name) => Number(colourOf(`default/${name}`).at(-2))),
    moveWindow: () => apply({ dropBeforeUs: atUs + 1 }),
    undo: () => apply({ rewindToUs: atUs - 1 }),
  };
}

const EIGHT = ['h', 'g', 'f', 'e', 'd', 'c', 'b', 'a'];

test('the first eight apps differ, and system apps take no colour', () => {
  const { write, colourOf } = cluster();
  write('coredns', { labels: { 'k8s-app': 'kube-dns' } }, 'kube-system');
  for (const name of EIGHT) write(name, {});
  expect(EIGHT.map((name) => colourOf(`default/${name}`))).toEqual(
    EIGHT.map((_, i) => `var(--app-${i + 1})`),
  );
  expect(colourOf('kube-system/coredns')).toBe('var(--t3)');
});

test("a caption's name has its app's colour, and any other word has none", () => {
  const { trace, write, colourOf } = cluster();
  write('web', {});
  write('db', {});
  expect(colourOfName(trace, 'db')).toBe(colourOf('default/db'));
  expect(colourOfName(trace, 'spec.nodeName')).toBeUndefined();
});

test('an app keeps its colour, and the ninth takes one that a deleted app left', () => {
  const { write, colourOf } = cluster();
  for (const name of EIGHT) write(name, {});
  write('f', null);
  write('ninth', {});
  expect(colourOf('default/ninth')).toBe('var(--app-3)');
  expect(colourOf('default/a')).toBe('var(--app-8)');
});

test('an app label has the colour of the workload that carries it', () => {
  const { write, colourOf } = cluster();
  write('nginx-deployment', { labels: { app: 'nginx' } });
  expect(colourOf('default/nginx')).toBe('var(--app-1)');
});

test('an app can choose its colour, and the others take the unused ones', () => {
  const { write, colourOf } = cluster();
  for (const [name, colour] of Object.entries({ a: '2', b: '9', c: 'red' }))
    write(name, { annotations: { 'kube-orrery/colour': colour } });
  expect(['a', 'b', 'c'].map((name) => colourOf(`default/${name}`))).toEqual(
    [2, 1, 3].map((n) => `var(--app-${n})`),
  );
});

test('moving the window changes no colour, although it drops the deleted apps', () => {
  const { write, moveWindow, numbersOf } = cluster();
  for (const name of [...EIGHT, 'ninth']) write(name, {});
  for (const name of ['g', 'f']) write(name, null);
  moveWindow();
  expect(numbersOf('h', 'e', 'a', 'ninth')).toEqual([1, 4, 8, 1]);
  write('f', {});
  write('tenth', {});
  expect(numbersOf('f', 'tenth')).toEqual([3, 2]);
});

test('a label keeps its colour after its first workload has left the window', () => {
  const { write, moveWindow, numbersOf } = cluster();
  for (const name of ['blue', 'green']) write(name, { labels: { app: 'shop' } });
  write('blue', null);
  moveWindow();
  expect(numbersOf('shop', 'green')).toEqual([1, 2]);
});

test('an undone app frees its colour, and does not take it from the next app', () => {
  const { write, undo, numbersOf } = cluster();
  for (const name of ['web', 'db']) write(name, {});
  undo();
  for (const name of ['cache', 'db']) write(name, {});
  expect(numbersOf('web', 'cache', 'db')).toEqual([1, 2, 3]);
});

test('an app that is created again takes a free colour if its old one is taken', () => {
  const { trace, write, moveWindow, numbersOf } = cluster();
  for (const name of EIGHT) write(name, {});
  write('h', null);
  write('ninth', {});
  write('g', null);
  write('h', {});
  expect(numbersOf('ninth', 'h')).toEqual([1, 2]);
  expect(colourOfName(trace, 'h')).toBe('var(--app-2)');
  moveWindow();
  expect(numbersOf('ninth', 'h')).toEqual([1, 2]);
});

test('reserved apps get the first colours, whatever came before them', () => {
  const { trace, write, colourOf } = cluster();
  write('web', {});
  trace.colourLog.reserved = ['default/shop', 'default/db'];
  write('db', {});
  write('shop', {});
  const colours = () => ['shop', 'db', 'web'].map((name) => colourOf(`default/${name}`));
  expect(colours()).toEqual(['var(--app-1)', 'var(--app-2)', 'var(--app-3)']);
  trace.colourLog.reserved = [];
  expect(colours()).toEqual(['var(--app-1)', 'var(--app-2)', 'var(--app-3)']);
});
