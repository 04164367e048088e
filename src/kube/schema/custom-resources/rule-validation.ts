/** Rules of a definition: whether they can be understood, and what they could cost. Models apis/apiextensions/validation/{validation,cel_validation}.go. */
import { ownValue } from '../../../base/lookup.ts';
import {
  type FieldError,
  forbiddenValue,
  invalidValue,
  requiredValue,
  unsupportedValue,
} from '../../api/field-error.ts';
import { additionalOf, itemsOf, type JsonSchema, type ValidationRule } from './definition.ts';
import { rulesOf } from './rules.ts';

/** Most that one expression may cost, and all of a schema. */
const RULE_MAX = 10_000_000;
const SCHEMA_MAX = 100_000_000;
const REQUEST_BYTES = 3 * 1024 * 1024;
const EXPENSIVE_SHOWN = 4;
const REASONS = ['FieldValueDuplicate', 'FieldValueForbidden', 'FieldValueInvalid', 'FieldValueRequired'];

function costText(what: string, cost: number, limit: number): string {
  const times = cost / limit;
  const factor = times > 100 ? 'more than 100x' : `${times.toFixed(times < 1.5 ? 6 : 1)}x`;
  return `${what} exceeds budget by factor of ${factor} (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)`;
}

/** What is gathered over a whole schema. */
interface Gathered {
  readonly schemaErrors: FieldError[];
  readonly ruleErrors: FieldError[];
  readonly expensive: { readonly path: string; readonly cost: number }[];
  total: number;
}

/** Where a schema stands: how often its values can be there, and above it the first list or map whose elements cannot be told apart. */
interface SchemaContext {
  readonly path: string;
  readonly times: number;
  readonly unrelated: string;
  readonly isRoot: boolean;
}

const isBlank = (text: string | undefined) => text !== undefined && text !== '' && text.trim() === '';
const hasLines = (text = '') => /[\n\r]/.test(text.trim());

/** Whether a path such as `.a.b['c']` leads to a field of the schema. */
function leadsSomewhere(schema: JsonSchema, path: string): boolean {
  const steps = path.match(/\.[^.[\]]+|\['(?:[^'\\]|\\.)*'\]/g);
  if (steps === null || steps.join('') !== path) return false;
  let at: JsonSchema | undefined = schema;
  for (const step of steps) {
    const name = step.startsWith('.') ? step.slice(1) : step.slice(2, -2).replace(/\\(.)/g, '$1');
    at = at?.properties === undefined ? at && additionalOf(at) : ownValue(at.properties, name);
  }
  return at !== undefined;
}

function checkRuleFields(rule: ValidationRule, schema: JsonSchema, path: string, out: FieldError[]): void {
  const { message, messageExpression, reason, fieldPath } = rule;
  if ((rule.rule ?? '').trim() === '') out.push(requiredValue(`${path}.rule`, 'rule is not specified'));
  else if (isBlank(message))
    out.push(invalidValue(`${path}.message`, message, 'must be non-empty if specified'));
  else if (hasLines(message))
    out.push(invalidValue(`${path}.message`, message, 'must not contain line breaks'));
  else if (hasLines(rule.rule) && !message)
    out.push(requiredValue(`${path}.message`, 'message must be specified if rule contains line breaks'));
  if (isBlank(messageExpression))
    out.push(requiredValue(`${path}.messageExpression`, 'messageExpression must be non-empty if specified'));
  if (reason !== undefined && !REASONS.includes(reason))
    out.push(unsupportedValue(`${path}.reason`, reason, REASONS));
  if (isBlank(fieldPath))
    out.push(invalidValue(`${path}.fieldPath`, fieldPath, 'must be non-empty if specified'));
  if (fieldPath && !leadsSomewhere(schema, fieldPath))
    out.push(invalidValue(`${path}.fieldPath`, fieldPath, 'must be a valid path'));
}

function countCost(cost: number, what: string, path: string, gathered: Gathered): void {
  if (cost > RULE_MAX)
    gathered.ruleErrors.push(forbiddenValue(path, costText(`estimated ${what} cost`, cost, RULE_MAX)));
  gathered.total += cost;
  if (cost >= SCHEMA_MAX / 100) gathered.expensive.push({ path, cost });
}

