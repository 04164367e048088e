/** What ValidatingAdmissionPolicies say of a request. Models apiserver pkg/admission/plugin/policy/{generic,validating}. Audit annotations are checked, and go nowhere. */
import { celValue, type Variables } from '../cel/evaluate.ts';
import { DYN } from '../cel/types.ts';
import { EvaluationProblem, type Value } from '../cel/values.ts';
import type { KubeObject } from '../../json/value.ts';
import {
  type Compiled,
  compile,
  compileVariables,
  outcomeOf,
  REQUEST,
  scopeOf,
  withVariables,
} from './expressions.ts';
import { type AdmissionAttributes, matches } from './matching.ts';
import type { ParamRef, Policy, PolicyBinding, Validation } from './types.ts';

/** A policy ready to be asked. */
interface Ready {
  readonly variables: ReadonlyMap<string, Compiled>;
  readonly conditions: readonly (Compiled | string)[];
  readonly validations: readonly (readonly [Validation, Compiled | string, Compiled | string | undefined])[];
}

/** Policies never change, and each is asked again and again. */
const ready = new WeakMap<Policy, Ready>();

function readyPolicy(policy: Policy): Ready {
  const known = ready.get(policy);
  if (known !== undefined) return known;
  const { paramKind, variables = [], matchConditions = [], validations = [] } = policy.spec;
  const { types, compiled } = compileVariables(variables, paramKind !== undefined);
  const scope = scopeOf(paramKind !== undefined, types);
  const made: Ready = {
    variables: compiled,
    conditions: matchConditions.map(({ expression = '' }) => compile(expression, scope, ['bool'])),
    validations: validations.map((validation) => [
      validation,
      compile(validation.expression ?? '', scope, ['bool']),
      validation.messageExpression ? compile(validation.messageExpression, scope, ['string']) : undefined,
    ]),
  };
  ready.set(policy, made);
  return made;
}

/** Why a request is not as a policy wants it. */
interface Complaint {
  readonly message: string;
  readonly reason: string;
}

const complaint = (message: string, reason = 'Invalid'): Complaint => ({ message, reason });
const MESSAGE_MAX = 5 * 1024;

function messageOf(validation: Validation, own: Compiled | string | undefined, variables: Variables): string {
  const said = typeof own === 'object' ? outcomeOf(own, variables) : undefined;
  const text = typeof said === 'string' ? said.trim() : '';
  if (text !== '' && text.length <= MESSAGE_MAX && !text.includes('\n')) return text;
  return validation.message?.trim() || `failed expression: ${(validation.expression ?? '').trim()}`;
}

/** An error while an expression is asked: it counts as a refusal, unless the policy wants errors passed over. */
export function errorText(expression: string | undefined, compiled: string | EvaluationProblem): string {
  return typeof compiled === 'string'
    ? `compilation error: ${compiled}`
    : `expression '${expression ?? ''}' resulted in error: ${compiled.message}`;
}

function complaintsOf(policy: Policy, around: Variables): readonly Complaint[] {
  const { variables: own, conditions, validations } = readyPolicy(policy);
  const variables = withVariables(around, own);
  const onError = (text: string) => (policy.spec.failurePolicy === 'Ignore' ? [] : [complaint(text)]);
  const outcomes = conditions.map((one) => (typeof one === 'string' ? one : outcomeOf(one, variables)));
  // One condition that does not hold decides, whatever is wrong with the others.
  if (outcomes.includes(false)) return [];
  const broken = outcomes.findIndex((one) => typeof one === 'string' || one instanceof EvaluationProblem);
  if (broken >= 0)
    return onError(
      errorText(policy.spec.matchConditions?.[broken]?.expression, outcomes[broken] as EvaluationProblem),
    );
  return validations.flatMap(([validation, condition, message]) => {
    const outcome = typeof condition === 'string' ? condition : outcomeOf(condition, variables);
    if (typeof outcome === 'string' || outcome instanceof EvaluationProblem)
      return onError(errorText(validation.expression, outcome));
    return outcome === true ? [] : [complaint(messageOf(validation, message, variables), validation.reason)];
  });
}

