import { describe, expect, it } from 'vitest';
import { ANY, shapeOfKind } from '../../patch/server-side-apply/shape.ts';
import type { FieldError } from '../../api/field-error.ts';
import type { KubeObject } from '../../json/value.ts';
import type { AdmissionAttributes } from './matching.ts';
import { mutateObject } from './mutate.ts';
import { validateMutatingPolicy } from './mutating-validation.ts';
import type { MutatingPolicy, Mutation, PolicyBinding } from './types.ts';

const RULES = [{ apiGroups: ['*'], apiVersions: ['*'], operations: ['CREATE'], resources: ['*'] }];

const jsonPatch = (expression: string): Mutation => ({ patchType: 'JSONPatch', jsonPatch: { expression } });
const apply = (expression: string): Mutation => ({
  patchType: 'ApplyConfiguration',
  applyConfiguration: { expression },
});

const policy = (
  name: string,
  mutations: readonly Mutation[],
  spec: Partial<MutatingPolicy['spec']> = {},
): MutatingPolicy => ({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'MutatingAdmissionPolicy',
  metadata: { name },
  spec: {
    failurePolicy: 'Fail',
    matchConstraints: {
      matchPolicy: 'Equivalent',
      namespaceSelector: {},
      objectSelector: {},
      resourceRules: RULES,
    },
    reinvocationPolicy: 'Never',
    mutations,
    ...spec,
  },
});

const POD = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'a', namespace: 'default', labels: { n: '1' } },
  spec: { containers: [{ name: 'c', image: 'x' }] },
};

/** The Pod as these policies leave it when it is created, or why it is refused. */
function after(...policies: readonly MutatingPolicy[]): KubeObject | string {
  const asked: AdmissionAttributes = {
    group: '',
    version: 'v1',
    kind: 'Pod',
    plural: 'pods',
    namespaced: true,
    subresource: '',
    operation: 'CREATE',
    name: 'a',
    namespace: 'default',
    object: POD,
    old: null,
    home: undefined,
    isDryRun: false,
    user: { name: 'u', groups: [] },
  };
  const bindings = policies.map(
    ({ metadata: { name = '' } }): PolicyBinding => ({
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'MutatingAdmissionPolicyBinding',
      metadata: { name: `of-${name}` },
      spec: { policyName: name },
    }),
  );
  const byName = new Map(policies.map((one) => [one.metadata.name ?? '', one]));
  const tools = { shape: shapeOfKind('v1', 'Pod') ?? ANY, whole: (object: KubeObject) => object };
  return mutateObject(byName, bindings, asked, () => [], tools);
}

const NEXT = `[JSONPatch{op: 'replace', path: '/metadata/labels/n', value: string(int(object.metadata.labels.n) + 1)}]`;

describe('policies that change objects', () => {
  it('merge what they apply into lists by their keys', () => {
    const sidecar = `Object{spec: Object.spec{containers: [Object.spec.containers{name: 'side', image: 'y'}]}}`;
    expect(after(policy('p', [apply(sidecar)]))).toMatchObject({
      metadata: POD.metadata,
      spec: { containers: [{ name: 'c' }, { name: 'side', image: 'y' }] },
    });
  });

  it('see what those before them did, and are asked again if they want to be', () => {
    const labels = (object: KubeObject | string) =>
      typeof object === 'string' ? object : object.metadata.labels;
    expect(labels(after(policy('a', [jsonPatch(NEXT), jsonPatch(NEXT)])))).toEqual({ n: '3' });
    const again = policy('a', [jsonPatch(NEXT)], { reinvocationPolicy: 'IfNeeded' });
    expect(labels(after(again))).toEqual({ n: '2' });
    expect(labels(after(again, policy('b', [jsonPatch(NEXT)])))).toEqual({ n: '4' });
  });

  it('leave an object alone whose test does not hold or that no condition means', () => {
    const test = `[JSONPatch{op: 'test', path: '/metadata/name', value: 'b'}, JSONPatch{op: 'remove', path: '/spec'}]`;
    expect(after(policy('p', [jsonPatch(test)]))).toEqual(POD);
    const matchConditions = [{ name: 'never', expression: 'object.metadata.name == "b"' }];
    expect(after(policy('p', [jsonPatch(NEXT)], { matchConditions }))).toEqual(POD);
  });

  it('refuse what they cannot change, unless errors are to be passed over', () => {
    const lost = [jsonPatch(`[JSONPatch{op: 'remove', path: '/data/x'}]`)];
    expect(after(policy('p', lost))).toBe(
      `policy 'p' with binding 'of-p' denied request: JSON Patch: remove operation does not apply: doc is missing path: "/data/x": missing value`,
    );
    expect(after(policy('p', lost, { failurePolicy: 'Ignore' }))).toEqual(POD);
    const command = `Object{spec: Object.spec{containers: [Object.spec.containers{name: 'c', command: ['x']}]}}`;
    expect(after(policy('p', [apply(command)]))).toContain(
      'may not mutate atomic arrays, maps or structs: .spec.containers[0].command',
    );
    expect(after(policy('p', [apply('Object{spec: Object.status{}}')]))).toContain(
      'unexpected type name "Object.status", expected "Object.spec"',
    );
  });
});

it('says what is wrong with such a policy', () => {
  const problems = (mutation: Mutation) => {
    const out: FieldError[] = [];
    validateMutatingPolicy(policy('p', [mutation]), out);
    return out.map(({ field, message }) => `${field}: ${message}`);
  };
  expect(problems(jsonPatch(NEXT))).toEqual([]);
  expect(problems(jsonPatch('[]'))).toEqual([]);
  expect(problems(jsonPatch('Object{}'))).toEqual([
    'spec.mutations[0].jsonPatch.expression: Invalid value: "Object{}": must evaluate to list(JSONPatch) but got Object',
  ]);
  expect(problems(jsonPatch('[JSONPatch{what: 1}]'))[0]).toContain("undefined field 'what'");
  expect(problems(apply('Thing{}'))[0]).toContain("undeclared reference to 'Thing'");
});

it.each([
  jsonPatch('[JSONPatch{op: "add", path: "/spec/overhead", value: {"cpu": "lots"}}]'),
  apply('Object{spec: Object.spec{overhead: {"cpu": "lots"}}}'),
])('a $patchType mutation whose result does not decode is refused', (mutation) => {
  expect(after(policy('overhead', [mutation]))).toEqual(expect.stringContaining('quantities must match'));
});
