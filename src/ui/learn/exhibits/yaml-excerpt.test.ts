import { expect, test } from 'vitest';
import { yamlExcerpt } from './yaml-excerpt.ts';

const POD = {
  kind: 'Pod',
  metadata: { name: 'web', uid: '1', labels: { 'app.kubernetes.io/name': 'shop', tier: 'front' } },
  spec: { containers: [{ name: 'web', image: 'nginx', ports: [{ containerPort: 80 }] }] },
};

const printed = (marks: readonly string[], context: readonly string[] = []) =>
  yamlExcerpt(POD, marks, context, 'not set').flatMap((block) =>
    block.lines.map((line) => `${block.marks.length > 0 ? '>' : ' '}${line}`),
  );

test('shows the marked fields with the keys that lead to them', () => {
  expect(printed(['spec.containers.0.ports', 'spec.nodeName'], ['spec.containers.0.name'])).toEqual([
    ' kind: Pod',
    ' metadata:',
    '   name: web',
    ' spec:',
    '   containers:',
    '   - name: web',
    '>    ports:',
    '>    - containerPort: 80',
    '>  # nodeName: not set',
  ]);
});

test('marks a key that contains dots among its siblings', () => {
  expect(printed(['metadata.labels.app.kubernetes.io/name'], ['metadata.labels']).slice(3)).toEqual([
    '   labels:',
    '>    app.kubernetes.io/name: shop',
    '     tier: front',
  ]);
});
