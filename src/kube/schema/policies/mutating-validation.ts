/** What is wrong with a policy that changes objects, or with its binding. Models validateMutatingAdmissionPolicy in pkg/apis/admissionregistration/validation. */
import type { Type } from '../cel/types.ts';
import { type FieldError, invalidValue, requiredValue, unsupportedValue } from '../../api/field-error.ts';
import { dns1123SubdomainErrors } from '../../notation/names.ts';
import { validateObjectMeta } from '../validation/metadata.ts';
import { compileVariables, scopeOf } from './expressions.ts';
import { compileMutation, expressionOf, CONSTRUCTIBLE_TYPES } from './patches.ts';
import {
  validateConditions,
  validateMatch,
  validateParamKind,
  validateParamRef,
  validateVariables,
} from './policy-validation.ts';
import type { MatchResources, MutatingPolicy, Mutation, PolicyBinding } from './types.ts';

const OPERATIONS = ['*', 'CONNECT', 'CREATE', 'UPDATE'];
const PATCHES = { ApplyConfiguration: 'applyConfiguration', JSONPatch: 'jsonPatch' } as const;

/** There is nothing to change in what is deleted. */
function validateOperations(match: MatchResources | undefined, path: string, out: FieldError[]): void {
  for (const { operations = [] } of match?.resourceRules ?? [])
    for (const operation of operations)
      if (!OPERATIONS.includes(operation))
        out.push(unsupportedValue(`${path}.resourceRules.operations`, operation, OPERATIONS));
}

function validateMutation(
  mutation: Mutation,
  scope: ReadonlyMap<string, Type>,
  path: string,
  out: FieldError[],
): void {
  const { patchType = '' } = mutation;
  if (patchType === '') {
    out.push(requiredValue(`${path}.patchType`));
    return;
  }
  if (patchType !== 'JSONPatch' && patchType !== 'ApplyConfiguration') {
    out.push(unsupportedValue(`${path}.patchType`, patchType, Object.keys(PATCHES)));
    return;
  }
  const own = PATCHES[patchType];
  const other = own === 'jsonPatch' ? 'applyConfiguration' : 'jsonPatch';
  if (mutation[own] === undefined)
    out.push(requiredValue(`${path}.${own}`, `must be specified when patchType is ${patchType}`));
  else if (expressionOf(mutation) === '') out.push(requiredValue(`${path}.${own}.expression`));
  else {
    const compiled = compileMutation(mutation, scope);
    if (typeof compiled === 'string')
      out.push(invalidValue(`${path}.${own}.expression`, expressionOf(mutation), compiled));
  }
  if (mutation[other] !== undefined)
    out.push(
      invalidValue(`${path}.${other}`, `{${other}}`, `must not be specified when patchType is ${patchType}`),
    );
}

export function validateMutatingPolicy({ metadata, spec }: MutatingPolicy, out: FieldError[]): void {
  validateObjectMeta(metadata, false, dns1123SubdomainErrors, 'metadata', out);
  const { failurePolicy = '', matchConstraints, matchConditions = [], variables = [] } = spec;
  const { mutations = [], reinvocationPolicy = '' } = spec;
  if (!['Fail', 'Ignore'].includes(failurePolicy))
    out.push(unsupportedValue('spec.failurePolicy', failurePolicy, ['Fail', 'Ignore']));
  validateParamKind(spec, out);
  if (matchConstraints === undefined) out.push(requiredValue('spec.matchConstraints'));
  validateMatch(matchConstraints, 'spec.matchConstraints', out);
  if (matchConstraints && !matchConstraints.resourceRules?.length)
    out.push(requiredValue('spec.matchConstraints.resourceRules'));
  validateOperations(matchConstraints, 'spec.matchConstraints', out);
  const hasParams = spec.paramKind !== undefined;
  validateConditions(matchConditions, scopeOf(hasParams, new Map()), 'spec.matchConditions', out);
  const { types, problems } = compileVariables(variables, hasParams, CONSTRUCTIBLE_TYPES);
  validateVariables(variables, problems, 'spec.variables', out);
  if (mutations.length === 0)
    out.push(requiredValue('spec.mutations', 'mutations must contain at least one item'));
  const scope = scopeOf(hasParams, types, CONSTRUCTIBLE_TYPES);
  mutations.forEach((mutation, i) => validateMutation(mutation, scope, `spec.mutations[${i}]`, out));
  if (reinvocationPolicy === '') out.push(requiredValue('spec.reinvocationPolicy'));
  else if (!['IfNeeded', 'Never'].includes(reinvocationPolicy))
    out.push(unsupportedValue('spec.reinvocationPolicy', reinvocationPolicy, ['IfNeeded', 'Never']));
}

export function validateMutatingBinding({ metadata, spec }: PolicyBinding, out: FieldError[]): void {
  validateObjectMeta(metadata, false, dns1123SubdomainErrors, 'metadata', out);
  const { policyName = '', paramRef, matchResources } = spec;
  if (policyName === '') out.push(requiredValue('spec.policyName'));
  else
    for (const problem of dns1123SubdomainErrors(policyName))
      out.push(invalidValue('spec.policyName', policyName, problem));
  validateParamRef(paramRef, 'spec.paramRef', out);
  validateMatch(matchResources, 'spec.matchResources', out);
  validateOperations(matchResources, 'spec.matchResources', out);
}
