/** What MutatingAdmissionPolicies make of an object. Models apiserver pkg/admission/plugin/policy/mutating/dispatcher.go. */
import type { Shape } from '../../patch/server-side-apply/shape.ts';
import { celValue, type Variables } from '../cel/evaluate.ts';
import { DYN } from '../cel/types.ts';
import { EvaluationProblem } from '../cel/values.ts';
import { jsonEqual, type KubeObject } from '../../json/value.ts';
import { errorText, type FindParams, paramsFor, variablesOf } from './decide.ts';
import {
  type Compiled,
  compile,
  compileVariables,
  outcomeOf,
  scopeOf,
  withVariables,
} from './expressions.ts';
import { type AdmissionAttributes, matches } from './matching.ts';
import { compileMutation, expressionOf, CONSTRUCTIBLE_TYPES, withMutation } from './patches.ts';
import type { MutatingPolicy, PolicyBinding } from './types.ts';

interface Ready {
  readonly variables: ReadonlyMap<string, Compiled>;
  readonly conditions: readonly (Compiled | string)[];
  readonly mutations: readonly (Compiled | string)[];
}

/** Policies never change, and each is asked again and again. */
const ready = new WeakMap<MutatingPolicy, Ready>();

function readyPolicy(policy: MutatingPolicy): Ready {
  const known = ready.get(policy);
  if (known !== undefined) return known;
  const { paramKind, variables = [], matchConditions = [], mutations = [] } = policy.spec;
  const hasParams = paramKind !== undefined;
  const { types, compiled } = compileVariables(variables, hasParams, CONSTRUCTIBLE_TYPES);
  const made: Ready = {
    variables: compiled,
    conditions: matchConditions.map(({ expression = '' }) =>
      compile(expression, scopeOf(hasParams, new Map()), ['bool']),
    ),
    mutations: mutations.map((mutation) =>
      compileMutation(mutation, scopeOf(hasParams, types, CONSTRUCTIBLE_TYPES)),
    ),
  };
  ready.set(policy, made);
  return made;
}

/** How objects of the kind merge, and what they are without what a patch has left open. */
export interface KindTools {
  readonly shape: Shape;
  readonly whole: (object: KubeObject) => KubeObject;
}

/** One policy with one binding and one parameter. */
interface Invocation {
  readonly policy: MutatingPolicy;
  readonly binding: PolicyBinding;
  readonly param: KubeObject | null;
}

/** Whether all conditions hold; a text when that cannot be said. */
function isMeant({ policy }: Invocation, variables: Variables): boolean | string {
  const { conditions } = readyPolicy(policy);
  const outcomes = conditions.map((one) => (typeof one === 'string' ? one : outcomeOf(one, variables)));
  if (outcomes.includes(false)) return false;
  const broken = outcomes.findIndex((one) => typeof one === 'string' || one instanceof EvaluationProblem);
  return (
    broken < 0 ||
    errorText(policy.spec.matchConditions?.[broken]?.expression, outcomes[broken] as EvaluationProblem)
  );
}

/** The object after all mutations of an invocation; errors go to `complain`, and leave it as it was before them. */
function run(
  invocation: Invocation,
  asked: AdmissionAttributes,
  object: KubeObject,
  tools: KindTools,
  complain: (text: string) => void,
): KubeObject {
  const { policy, param } = invocation;
  const { variables, mutations } = readyPolicy(policy);
  const around = (now: KubeObject): Variables =>
    new Map([...variablesOf({ ...asked, object: now }), ['params', celValue(param, DYN)]]);
  const meant = isMeant(invocation, around(object));
  if (typeof meant === 'string') complain(meant);
  if (meant !== true) return object;
  let next = object;
  mutations.forEach((compiled, i) => {
    const mutation = policy.spec.mutations?.[i] ?? {};
    if (typeof compiled === 'string') return complain(errorText(expressionOf(mutation), compiled));
    const value = outcomeOf(compiled, withVariables(around(next), variables));
    if (value instanceof EvaluationProblem) return complain(errorText(expressionOf(mutation), value));
    try {
      next = tools.whole(withMutation(next, mutation, value, tools.shape));
    } catch (error) {
      if (!(error instanceof EvaluationProblem)) throw error;
      complain(error.message);
    }
  });
  return next;
}

/**
 * The object as all policies that are bound to such requests leave it, in the order of the bindings' names; a text when one refuses. A policy that wants to is asked
 * once more when a later one has changed something.
 */
export function mutateObject(
  policies: ReadonlyMap<string, MutatingPolicy>,
  bindings: readonly PolicyBinding[],
  asked: AdmissionAttributes,
  find: FindParams,
  tools: KindTools,
): KubeObject | string {
  const refusals: string[] = [];
  const complainOf = ({ policy, binding }: Omit<Invocation, 'param'>) => {
    const [name, boundBy] = [policy.metadata.name ?? '', binding.metadata.name ?? ''];
    return (text: string): void => {
      if (policy.spec.failurePolicy !== 'Ignore')
        refusals.push(`policy '${name}' with binding '${boundBy}' denied request: ${text}`);
    };
  };
  const invocations = bindings.flatMap((binding): readonly Invocation[] => {
    const policy = policies.get(binding.spec.policyName ?? '');
    if (policy === undefined || !matches(policy.spec.matchConstraints, asked)) return [];
    if (!matches(binding.spec.matchResources, asked)) return [];
    const params = paramsFor(policy, binding, find);
    if (typeof params !== 'string') return params.map((param) => ({ policy, binding, param }));
    complainOf({ policy, binding })(`failed to configure binding: ${params}`);
    return [];
  });
  let object = asked.object as KubeObject;
  let lastChange = -1;
  const runAt = (invocation: Invocation): boolean => {
    const next = run(invocation, asked, object, tools, complainOf(invocation));
    const hasChanged = next !== object && !jsonEqual(next, object);
    if (hasChanged) object = next;
    return hasChanged;
  };
  invocations.forEach((invocation, i) => {
    if (runAt(invocation)) lastChange = i;
  });
  invocations.slice(0, Math.max(0, lastChange)).forEach((invocation) => {
    if (invocation.policy.spec.reinvocationPolicy === 'IfNeeded') runAt(invocation);
  });
  return refusals[0] ?? object;
}
