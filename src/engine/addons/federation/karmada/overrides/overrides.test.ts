import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../../kube/json/value.ts';
import { clusterOf } from '../testing/objects.ts';
import type { Overriders, OverridePolicy } from '../types.ts';
import { withImagePart } from './image.ts';
import { applyOverrides } from './overrides.ts';

const POD: KubeObject = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', labels: { app: 'web' } },
  spec: { containers: [{ name: 'web', image: 'nginx:1.27', args: ['-v'] }] },
};
const policy = (
  name: string,
  overriders: Overriders,
  cluster = 'member1',
  selector?: string,
): OverridePolicy => ({
  apiVersion: 'policy.karmada.io/v1alpha1',
  kind: 'OverridePolicy',
  metadata: { name },
  spec: {
    resourceSelectors: selector === undefined ? [] : [{ apiVersion: 'v1', kind: 'Pod', name: selector }],
    overrideRules: [{ targetCluster: { clusterNames: [cluster] }, overriders }],
  },
});

describe('overriders', () => {
  it('change one part of an image', () => {
    const part = (
      component: 'Registry' | 'Repository' | 'Tag',
      operator: 'add' | 'replace' | 'remove',
      value?: string,
    ) => ({ component, operator, value });
    expect(withImagePart('nginx:1.27', part('Registry', 'add', 'mirror.example'))).toBe(
      'mirror.example/nginx:1.27',
    );
    expect(withImagePart('a.io:5000/x/nginx:1.27', part('Registry', 'remove'))).toBe('x/nginx:1.27');
    expect(withImagePart('a.io/x/nginx', part('Repository', 'replace', 'y'))).toBe('a.io/y');
    expect(withImagePart('nginx:1.27', part('Tag', 'add', '-alpine'))).toBe('nginx:1.27-alpine');
    expect(withImagePart('nginx:1.27', part('Tag', 'remove'))).toBe('nginx');
  });

  it('change what one cluster gets, the policy that names the object having the last word', () => {
    const policies = [
      policy('b', { labelsOverrider: [{ operator: 'add', value: { tier: 'named' } }] }, 'member1', 'web'),
      policy('c', {
        labelsOverrider: [{ operator: 'add', value: { tier: 'any' } }],
        argsOverrider: [{ containerName: 'web', operator: 'add', value: ['-x'] }],
      }),
      policy('a', { plaintext: [{ path: '/spec/hostNetwork', operator: 'add', value: true }] }, 'member2'),
    ];
    const { object, applied } = applyOverrides(POD, clusterOf('member1'), policies);
    expect(applied.map(({ policyName }) => policyName)).toEqual(['c', 'b']);
    expect(object).toMatchObject({
      metadata: { labels: { app: 'web', tier: 'named' } },
      spec: { containers: [{ args: ['-v', '-x'] }] },
    });
    expect(object['spec']).not.toHaveProperty('hostNetwork');
  });

  it('say which path is not there', () => {
    const wrong = policy('a', { plaintext: [{ path: '/spec/none/deeper', operator: 'replace', value: 1 }] });
    expect(() => applyOverrides(POD, clusterOf('member1'), [wrong])).toThrow(/\/spec\/none\/deeper/);
  });
});
