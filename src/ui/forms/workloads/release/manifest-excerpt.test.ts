import { expect, test } from 'vitest';
import { excerptOf } from './manifest-excerpt.ts';

const document = (kind: string, body = '') =>
  `---\n# Source: web/templates/${kind.toLowerCase()}.yaml\nkind: ${kind}\nmetadata:\n  labels:\n    name: other\n  name: "web"\n${body}`;
const deployment = (replicas: number, tag: string) =>
  document(
    'Deployment',
    `  helm.sh/chart: web-${tag}\nspec:\n  replicas: ${replicas}\n  image: nginx:${tag}\n`,
  );
const service = document('Service', 'spec:\n  type: NodePort\n  port: 80\n');
const values = [{ path: 'service.type', value: '"NodePort"', chartDefault: '"ClusterIP"' }];

const read = (manifest: string, previous = '', rowsMax = 10) => {
  const { rows, omittedCount } = excerptOf({ values, manifest, previous }, rowsMax);
  return [...rows.map(({ sign, text }) => sign + text), omittedCount];
};

test('a first revision shows replicas, images and supplied values', () => {
  expect(read(service + deployment(2, '1'))).toEqual([
    'Service web',
    'type: NodePort',
    'Deployment web',
    'replicas: 2',
    'image: nginx:1',
    0,
  ]);
});

test('a later revision shows what changes, without the labels of the version', () => {
  expect(read(document('Secret') + deployment(3, '2'), service + deployment(2, '1'))).toEqual([
    '+Secret web',
    'Deployment web',
    '-replicas: 2',
    '+replicas: 3',
    '-image: nginx:1',
    '+image: nginx:2',
    '-Service web',
    0,
  ]);
});

test('objects with nothing to show are left out first, and counted', () => {
  expect(read(document('Secret') + document('Role') + deployment(2, '1'), '', 3)).toEqual([
    'Deployment web',
    'replicas: 2',
    'image: nginx:1',
    2,
  ]);
});

test('an amount says whether it is a request or a limit', () => {
  const pod = (cpu: number) => document('Pod', `  limits:\n    cpu: 2\n  requests:\n    cpu: ${cpu}\n`);
  expect(read(pod(2), pod(1))).toEqual(['Pod web', '-requests.cpu: 1', '+requests.cpu: 2', 0]);
});
