import { expect, test } from 'vitest';
import { NO_RUN } from '../command/runs.ts';
import { selectionOf } from './selection.ts';

const get = { ...NO_RUN, command: 'kubectl get' };

test.each([
  ['jsonpath={.items[*].spec.containers[0].image}', ['.spec.containers.image']],
  ['jsonpath={range .spec.ports[*]}{.port}{"\\n"}{end}', ['.spec.ports.port']],
  ['jsonpath={.items..image}', ['..image']],
  ['jsonpath={.data.tls\\.crt} is not .spec', ['.data.tls\\.crt']],
  ['jsonpath={.data.*}', ['.data']],
  ['custom-columns=.spec:metadata.name,B:.type', ['.metadata.name', '.type']],
  ['go-template={{range .items}}{.spec}{{.metadata.name}}{{end}}', ['.metadata.name']],
  ['go-template={{if .spec.paused}}paused{{end}}', []],
])('-o %s selects %j', (output, paths) => {
  expect(selectionOf({ ...get, flags: { output } }, output.includes('.items'))).toEqual(paths);
});

test.each([
  ['.items[] | .metadata.name', ['.metadata.name']],
  ['.data["tls.crt"] | @base64d', ['.data.tls\\.crt']],
  ['.spec.replicas |= 2', []],
  ['del(.status)', []],
  ['.', []],
])('jq %s selects %j', (program, paths) => {
  const stages = [{ ...NO_RUN, command: 'jq', args: [program] }];
  expect(selectionOf({ ...get, flags: { output: 'json' }, stages }, program.includes('.items'))).toEqual(
    paths,
  );
});

test.each([
  ['jsonpath={.spec.nodeName}', []],
  ['jsonpath={.kind} {.items[*].metadata.name}', []],
  ['jsonpath={..image}', ['..image']],
  ['custom-columns=NODE:.spec.nodeName', ['.spec.nodeName']],
])('of a list, -o %s selects %j', (output, paths) => {
  expect(selectionOf({ ...get, flags: { output } }, true)).toEqual(paths);
});

test('one record has no items', () => {
  const flags = { output: 'jsonpath={.items[*].metadata.name}' };
  expect(selectionOf({ ...get, flags }, false)).toEqual(['.items.metadata.name']);
});
