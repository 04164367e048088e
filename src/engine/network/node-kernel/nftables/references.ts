/** The sets, maps and chains that a statement refers to. */
import type { Field, Statement, Verdict } from './rules.ts';

export interface SetUse {
  readonly name: string;
  readonly kind: 'set' | 'map';
  readonly fields: readonly Field[];
}

/** The named set or map that a statement asks or changes. */
export function setUseOf(statement: Statement): SetUse | undefined {
  if (statement.kind === 'verdict-map') return { name: statement.map, kind: 'map', fields: statement.fields };
  if (statement.kind === 'update') return { name: statement.set, kind: 'set', fields: statement.fields };
  return statement.kind === 'match' && statement.operand.kind === 'set'
    ? { name: statement.operand.name, kind: 'set', fields: statement.fields }
    : undefined;
}

/** All verdicts that a statement itself can give. */
export function verdictsOf(statement: Statement): Iterable<Verdict> {
  if (statement.kind === 'verdict') return [statement.verdict];
  return statement.kind === 'random-verdict' ? statement.verdicts.values() : [];
}
