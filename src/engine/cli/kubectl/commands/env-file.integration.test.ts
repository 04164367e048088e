/** The errors are those of the real kubectl for the same file. */
import { expect, test } from 'vitest';
import { terminal } from '../../../world/testing/terminal.ts';

const files = {
  // Windows-1252, in a comment.
  'app/a.env': 'MODE=test\r\n# caf\udce9\r\n',
  'app/kustomization.yaml':
    'configMapGenerator: [{ name: x, envs: [a.env], options: { disableNameSuffixHash: true } }]',
};

const REFUSED = 'error: env file app/a.env contains invalid utf8 bytes at line 2: [35 32 99 97 102 233]';
const CASES = [
  ['create configmap x --from-env-file=app/a.env', REFUSED],
  ['create secret generic x --from-env-file=app/a.env', REFUSED],
  [
    'apply -k app',
    'error: loading KV pairs: env source files: [a.env]: line [35 32 99 97 102 233] has invalid utf8 bytes : # caf\udce9',
  ],
];

test.each(CASES)('kubectl %s refuses a line that is not UTF-8', (line, error) => {
  expect(terminal().type(`kubectl ${line}`, 1, files)).toBe(error);
});

test.each(CASES)('kubectl %s still accepts it in a run that 1.0.0 recorded', (line) => {
  const { act, wait, type } = terminal();
  act({ kind: 'kubectl', session: 't1', line: `kubectl ${line}`, files, release: '1.0.0' });
  wait(1);
  expect(type('kubectl get configmap,secret -o name')).toMatch(/\/x$/m);
});

test('a byte order mark and any character in UTF-8 are accepted', () => {
  const line = 'kubectl create configmap x --from-env-file=a.env -o jsonpath={.data.A}';
  expect(terminal().type(line, 1, { 'a.env': '\ufeffA=café 😀 💩\n' })).toBe('café 😀 💩');
});
