/** Rules that rewrite labels, of targets and of samples. Models model/relabel (ProcessBuilder) of Prometheus. */
import { utf8Bytes } from '../../../../../base/encoding/utf8.ts';
import { toLower, toUpper } from '../go/case.ts';
import { md5 } from './md5.ts';
import { regexOf, type RelabelRule } from './rule.ts';

/** Labels under way: a rule sees what those before it have written. An empty value is no label. */
export type LabelMap = Map<string, string>;

function set(labels: LabelMap, name: string, value: string): void {
  if (value === '') labels.delete(name);
  else labels.set(name, value);
}

function replace(rule: RelabelRule, value: string, labels: LabelMap): void {
  const regex = regexOf(rule);
  const match = regex.find(value);
  if (match === null) return;
  const target = regex.expand(rule.targetLabel, match);
  if (target !== '') set(labels, target, regex.expand(rule.replacement, match));
}

/** The last eight bytes of the hash, as older versions of Prometheus took them. */
function hashModulus(value: string, modulus: number): string {
  const digest = md5(utf8Bytes(value));
  return String(digest.getBigUint64(8) % BigInt(modulus));
}

function mapNames(rule: RelabelRule, labels: LabelMap): void {
  const regex = regexOf(rule);
  // As they were before: what this rule writes is not for itself.
  const before = [...labels];
  for (const [name, value] of before) {
    const match = regex.find(name);
    if (match !== null) set(labels, regex.expand(rule.replacement, match), value);
  }
}

function keepNames(rule: RelabelRule, labels: LabelMap, isKept: boolean): void {
  const regex = regexOf(rule);
  for (const name of labels.keys()) if (regex.test(name) !== isKept) labels.delete(name);
}

/** Applies a rule. False: the target or sample is dropped. */
function apply(rule: RelabelRule, labels: LabelMap): boolean {
  const value = rule.sourceLabels.map((name) => labels.get(name) ?? '').join(rule.separator);
  switch (rule.action) {
    case 'drop':
      return !regexOf(rule).test(value);
    case 'keep':
      return regexOf(rule).test(value);
    case 'dropequal':
      return (labels.get(rule.targetLabel) ?? '') !== value;
    case 'keepequal':
      return (labels.get(rule.targetLabel) ?? '') === value;
    case 'replace':
      replace(rule, value, labels);
      return true;
    case 'lowercase':
      set(labels, rule.targetLabel, toLower(value));
      return true;
    case 'uppercase':
      set(labels, rule.targetLabel, toUpper(value));
      return true;
    case 'hashmod':
      set(labels, rule.targetLabel, hashModulus(value, rule.modulus));
      return true;
    case 'labelmap':
      mapNames(rule, labels);
      return true;
    case 'labeldrop':
      keepNames(rule, labels, false);
      return true;
    case 'labelkeep':
      keepNames(rule, labels, true);
      return true;
  }
}

/** Applies all rules to `labels`, in place. False: dropped, and what the labels are then says nothing. */
export function relabel(rules: readonly RelabelRule[], labels: LabelMap): boolean {
  return rules.every((rule) => apply(rule, labels));
}
