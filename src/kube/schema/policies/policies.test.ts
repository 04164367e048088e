import { expect, it, test } from 'vitest';
import type { FieldError } from '../../api/field-error.ts';
import type { KubeObject } from '../../json/value.ts';
import { evaluatePolicies } from './decide.ts';
import type { AdmissionAttributes } from './matching.ts';
import { validatePolicy, validatePolicyBinding } from './policy-validation.ts';
import type { Policy, PolicyBinding } from './types.ts';

const API = 'admissionregistration.k8s.io/v1';
const EVERY = {
  apiGroups: [''],
  apiVersions: ['v1'],
  operations: ['CREATE', 'UPDATE'],
  resources: ['configmaps'],
};
const policyOf = (spec: Partial<Policy['spec']>): Policy => ({
  apiVersion: API,
  kind: 'ValidatingAdmissionPolicy',
  metadata: { name: 'p' },
  spec: {
    failurePolicy: 'Fail',
    matchConstraints: {
      matchPolicy: 'Equivalent',
      namespaceSelector: {},
      objectSelector: {},
      resourceRules: [EVERY],
    },
    ...spec,
  },
});
const bindingOf = (spec: Partial<PolicyBinding['spec']> = {}): PolicyBinding => ({
  apiVersion: API,
  kind: 'ValidatingAdmissionPolicyBinding',
  metadata: { name: 'b' },
  spec: { policyName: 'p', validationActions: ['Deny'], ...spec },
});
const configMap = (data: Readonly<Record<string, string>>): KubeObject => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'a', labels: { team: 'x' } },
  data,
});

function ask(
  spec: Partial<Policy['spec']>,
  more: Partial<AdmissionAttributes> = {},
  binding = bindingOf(),
  params: readonly KubeObject[] = [],
) {
  const asked: AdmissionAttributes = {
    group: '',
    version: 'v1',
    kind: 'ConfigMap',
    plural: 'configmaps',
    namespaced: true,
    subresource: '',
    operation: 'CREATE',
    name: 'a',
    namespace: 'default',
    object: configMap({ k: '1' }),
    old: null,
    home: { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default', labels: { env: 'test' } } },
    isDryRun: false,
    user: { name: 'me', groups: ['all'] },
    ...more,
  };
  const { refusal, warnings } = evaluatePolicies(
    new Map([['p', policyOf(spec)]]),
    [binding],
    asked,
    () => params,
  );
  return (
    refusal?.message.replace(/^.* denied request: /, '') ??
    (warnings[0] ? `warned: ${warnings[0]}` : 'passed')
  );
}
const rule = (expression: string) => ({ validations: [{ expression }] });

test.each([
  ["object.data.k == '1'", 'passed'],
  ["object.data.k == '2'", "failed expression: object.data.k == '2'"],
  ["object.data.x == '2'", "expression 'object.data.x == '2'' resulted in error: no such key: x"],
  ["request.operation == 'CREATE' && request.userInfo.username == 'me' && !request.dryRun", 'passed'],
  ["oldObject == null && namespaceObject.metadata.labels.env == 'test'", 'passed'],
])('of a new object %s says: %s', (expression, said) => {
  expect(ask(rule(expression))).toBe(said);
});

it('is about the requests that its rules, selectors and conditions name', () => {
  const never = rule('false');
  expect(ask(never, { operation: 'DELETE' })).toBe('passed');
  expect(ask(never, { plural: 'secrets' })).toBe('passed');
  expect(ask(never, { subresource: 'status' })).toBe('passed');
  expect(
    ask(never, {}, bindingOf({ matchResources: { objectSelector: { matchLabels: { team: 'y' } } } })),
  ).toBe('passed');
  expect(
    ask(never, {}, bindingOf({ matchResources: { namespaceSelector: { matchLabels: { env: 'live' } } } })),
  ).toBe('passed');
  expect(ask({ ...never, matchConditions: [{ name: 'c', expression: "object.metadata.name != 'a'" }] })).toBe(
    'passed',
  );
  expect(ask(never)).toBe('failed expression: false');
});

it('works variables out when they are asked for, and passes over errors where it should', () => {
  const variables = [
    { name: 'n', expression: 'size(object.data)' },
    { name: 'bad', expression: "object.data['none']" },
    { name: 'm', expression: 'variables.n + 1' },
  ];
  expect(ask({ variables, ...rule('variables.m == 2') })).toBe('passed');
  expect(ask({ variables, ...rule("variables.bad == ''") })).toContain(
    'composited variable "bad" fails to evaluate: no such key: none',
  );
  expect(ask({ variables, ...rule("variables.bad == ''"), failurePolicy: 'Ignore' })).toBe('passed');
});

it('is asked once for each parameter, and says what it is told to say', () => {
  const spec = {
    paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
    validations: [
      {
        expression: 'size(object.data) <= int(params.data.max)',
        messageExpression: "'at most ' + params.data.max",
      },
    ],
  };
  const bound = bindingOf({ paramRef: { name: 'x', parameterNotFoundAction: 'Deny' } });
  expect(ask(spec, {}, bound, [configMap({ max: '3' }), configMap({ max: '0' })])).toBe('at most 0');
  expect(ask(spec, {}, bound)).toContain('no params found for policy binding');
  expect(ask(rule('false'), {}, bindingOf({ validationActions: ['Warn'] }))).toBe(
    "warned: Validation failed for ValidatingAdmissionPolicy 'p' with binding 'b': failed expression: false",
  );
});

it('is refused with the place of every mistake', () => {
  const errors: FieldError[] = [];
  const variables = [{ name: 'a b', expression: '1 +' }];
  validatePolicy(policyOf({ variables, validations: [{ expression: '1 + 1', reason: 'Bored' }] }), errors);
  validatePolicyBinding(
    bindingOf({ policyName: '', validationActions: ['Deny', 'Warn'], paramRef: {} }),
    errors,
  );
  expect(errors.map(({ field }) => field)).toEqual([
    'spec.variables[0].name',
    'spec.variables[0].expression',
    'spec.validations[0].expression',
    'spec.validations[0].reason',
    'spec.policyName',
    'spec.paramRef',
    'spec.paramRef.parameterNotFoundAction',
    'spec.validationActions',
  ]);
});
