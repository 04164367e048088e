/**
 * Parses the table's listing to find which objects of Services already exist. Models readOrReset and ListAll
 * in pkg/proxy/nftables/proxier.go.
 */
import { isAffinitySet, isServiceChain } from './names.ts';
import { type NftElement, nftElement, SHARED, type SharedSet } from './port-rules.ts';

export interface ExistingObjects {
  readonly chains: readonly string[];
  readonly affinitySets: readonly string[];
  /** By name. */
  readonly elements: ReadonlyMap<string, NftElement>;
}

/** `10.96.0.1 . tcp . 80 comment "…" : drop,` */
const ELEMENT = /^([^ ]+(?: \. [^ ]+)*)(?: comment "[^"]*")?(?: : ([^,]+))?,$/u;

export function readExistingObjects(lines: readonly string[]): ExistingObjects {
  const chains: string[] = [];
  const affinitySets: string[] = [];
  const elements = new Map<string, NftElement>();
  let shared: SharedSet | undefined;
  for (const line of lines) {
    const text = line.trim();
    const [, kind, name = ''] = /^(chain|set|map) ([^ ]+) \{$/u.exec(text) ?? [];
    if (kind !== undefined) {
      if (kind === 'chain' && isServiceChain(name)) chains.push(name);
      if (kind === 'set' && isAffinitySet(name)) affinitySets.push(name);
      shared = Object.hasOwn(SHARED, name) ? (name as SharedSet) : undefined;
      continue;
    }
    const [, key, value = ''] = (shared !== undefined && ELEMENT.exec(text)) || [];
    if (shared === undefined || key === undefined) continue;
    const element = nftElement(shared, key, value);
    elements.set(element.name, element);
  }
  return { chains, affinitySets, elements };
}
