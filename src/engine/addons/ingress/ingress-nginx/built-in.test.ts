import { expect, test } from 'vitest';
import type { Pod } from '../../../../kube/types/pod.ts';
import { BUILT_IN_LABELS, isBuiltIn } from './built-in.ts';

test.each([
  ['the add-on', {}, 'POD_NAME', true],
  ['a Helm release of the same name', { 'helm.sh/chart': 'ingress-nginx-4' }, 'POD_NAME', false],
  ['a static manifest', {}, 'LD_PRELOAD', false],
])('recognizes %s', (_name, labels, variable, expected) => {
  const pod: Pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { labels: { ...BUILT_IN_LABELS, ...labels } },
    spec: { containers: [{ name: 'c', image: 'c', env: [{ name: variable }] }] },
  };
  expect(isBuiltIn(pod)).toBe(expected);
});