/** Objects that a binding names as parameters; undefined when their kind is not known. */
export type FindParams = (
  kind: NonNullable<Policy['spec']['paramKind']>,
  ref: ParamRef,
) => readonly KubeObject[] | undefined;

/** One run for each parameter; without any kind of them there is one run. */
export function paramsFor(
  { spec }: { readonly spec: Pick<Policy['spec'], 'paramKind'> },
  binding: PolicyBinding,
  find: FindParams,
): readonly (KubeObject | null)[] | string {
  const { paramRef } = binding.spec;
  if (spec.paramKind === undefined || paramRef === undefined) return [null];
  const found = find(spec.paramKind, paramRef);
  const { apiVersion = '', kind = '' } = spec.paramKind;
  if (found === undefined) return `paramKind kind \`${apiVersion}, Kind=${kind}\` not known`;
  return found.length === 0 && paramRef.parameterNotFoundAction === 'Deny'
    ? 'no params found for policy binding with `Deny` parameterNotFoundAction'
    : found;
}

const kindOf = ({ group, version, kind }: AdmissionAttributes) => ({ group, version, kind });
const resourceOf = ({ group, version, plural }: AdmissionAttributes) => ({
  group,
  version,
  resource: plural,
});

export function variablesOf(asked: AdmissionAttributes): ReadonlyMap<string, Value> {
  const { subresource, name, namespace, operation, isDryRun, user } = asked;
  const request = {
    kind: kindOf(asked),
    resource: resourceOf(asked),
    subResource: subresource,
    requestKind: kindOf(asked),
    requestResource: resourceOf(asked),
    requestSubResource: subresource,
    name,
    namespace,
    operation,
    userInfo: { username: user.name, uid: user.uid ?? '', groups: user.groups, extra: {} },
    dryRun: isDryRun,
    options: {},
  };
  return new Map([
    ['object', celValue(asked.object, DYN)],
    ['oldObject', celValue(asked.old, DYN)],
    ['namespaceObject', celValue(asked.home, DYN)],
    ['request', celValue(request, REQUEST)],
  ]);
}

export interface Verdict {
  /** The first refusal, with the reason that the policy gives for it. */
  readonly refusal: Complaint | undefined;
  readonly warnings: readonly string[];
}

/** Asks all policies that are bound to such requests, in the order of their names. */
export function evaluatePolicies(
  policies: ReadonlyMap<string, Policy>,
  bindings: readonly PolicyBinding[],
  asked: AdmissionAttributes,
  find: FindParams,
): Verdict {
  const refusals: Complaint[] = [];
  const warnings: string[] = [];
  let around: ReadonlyMap<string, Value> | undefined;
  for (const binding of bindings) {
    const policy = policies.get(binding.spec.policyName ?? '');
    if (policy === undefined || !matches(policy.spec.matchConstraints, asked)) continue;
    if (!matches(binding.spec.matchResources, asked)) continue;
    const [name, boundBy] = [policy.metadata.name ?? '', binding.metadata.name ?? ''];
    const refuse = ({ message, reason }: Complaint) =>
      refusals.push(
        complaint(
          `ValidatingAdmissionPolicy '${name}' with binding '${boundBy}' denied request: ${message}`,
          reason,
        ),
      );
    const params = paramsFor(policy, binding, find);
    if (typeof params === 'string') {
      if (policy.spec.failurePolicy !== 'Ignore') refuse(complaint(`failed to configure binding: ${params}`));
      continue;
    }
    const shared = (around ??= variablesOf(asked));
    const complaints = params.flatMap((param) =>
      complaintsOf(policy, new Map([...shared, ['params', celValue(param, DYN)]])),
    );
    for (const one of complaints)
      for (const action of binding.spec.validationActions ?? []) {
        if (action === 'Deny') refuse(one);
        if (action === 'Warn')
          warnings.push(
            `Validation failed for ValidatingAdmissionPolicy '${name}' with binding '${boundBy}': ${one.message}`,
          );
      }
  }
  return { refusal: refusals[0], warnings };
}