/** A rule as messages show it: the server's own type has no names in JSON. */
const ruleValue = (rule: ValidationRule) => ({
  Rule: rule.rule,
  Message: rule.message ?? '',
  MessageExpression: rule.messageExpression ?? '',
  Reason: rule.reason ?? null,
  FieldPath: rule.fieldPath ?? '',
  OptionalOldSelf: rule.optionalOldSelf ?? null,
});

function checkExpressions(
  schema: JsonSchema,
  { path, times, unrelated, isRoot }: SchemaContext,
  gathered: Gathered,
): void {
  const { rules, type } = rulesOf(schema, isRoot);
  // Below a list or map without a limit there can be as many as a request has place for.
  const most = Number.isFinite(times) ? times : Math.floor(REQUEST_BYTES / ((type?.minBytes ?? 1) + 1));
  rules.forEach(({ rule, condition, message }, i) => {
    const at = `${path}.x-kubernetes-validations[${i}]`;
    const { ruleErrors } = gathered;
    countCost(condition.cost * most, 'rule', `${at}.rule`, gathered);
    if (condition.problem !== '')
      ruleErrors.push(invalidValue(`${at}.rule`, ruleValue(rule), condition.problem));
    if (message !== undefined && message.problem !== '')
      ruleErrors.push(invalidValue(`${at}.messageExpression`, ruleValue(rule), message.problem));
    else if (message !== undefined)
      countCost(message.cost, 'messageExpression', `${at}.messageExpression`, gathered);
    if (condition.usesOldSelf && unrelated !== '')
      ruleErrors.push(
        invalidValue(
          `${at}.rule`,
          rule.rule,
          `oldSelf cannot be used on the uncorrelatable portion of the schema within ${unrelated}`,
        ),
      );
    else if (!condition.usesOldSelf && condition.problem === '' && rule.optionalOldSelf !== undefined)
      ruleErrors.push(
        invalidValue(
          `${at}.optionalOldSelf`,
          rule.optionalOldSelf,
          'may not be set if oldSelf is not used in rule',
        ),
      );
  });
}

function inside(schema: JsonSchema, place: SchemaContext): readonly (readonly [JsonSchema, SchemaContext])[] {
  const { path, times, unrelated } = place;
  const below = (part: string, factor: number, lost = false): SchemaContext => ({
    path: path + part,
    times: times * factor,
    unrelated: unrelated === '' && lost ? path : unrelated,
    isRoot: false,
  });
  const items = itemsOf(schema);
  const rest = additionalOf(schema);
  const isMap = schema['x-kubernetes-list-type'] === 'map';
  return [
    ...(rest === undefined
      ? []
      : [[rest, below('.additionalProperties', schema.maxProperties ?? Infinity)] as const]),
    ...Object.entries(schema.properties ?? {}).map(
      ([name, inner]) => [inner, below(`.properties[${name}]`, 1)] as const,
    ),
    ...(items === undefined ? [] : [[items, below('.items', schema.maxItems ?? Infinity, !isMap)] as const]),
  ];
}

function walk(schema: JsonSchema, place: SchemaContext, gathered: Gathered): void {
  for (const [inner, below] of inside(schema, place)) walk(inner, below, gathered);
  const rules = schema['x-kubernetes-validations'] ?? [];
  rules.forEach((rule, i) =>
    checkRuleFields(rule, schema, `${place.path}.x-kubernetes-validations[${i}]`, gathered.schemaErrors),
  );
  if (rules.length > 0 && gathered.schemaErrors.length === 0) checkExpressions(schema, place, gathered);
}

/** Complaints about the rules of a whole schema. */
export function validateRuleSet(schema: JsonSchema, path: string): readonly FieldError[] {
  const gathered: Gathered = { schemaErrors: [], ruleErrors: [], expensive: [], total: 0 };
  walk(schema, { path, times: 1, unrelated: '', isRoot: true }, gathered);
  const { schemaErrors, ruleErrors, expensive, total } = gathered;
  if (total <= SCHEMA_MAX) return [...schemaErrors, ...ruleErrors];
  const most = expensive.toSorted((a, b) => b.cost - a.cost).slice(0, EXPENSIVE_SHOWN);
  return [
    ...schemaErrors,
    ...ruleErrors,
    ...most.map((one) =>
      forbiddenValue(
        one.path,
        'contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema',
      ),
    ),
    forbiddenValue(
      path,
      costText(
        'x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema',
        total,
        SCHEMA_MAX,
      ),
    ),
  ];
}
