/** One table while a transaction works on it. Keeps count of what leads to a chain and what names a set, so that nothing in use is deleted. */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { Changes } from './changes.ts';
import { sharedChain } from './line-cache.ts';
import type { Chain, NamedSet, Rule, SetElement, Table, Verdict } from './rules.ts';
import { setUseOf, verdictsOf } from './references.ts';

/** No packet goes through more chains than this, one inside the other (NFT_JUMP_STACK_SIZE). */
export const JUMP_DEPTH_MAX = 16;

export class TableDraft {
  private table: Table;
  private readonly chains: Changes<Chain>;
  private readonly sets: Changes<NamedSet>;
  /** Elements of the sets that this transaction changes. */
  private readonly elements = new Map<string, Changes<SetElement>>();
  /** Chains that something new leads to, or from: only through them can a new loop go. */
  private readonly newTargets = new Set<string>();
  /** Whether a chain that hangs on a hook has come or gone. */
  hasOtherBases = false;

  constructor(table: Table) {
    this.table = table;
    this.chains = new Changes(table.chains);
    this.sets = new Changes(table.sets);
  }

  comment(comment: string): void {
    this.table = { ...this.table, comment };
  }

  chain(name: string): Chain | undefined {
    return this.chains.get(name);
  }

  set(name: string): NamedSet | undefined {
    return this.sets.get(name);
  }

  /** A new chain. */
  putChain(chain: Chain): void {
    if (chain.base !== null) this.hasOtherBases = true;
    this.chains.set(chain.name, chain);
  }

  putSet(set: NamedSet): void {
    this.sets.set(set.name, set);
  }

  allChains(): readonly Chain[] {
    return [...this.chains.values()];
  }

  /** The chain must have no uses left. */
  deleteChain(chain: Chain): void {
    if (chain.base !== null) this.hasOtherBases = true;
    this.flushChain(chain);
    this.chains.delete(chain.name);
  }

  /** The set must have no uses left. */
  deleteSet(set: NamedSet): void {
    this.flushSet(set);
    this.elements.delete(set.name);
    this.sets.delete(set.name);
  }

  /** What the rule names must be there (`faultIn`). */
  addRule(chain: Chain, rule: Rule): void {
    this.chains.set(chain.name, { ...chain, rules: [...chain.rules, rule] });
    this.count(rule, 1);
    // By a map it may lead to chains that were there before, and they back to this one.
    if (rule.statements.some(({ kind }) => kind === 'verdict-map')) this.newTargets.add(chain.name);
  }

  flushChain(chain: Chain): void {
    if (chain.rules.length === 0) return;
    this.chains.set(chain.name, { ...chain, rules: [] });
    for (const rule of chain.rules) this.count(rule, -1);
  }

  elementsOf(set: NamedSet): Changes<SetElement> {
    const known = this.elements.get(set.name);
    if (known !== undefined) return known;
    const elements = new Changes(set.elements);
    this.elements.set(set.name, elements);
    return elements;
  }

  putElement(set: NamedSet, key: string, element: SetElement): void {
    this.elementsOf(set).set(key, element);
    if (element.verdict !== undefined) this.countVerdict(element.verdict, 1);
  }

  deleteElement(set: NamedSet, key: string, element: SetElement): void {
    this.elementsOf(set).delete(key);
    if (element.verdict !== undefined) this.countVerdict(element.verdict, -1);
  }

  flushSet(set: NamedSet): void {
    const elements = this.elementsOf(set);
    if (set.kind === 'map')
      for (const { verdict } of elements.values()) if (verdict !== undefined) this.countVerdict(verdict, -1);
    elements.clear();
  }

  private count(rule: Rule, by: 1 | -1): void {
    for (const statement of rule.statements) {
      const use = setUseOf(statement);
      const set = use === undefined ? undefined : this.sets.get(use.name);
      if (set !== undefined) this.sets.set(set.name, { ...set, uses: set.uses + by });
      for (const verdict of verdictsOf(statement)) this.countVerdict(verdict, by);
    }
  }

  private countVerdict(verdict: Verdict, by: 1 | -1): void {
    const chain = 'chain' in verdict ? this.chains.get(verdict.chain) : undefined;
    if (chain === undefined) return;
    this.chains.set(chain.name, { ...chain, uses: chain.uses + by });
    if (by > 0) this.newTargets.add(chain.name);
  }

  /** Chains that a chain leads to, by its rules and by the maps that they ask. */
  private *targetsOf(chain: Chain): Iterable<string> {
    for (const rule of chain.rules)
      for (const statement of rule.statements) {
        for (const verdict of verdictsOf(statement)) if ('chain' in verdict) yield verdict.chain;
        const map = statement.kind === 'verdict-map' ? this.sets.get(statement.map) : undefined;
        if (map === undefined) continue;
        for (const { verdict } of this.elementsOf(map).values())
          if (verdict !== undefined && 'chain' in verdict) yield verdict.chain;
      }
  }

  /** A chain from which a way that this transaction opened leads through too many others, or round in a circle. */
  tooDeepFrom(): string | undefined {
    const depths = new Map<string, number>();
    const depthOf = (name: string, above: number): number => {
      const known = depths.get(name);
      if (known !== undefined || above > JUMP_DEPTH_MAX) return known ?? 0;
      let depth = 0;
      const chain = this.chains.get(name);
      if (chain !== undefined)
        for (const target of this.targetsOf(chain)) depth = Math.max(depth, depthOf(target, above + 1) + 1);
      depths.set(name, depth);
      return depth;
    };
    for (const name of this.newTargets) if (depthOf(name, 1) >= JUMP_DEPTH_MAX) return name;
    return undefined;
  }

  done(): Table {
    for (const [name, elements] of this.elements) {
      const set = this.sets.get(name);
      if (set !== undefined) this.sets.set(name, { ...set, elements: elements.done() });
    }
    return { ...this.table, chains: this.chains.done(sharedChain), sets: this.sets.done() };
  }
}

export const emptyTable = (family: Table['family'], name: string): Table => ({
  family,
  name,
  chains: SortedMap.empty(),
  sets: SortedMap.empty(),
});
