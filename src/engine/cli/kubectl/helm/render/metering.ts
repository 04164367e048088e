/** Charges a function for the text and lists that it takes and returns. Walks over maps charge for themselves. */
import { CHARACTERS_PER_STEP, charge } from '../../../../../base/go/step-budget.ts';
import type { TemplateFunction } from '../../../../../base/go/template/functions.ts';
import type { GoValue } from '../../../../../base/go/value.ts';
import { isList } from '../values/values.ts';
import { checkSize } from './signature.ts';

interface Cost {
  readonly stepsPerCall: number;
  readonly sizePerStep: number;
}

const USUAL_COST: Cost = { stepsPerCall: 1, sizePerStep: CHARACTERS_PER_STEP };

/** The functions that are much slower than a copy, by name. */
const COSTS: readonly (readonly [RegExp, Cost])[] = [
  [/^gen.*(?:CA|Cert)/, { stepsPerCall: 1000, sizePerStep: 1 }],
  [/fromYaml|YamlPretty|shuffle/i, { stepsPerCall: 100, sizePerStep: 1 }],
  [/regex|semver/i, { stepsPerCall: 20, sizePerStep: 2 }],
  [
    /yaml|json|toml|sum$|case$|title|quote|date$|^(?:tpl|b64|rand|uuid|bcrypt|htpasswd|split|sort|until|seq|trimAll|AsConfig|AsSecrets)/i,
    { stepsPerCall: 5, sizePerStep: 4 },
  ],
];

const sizeOf = (value: GoValue) => (typeof value === 'string' || isList(value) ? value.length : 0);

export function metered(name: string, inner: TemplateFunction): TemplateFunction {
  const { stepsPerCall, sizePerStep } = COSTS.find(([names]) => names.test(name))?.[1] ?? USUAL_COST;
  const call = (...args: readonly GoValue[]) => {
    charge(stepsPerCall + args.reduce<number>((size, one) => size + sizeOf(one), 0) / sizePerStep);
    const result = inner.call(...args);
    charge(checkSize(sizeOf(result)) / sizePerStep);
    return result;
  };
  return { ...inner, call };
}
