/** Entries of `relabel_configs` and `metric_relabel_configs`: read, completed and checked. Models model/relabel (Config) of Prometheus. */
import { compileAnchored, type GoRegexp } from '../../../../../base/go/regexp.ts';
import { isObject } from '../../../../../kube/json/value.ts';
import { quote } from '../../../../../base/go/quote.ts';
import { fieldsProblem, type Shape } from '../config/shape.ts';

const ACTIONS = [
  'replace',
  'keep',
  'drop',
  'keepequal',
  'dropequal',
  'hashmod',
  'labelmap',
  'labeldrop',
  'labelkeep',
  'lowercase',
  'uppercase',
] as const;
export type RelabelAction = (typeof ACTIONS)[number];

export interface RelabelRule {
  readonly action: RelabelAction;
  readonly sourceLabels: readonly string[];
  readonly separator: string;
  readonly regex: string;
  readonly modulus: number;
  readonly targetLabel: string;
  readonly replacement: string;
}

const SHAPE: Shape = {
  source_labels: 'model.LabelNames',
  separator: 'string',
  regex: 'string',
  modulus: 'uint64',
  target_label: 'string',
  replacement: 'string',
  action: 'string',
};
const DEFAULTS = { separator: ';', regex: '(.*)', modulus: 0, targetLabel: '', replacement: '$1' };

const WITH_TARGET: ReadonlySet<string> = new Set([
  'replace',
  'hashmod',
  'lowercase',
  'uppercase',
  'keepequal',
  'dropequal',
]);
const WITHOUT_REPLACEMENT: ReadonlySet<string> = new Set([
  'lowercase',
  'uppercase',
  'keepequal',
  'dropequal',
]);

/** The compiled expression of a rule that was checked. */
export function regexOf(rule: RelabelRule): GoRegexp {
  const regex = compileAnchored(rule.regex);
  if ('error' in regex) throw new Error(regex.error);
  return regex;
}

function hasOtherFields(rule: RelabelRule, names: readonly (keyof typeof DEFAULTS)[]): boolean {
  return names.some((name) => rule[name] !== DEFAULTS[name]);
}

/** What is wrong with the values of a rule, in Prometheus' words. */
function ruleProblem(rule: RelabelRule, hasSources: boolean): string | undefined {
  const { action } = rule;
  if (action === 'hashmod' && rule.modulus === 0)
    return 'relabel configuration for hashmod requires non-zero modulus';
  if (WITH_TARGET.has(action) && rule.targetLabel === '')
    return `relabel configuration for ${action} action requires 'target_label' value`;
  if (WITHOUT_REPLACEMENT.has(action) && rule.replacement !== DEFAULTS.replacement)
    return `'replacement' can not be set for ${action} action`;
  if (action === 'labelmap' && rule.replacement === '')
    return `${quote(rule.replacement)} is invalid 'replacement' for ${action} action`;
  const isComparing = action === 'dropequal' || action === 'keepequal';
  if (isComparing && hasOtherFields(rule, ['regex', 'modulus', 'separator', 'replacement']))
    return `${action} action requires only 'source_labels' and \`target_label\`, and no other fields`;
  const isAboutNames = action === 'labeldrop' || action === 'labelkeep';
  if (
    isAboutNames &&
    (hasSources || hasOtherFields(rule, ['targetLabel', 'modulus', 'separator', 'replacement']))
  )
    return `${action} action requires only 'regex', and no other fields`;
  return undefined;
}

export type RuleRead = { readonly rule: RelabelRule } | { readonly error: string };

function text(value: unknown, otherwise: string): string {
  return value === undefined || value === null ? otherwise : String(value);
}

/** One entry of a configuration, as YAML gave it. */
export function readRelabelRule(entry: unknown): RuleRead {
  const problem = fieldsProblem(entry, SHAPE, 'relabel.plain');
  if (problem !== undefined) return { error: problem };
  const fields = isObject(entry) ? entry : {};
  const name = text(fields['action'], 'replace');
  const action = ACTIONS.find((known) => known === name.toLowerCase());
  if (action === undefined) return { error: `unknown relabel action ${quote(name)}` };
  const sources = fields['source_labels'];
  const rule: RelabelRule = {
    action,
    sourceLabels: Array.isArray(sources) ? sources.map(String) : [],
    separator: text(fields['separator'], DEFAULTS.separator),
    regex: text(fields['regex'], DEFAULTS.regex),
    modulus: Number(fields['modulus'] ?? DEFAULTS.modulus),
    targetLabel: text(fields['target_label'], DEFAULTS.targetLabel),
    replacement: text(fields['replacement'], DEFAULTS.replacement),
  };
  const regex = compileAnchored(rule.regex);
  if ('error' in regex) return { error: regex.error };
  const wrong = ruleProblem(rule, Array.isArray(sources));
  return wrong === undefined ? { rule } : { error: wrong };
}

/** A whole list of them: the first mistake refuses it. */
export function readRelabelRules(
  entries: unknown,
): { readonly rules: readonly RelabelRule[] } | { readonly error: string } {
  const rules: RelabelRule[] = [];
  for (const entry of Array.isArray(entries) ? entries : []) {
    const read = readRelabelRule(entry);
    if ('error' in read) return read;
    rules.push(read.rule);
  }
  return { rules };
}
