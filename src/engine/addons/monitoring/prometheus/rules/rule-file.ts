/** Files of rules: read and checked. Models model/rulefmt of Prometheus. */
import { intervalError } from '../../../../../base/limits.ts';
import { parseDuration } from '../../../../../protocol/addons/prometheus-operator/duration.ts';
import { isObject, type JsonObject } from '../../../../../kube/json/value.ts';
import { fieldsProblem, type Shape } from '../config/shape.ts';
import { quote } from '../../../../../base/go/quote.ts';
import { parseExpression } from '../promql/parser.ts';
import { textPosition } from '../promql/position.ts';
import type { Expression } from '../promql/syntax.ts';
import { templateProblem } from '../template/expand.ts';

interface RuleBase {
  readonly name: string;
  readonly expr: Expression;
  readonly labels: Readonly<Record<string, string>>;
}

export interface RecordingRule extends RuleBase {
  readonly kind: 'recording';
}

export interface AlertingRule extends RuleBase {
  readonly kind: 'alerting';
  readonly annotations: Readonly<Record<string, string>>;
  /** How long a result must last before the alert fires. */
  readonly holdInMs: number;
  readonly keepFiringInMs: number;
}

export type Rule = RecordingRule | AlertingRule;

export interface RuleGroup {
  readonly name: string;
  /** Absent: that of `global`. */
  readonly intervalInMs?: number;
  readonly queryOffsetInMs: number;
  /** Most results of a rule; 0 is no limit. */
  readonly limit: number;
  readonly rules: readonly Rule[];
}

const GROUP: Shape = {
  name: 'string',
  interval: 'string',
  query_offset: 'string',
  limit: 'int',
  rules: 'list',
  labels: 'map[string]string',
};
const RULE: Shape = {
  record: 'string',
  alert: 'string',
  expr: 'string',
  for: 'string',
  keep_firing_for: 'string',
  labels: 'map[string]string',
  annotations: 'map[string]string',
};

/** Set before each template of an alert: shorter names for its data. */
export const TEMPLATE_VARIABLES =
  '{{$labels := .Labels}}{{$externalLabels := .ExternalLabels}}{{$externalURL := .ExternalURL}}{{$value := .Value}}';

class DurationProblem extends Error {}

function durationOf(value: unknown): number {
  if (value === undefined || value === null) return 0;
  const read = parseDuration(String(value));
  if ('error' in read) throw new DurationProblem(read.error);
  return read.milliseconds;
}

function textsOf(value: unknown): Readonly<Record<string, string>> {
  if (!isObject(value)) return {};
  return Object.fromEntries(Object.entries(value).map(([name, text]) => [name, String(text ?? '')]));
}

const textOf = (value: unknown) => (value === undefined || value === null ? '' : String(value));

interface Fields {
  readonly record: string;
  readonly alert: string;
  readonly expr: string;
  readonly holdInMs: number;
  readonly keepFiringInMs: number;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
}

function fieldsOf(rule: JsonObject, groupLabels: Readonly<Record<string, string>>): Fields {
  return {
    record: textOf(rule['record']),
    alert: textOf(rule['alert']),
    expr: textOf(rule['expr']),
    holdInMs: durationOf(rule['for']),
    keepFiringInMs: durationOf(rule['keep_firing_for']),
    labels: { ...groupLabels, ...textsOf(rule['labels']) },
    annotations: textsOf(rule['annotations']),
  };
}

function recordProblems({ record, annotations, holdInMs, keepFiringInMs }: Fields): readonly string[] {
  if (record === '') return [];
  const problems: string[] = [];
  const refused = {
    annotations: Object.keys(annotations).length,
    for: holdInMs,
    keep_firing_for: keepFiringInMs,
  };
  for (const [field, isSet] of Object.entries(refused))
    if (isSet !== 0) problems.push(`invalid field '${field}' in recording rule`);
  if (/[{}]/.test(record))
    problems.push(`braces present in the recording rule name; should it be in expr?: ${record}`);
  return problems;
}

