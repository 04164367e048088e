import { expect, test } from 'vitest';
import { TraceWindow } from '../../trace/trace-window.ts';
import { appColoursOf, colourOfName } from './app-colour.ts';

function cluster() {
  const trace = new TraceWindow();
  let atUs = 0;
  const write = (name: string, metadata: object | null, namespace = 'default') => {
    atUs += 1;
    const object = metadata && { kind: 'Deployment', metadata: { name, namespace, ...metadata } };
    const objects = [{ atUs, key: `deployments.apps/${namespace}/${name}`, object }];
    const rest = { events: [], viewStates: [], faults: [], keptEvents: 0, hash: '' };
    trace.apply({ kind: 'trace', branch: 'main', rewindToUs: -1, frontierUs: atUs, objects, ...rest });
  };
  return { trace, write, colourOf: (id: string) => appColoursOf(trace)({ id }) };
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
