import { describe, expect, it } from 'vitest';
import type { Definition } from '../custom-resources/definition.ts';
import { policyWarnings } from './type-checking.ts';
import type { Policy, ResourceRule } from './types.ts';

function policy(
  expression: string,
  rules: readonly ResourceRule[],
  spec: Partial<Policy['spec']> = {},
): Policy {
  return {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingAdmissionPolicy',
    metadata: { name: 'p' },
    spec: { matchConstraints: { resourceRules: rules }, validations: [{ expression }], ...spec },
  };
}

const rule = (group: string, version: string, ...resources: readonly string[]): ResourceRule => ({
  apiGroups: [group],
  apiVersions: [version],
  resources,
});
const DEPLOYMENTS = rule('apps', 'v1', 'deployments');

const WIDGETS = {
  spec: {
    group: 'example.com',
    names: { plural: 'widgets', kind: 'Widget' },
    versions: [
      {
        name: 'v1',
        served: true,
        schema: { openAPIV3Schema: { type: 'object', properties: { size: { type: 'integer' } } } },
      },
    ],
  },
} as unknown as Definition;

const textsOf = (...args: Parameters<typeof policyWarnings>) =>
  policyWarnings(...args).map(({ fieldRef, warning }) => `${fieldRef} ${warning}`);

describe('the expressions of a policy', () => {
  it('are told to fit, or where they do not', () => {
    expect(policyWarnings(policy('object.spec.replicas > 1', [DEPLOYMENTS]), [])).toEqual([]);
    expect(policyWarnings(policy('object.replicas > 1', [DEPLOYMENTS]), [])).toEqual([
      {
        fieldRef: 'spec.validations[0].expression',
        warning:
          "apps/v1, Kind=Deployment: ERROR: <input>:1:7: undefined field 'replicas'\n | object.replicas > 1\n | ......^\n",
      },
    ]);
  });

  it('are looked at for each kind, in the order of their names', () => {
    const rules = [DEPLOYMENTS, rule('', 'v1', 'pods', 'pods/status', 'nothings')];
    const [text = ''] = textsOf(policy('object.x', rules), []);
    expect(text.match(/\S*\/v1, Kind=\w+/g)).toEqual(['/v1, Kind=Pod', 'apps/v1, Kind=Deployment']);
  });

  it('may say anything where kinds are not named', () => {
    for (const any of [rule('*', 'v1', 'pods'), rule('', '*', 'pods'), rule('', 'v1', '*')])
      expect(policyWarnings(policy('object.x', [any]), [])).toEqual([]);
  });

  it('know custom kinds, parameters and the variables before them', () => {
    const widgets = rule('example.com', 'v1', 'widgets');
    const spec = {
      paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
      variables: [{ name: 'size', expression: 'object.size' }],
    };
    const good = 'variables.size > 1 && object.metadata.labels.a == params.data.a';
    expect(textsOf(policy(good, [widgets], spec), [WIDGETS])).toEqual([]);
    expect(textsOf(policy('variables.size == "1"', [widgets], spec), [WIDGETS])[0]).toContain(
      "found no matching overload for '_==_' applied to '(int, string)'",
    );
    expect(textsOf(policy('params.x == 1', [widgets], spec), [WIDGETS])[0]).toContain("undefined field 'x'");
    expect(textsOf(policy('object.x', [widgets]), [])).toEqual([]);
  });
});
