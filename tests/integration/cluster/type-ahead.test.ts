import { expect, test } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

test('lines that arrive while a request is pending run in order, and interrupt nothing', () => {
  const { act, type, wait } = terminal();
  for (const name of ['first', 'second']) {
    act({ kind: 'kubectl', session: 't1', line: `kubectl create configmap ${name}` });
    wait(0.0005);
  }
  expect(type('kubectl delete configmap second').split('\n')).toEqual([
    'configmap/first created',
    'configmap/second created',
    'configmap "second" deleted from default namespace',
  ]);
});
