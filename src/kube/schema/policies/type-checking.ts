/**
 * Looks whether the expressions of a policy fit the kinds that it is about. What does not is only told: such a policy works all the same. Models apiserver
 * pkg/admission/plugin/policy/validating/typechecking.go.
 */
import type { Type } from '../cel/types.ts';
import { type Definition, schemaOfVersion } from '../custom-resources/definition.ts';
import { typeOfSchema } from '../custom-resources/rule-types.ts';
import { resourceOf } from '../../kinds/kinds.ts';
import { apiVersionOf } from '../../json/value.ts';
import { typeNamed, typeOfKind } from './built-in-types.ts';
import { checked, compileVariables, scopeOf } from './expressions.ts';
import type { Policy, ResourceRule } from './types.ts';

/** Of one rule no more kinds are looked at. */
const KINDS_MAX = 10;

export interface ExpressionWarning {
  readonly fieldRef: string;
  readonly warning: string;
}

interface Kind {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

const sorted = (words: readonly string[] = []) => [...words].sort();

/** The kinds that a rule names one by one; none where it speaks of all groups or versions. */
function kindsOfRule(rule: ResourceRule, definitions: readonly Definition[]): readonly Kind[] {
  const { apiGroups = [], apiVersions = [], resources = [] } = rule;
  if ([...apiGroups, ...apiVersions].some((word) => word.includes('*'))) return [];
  const plurals = sorted(resources.filter((resource) => !/[*/]/.test(resource)));
  return sorted(apiGroups).flatMap((group) =>
    sorted(apiVersions).flatMap((version) =>
      plurals.flatMap((plural): readonly Kind[] => {
        const kind =
          resourceOf(group, version, plural)?.kind ?? customKind(definitions, group, version, plural);
        return kind === undefined ? [] : [{ group, version, kind }];
      }),
    ),
  );
}

function customKind(
  definitions: readonly Definition[],
  group: string,
  version: string,
  plural: string,
): string | undefined {
  return definitions.find(
    ({ spec }) =>
      spec.group === group &&
      spec.names.plural === plural &&
      spec.versions.some(({ name, served }) => served && name === version),
  )?.spec.names.kind;
}

const textOf = ({ group, version, kind }: Kind) => `${group}/${version}, Kind=${kind}`;
const compareKinds = (a: Kind, b: Kind) => {
  const [one, other] = [[a.group, a.version, a.kind].join('\0'), [b.group, b.version, b.kind].join('\0')];
  return one < other ? -1 : Number(one > other);
};

function kindsOf({ spec }: Policy, definitions: readonly Definition[]): readonly Kind[] {
  const kinds = new Map<string, Kind>();
  for (const rule of spec.matchConstraints?.resourceRules ?? []) {
    const named = kindsOfRule(rule, definitions).slice(0, KINDS_MAX);
    for (const kind of named) kinds.set(textOf(kind), kind);
    if (named.length === KINDS_MAX) break;
  }
  return [...kinds.values()].sort(compareKinds);
}

/** Undefined for a kind that nobody knows. */
function typeFor(apiVersion: string, kind: string, definitions: readonly Definition[]): Type | undefined {
  const builtIn = typeOfKind(apiVersion, kind);
  if (builtIn !== undefined) return builtIn;
  for (const { spec } of definitions)
    for (const version of spec.versions) {
      if (spec.names.kind !== kind || apiVersionOf(spec.group, version.name) !== apiVersion) continue;
      const type = typeOfSchema(schemaOfVersion(version), kind, true);
      if (type?.is !== 'object') return undefined;
      const metadata = { name: 'metadata', type: typeNamed('meta/v1.ObjectMeta') };
      return { ...type, fields: new Map([...type.fields, ['metadata', metadata]]) };
    }
  return undefined;
}

/** What does not fit in the expressions of a policy, one warning an expression. `definitions` are those of custom kinds. */
export function policyWarnings(
  policy: Policy,
  definitions: readonly Definition[],
): readonly ExpressionWarning[] {
  const { paramKind, variables = [], validations = [] } = policy.spec;
  const hasParams = paramKind !== undefined;
  const params = paramKind && typeFor(paramKind.apiVersion ?? '', paramKind.kind ?? '', definitions);
  const scopes = kindsOf(policy, definitions).flatMap((kind) => {
    const type = typeFor(apiVersionOf(kind.group, kind.version), kind.kind, definitions);
    if (type === undefined) return [];
    const known = new Map([
      ['object', type],
      ['oldObject', type],
      ...(params === undefined ? [] : [['params', params] as const]),
    ]);
    const own = compileVariables(variables, hasParams, known).types;
    return [{ kind, scope: scopeOf(hasParams, own, known) }];
  });
  const warningsAt = (fieldRef: string, expression: string): readonly ExpressionWarning[] => {
    const problems = scopes.flatMap(({ kind, scope }) => {
      const found = checked(expression, scope);
      return typeof found === 'string' ? [`${textOf(kind)}: ${found}\n`] : [];
    });
    return problems.length === 0 ? [] : [{ fieldRef, warning: problems.join('\n') }];
  };
  return validations.flatMap(({ expression = '', messageExpression = '' }, i) => [
    ...warningsAt(`spec.validations[${i}].expression`, expression),
    ...(messageExpression === ''
      ? []
      : warningsAt(`spec.validations[${i}].messageExpression`, messageExpression)),
  ]);
}
