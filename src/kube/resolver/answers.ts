/** Reads the addresses out of an answer. */
import { isSameName } from './domain-name.ts';
import type { ResolverAnswer } from './types.ts';

export interface FoundAddresses {
  readonly addresses: readonly string[];
  /** The last name of the chain of CNAME records; the ones before it in `aliases`. No dots at the end. */
  readonly name: string;
  readonly aliases: readonly string[];
}

const undotted = (name: string) => (name.endsWith('.') ? name.slice(0, -1) : name);

/** Records of `type` at the end of the chain that begins with `asked`; records of other names are passed over. */
export function followCnameChain(answer: ResolverAnswer, asked: string, type: string): FoundAddresses {
  const addresses: string[] = [];
  const aliases: string[] = [];
  let name = asked;
  for (const record of answer.answers) {
    if (!isSameName(record.name, name)) continue;
    if (record.type === type) addresses.push(record.data);
    else if (record.type === 'CNAME') {
      aliases.push(undotted(name));
      name = record.data;
    }
  }
  return { addresses, name: undotted(name), aliases };
}
