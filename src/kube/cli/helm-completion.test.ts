import { expect, test } from 'vitest';
import { helmCandidates } from './helm-completion.ts';

const OBJECTS = [
  'namespaces/shop',
  'secrets/default/sh.helm.release.v1.web.v1',
  'secrets/default/password',
  'secrets/shop/sh.helm.release.v1.db.v2',
];

test.each([
  ['upg', 'upgrade'],
  ['dep b', 'build'],
  ['-n s', 'shop'],
  ['list --namespace=', '--namespace=shop'],
  ['upgrade --reu', '--reuse-values'],
  ['upgrade --install --set a=b ', 'web'],
  ['upgrade web ', 'chart/'],
  ['upgrade -f ', 'chart/'],
  ['-n shop get values ', 'db'],
  ['del --namespace=shop ', 'db'],
])('"helm %s" completes to %s', (line, expected) => {
  const words = line.split(' ');
  const word = words.pop() as string;
  const all = helmCandidates(words, word, OBJECTS, () => ['chart/']);
  expect(all.filter((one) => one.startsWith(word))).toEqual([expected]);
});
