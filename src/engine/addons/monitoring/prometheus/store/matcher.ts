/** Conditions on a label: `job="node"`, `code=~"5.."`. Models model/labels/matcher.go of Prometheus. */
import { compileAnchored, regexpError } from '../../../../../base/go/regexp.ts';
import { quote } from '../../../../../base/go/quote.ts';
import { nameText } from '../labels.ts';

export type MatchOperator = '=' | '!=' | '=~' | '!~';

export interface Matcher {
  readonly name: string;
  readonly operator: MatchOperator;
  readonly value: string;
}

/** Go's error message if the matcher's regular expression is invalid. */
export function matcherProblem({ operator, value }: Matcher): string | undefined {
  return operator === '=' || operator === '!=' ? undefined : regexpError(value);
}

/** The condition as a function, for many values. A missing label counts as empty. */
export function compileMatcher({ operator, value }: Matcher): (text: string) => boolean {
  if (operator === '=') return (text) => text === value;
  if (operator === '!=') return (text) => text !== value;
  const regex = compileAnchored(value);
  if ('error' in regex) throw new Error(regex.error);
  const isWanted = operator === '=~';
  // Few values, many series: each value is tried once.
  const known = new Map<string, boolean>();
  return (text) => {
    let isMatch = known.get(text);
    if (isMatch === undefined) known.set(text, (isMatch = regex.test(text)));
    return isMatch === isWanted;
  };
}

export function matcherText({ name, operator, value }: Matcher): string {
  return `${nameText(name)}${operator}${quote(value)}`;
}