function templateProblems({ alert, labels, annotations }: Fields): readonly string[] {
  if (alert === '') return [];
  const problems = (what: string, texts: Readonly<Record<string, string>>) =>
    Object.entries(texts).flatMap(([name, text]) => {
      const problem = templateProblem(`__alert_${alert}`, TEMPLATE_VARIABLES + text);
      return problem === undefined ? [] : [`${what} ${quote(name)}: ${problem}`];
    });
  return [...problems('label', labels), ...problems('annotation', annotations)];
}

/** The rule, or all that is wrong with it. */
function checked(fields: Fields): Rule | readonly string[] {
  const { record, alert, expr: text, labels } = fields;
  const problems: string[] = [];
  if (record !== '' && alert !== '') problems.push("only one of 'record' and 'alert' must be set");
  if (record === '' && alert === '') problems.push("one of 'record' or 'alert' must be set");
  const parsed = text === '' ? undefined : parseExpression(text);
  if (parsed === undefined) problems.push("field 'expr' must be set in rule");
  else if ('problems' in parsed) {
    const [first] = parsed.problems;
    problems.push(
      `could not parse expression: ${textPosition(text, first.start)}: parse error: ${first.message}`,
    );
  }
  problems.push(...recordProblems(fields));
  for (const name of Object.keys(labels))
    if (name === '' || name === '__name__') problems.push(`invalid label name: ${name}`);
  if ('' in fields.annotations) problems.push('invalid annotation name: ');
  problems.push(...templateProblems(fields));
  if (problems.length > 0 || parsed === undefined || !('expr' in parsed)) return problems;
  const base = { expr: parsed.expr, labels };
  if (record !== '') return { kind: 'recording', name: record, ...base };
  const { annotations, holdInMs, keepFiringInMs } = fields;
  return { kind: 'alerting', name: alert, ...base, annotations, holdInMs, keepFiringInMs };
}

function readGroup(value: unknown): RuleGroup | readonly string[] {
  const unreadable = [
    fieldsProblem(value, GROUP, 'rulefmt.RuleGroup'),
    ...(isObject(value) && Array.isArray(value['rules'])
      ? value['rules'].map((rule) => fieldsProblem(rule, RULE, 'rulefmt.Rule'))
      : []),
  ].filter((problem) => problem !== undefined);
  if (unreadable.length > 0) return unreadable;
  const group = isObject(value) ? value : {};
  const name = textOf(group['name']);
  const entries = Array.isArray(group['rules']) ? group['rules'] : [];
  const rules = entries.map((entry) => {
    const fields = fieldsOf(isObject(entry) ? entry : {}, textsOf(group['labels']));
    return { title: fields.alert || fields.record, rule: checked(fields) };
  });
  const problems = rules.flatMap(({ title, rule }, i) =>
    'kind' in rule
      ? []
      : rule.map((problem) => `group ${quote(name)}, rule ${i + 1}, ${quote(title)}: ${problem}`),
  );
  const intervalInMs = durationOf(group['interval']);
  const tooShort = intervalError('interval', intervalInMs);
  if (tooShort !== undefined) throw new DurationProblem(tooShort);
  if (problems.length > 0) return problems;
  return {
    name,
    ...(intervalInMs === 0 ? {} : { intervalInMs }),
    queryOffsetInMs: durationOf(group['query_offset']),
    limit: Number(group['limit'] ?? 0),
    rules: rules.flatMap(({ rule }) => ('kind' in rule ? [rule] : [])),
  };
}

export type RuleFile = { readonly groups: readonly RuleGroup[] } | { readonly errors: readonly string[] };

/** `groups` of a file, as YAML gave them. All mistakes are told, without their places in the file. */
export function readRuleGroups(groups: unknown): RuleFile {
  const read: RuleGroup[] = [];
  const errors: string[] = [];
  for (const value of Array.isArray(groups) ? groups : []) {
    try {
      const group = readGroup(value);
      if (!('rules' in group)) {
        errors.push(...group);
        continue;
      }
      if (group.name === '') errors.push('Groupname must not be empty');
      if (read.some(({ name }) => name === group.name))
        errors.push(`groupname: "${group.name}" is repeated in the same file`);
      read.push(group);
    } catch (error) {
      if (!(error instanceof DurationProblem)) throw error;
      errors.push(error.message);
    }
  }
  return errors.length > 0 ? { errors } : { groups: read };
}
