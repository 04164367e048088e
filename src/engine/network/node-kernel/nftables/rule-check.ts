/** Whether a rule fits the table that it is for. Models how nft evaluates references (src/evaluate.c). */
import type { Field, KeyType, Rule } from './rules.ts';
import type { TableDraft } from './table-draft.ts';
import { type SetUse, setUseOf, verdictsOf } from './references.ts';

const TYPE_OF: Readonly<Partial<Record<Field, KeyType>>> = {
  'ip saddr': 'ipv4_addr',
  'ip daddr': 'ipv4_addr',
  'ip6 saddr': 'ipv6_addr',
  'ip6 daddr': 'ipv6_addr',
  'meta l4proto': 'inet_proto',
  'th sport': 'inet_service',
  'th dport': 'inet_service',
};

const TYPE_NAMES: Readonly<Record<KeyType, string>> = {
  ipv4_addr: 'IPv4 address',
  ipv6_addr: 'IPv6 address',
  inet_proto: 'Internet protocol',
  inet_service: 'internet network service',
};

function nameOf(types: readonly (KeyType | undefined)[]): string {
  const names = types.map((type) => (type === undefined ? 'another type' : TYPE_NAMES[type]));
  return names.length === 1 ? (names[0] as string) : `concatenation of (${names.join(', ')})`;
}

/** `name`: the set or chain that is meant. */
export interface Fault {
  readonly name: string;
  readonly message: string;
}

const notFound = (name: string): Fault => ({ name, message: 'No such file or directory' });

function faultOfSet({ name, kind, fields }: SetUse, draft: TableDraft): Fault | undefined {
  const set = draft.set(name);
  if (set?.kind !== kind) return notFound(name);
  const types = fields.map((field) => TYPE_OF[field]);
  return types.join() === set.key.join()
    ? undefined
    : {
        name,
        message: `datatype mismatch, expected ${nameOf(set.key)}, expression has type ${nameOf(types)}`,
      };
}

export function faultIn(rule: Rule, draft: TableDraft): Fault | undefined {
  for (const statement of rule.statements) {
    const use = setUseOf(statement);
    const fault = use === undefined ? undefined : faultOfSet(use, draft);
    if (fault !== undefined) return fault;
    for (const verdict of verdictsOf(statement))
      if ('chain' in verdict && draft.chain(verdict.chain) === undefined) return notFound(verdict.chain);
  }
  return undefined;
}
