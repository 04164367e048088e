/** Gathers the commands of one transaction, and what of the table it leaves empty. Models the second half of syncProxyRules in pkg/proxy/nftables/proxier.go. */
import type { ElementWriter } from './elements.ts';
import { command, type Family, withComment } from './lines.ts';
import type { NftObject } from './port-rules.ts';

/** Names of things that belong to single Services, before the transaction and after it. */
class OwnedObjects {
  private readonly before: Set<string>;
  private readonly after = new Set<string>();

  constructor(before: Iterable<string>) {
    this.before = new Set(before);
  }

  had(name: string): void {
    this.before.add(name);
  }

  /** Whether it has not been asked for yet. */
  needs(name: string): boolean {
    const isNew = !this.after.has(name);
    this.after.add(name);
    return isNew;
  }

  gone(): readonly string[] {
    return [...this.before].filter((name) => !this.after.has(name));
  }
}

type OwnPart = Exclude<NftObject, { readonly kind: 'element' }>;

function ownLines(part: OwnPart, family: Family): readonly string[] {
  switch (part.kind) {
    case 'chain':
      return [command(family, 'add chain', part.name), command(family, 'flush chain', part.name)];
    case 'rule':
      return [command(family, 'add rule', part.chain, withComment(part.rule, part.comment))];
    case 'affinity-set': {
      const type = family === 'ip' ? 'ipv4_addr' : 'ipv6_addr';
      const properties = `{ type ${type} ; flags dynamic,timeout ; timeout ${part.timeoutInSeconds}s ; }`;
      return [command(family, 'add set', part.name, properties)];
    }
  }
}

/** A part belongs to one family, and to all nodes that write it: they send the same texts. */
const written = new WeakMap<NftObject, readonly string[]>();

function linesOf(part: OwnPart, family: Family): readonly string[] {
  const lines = written.get(part) ?? ownLines(part, family);
  written.set(part, lines);
  return lines;
}

export class TableWriter {
  readonly lines: string[];
  private readonly family: Family;
  private readonly elements: ElementWriter;
  private readonly chains: OwnedObjects;
  private readonly affinitySets: OwnedObjects;

  /** `chains`, `affinitySets`: those that are there and that no Service may need any more. */
  constructor(
    family: Family,
    setup: readonly string[],
    elements: ElementWriter,
    chains: Iterable<string>,
    affinitySets: Iterable<string>,
  ) {
    this.family = family;
    this.lines = [...setup];
    this.elements = elements;
    this.chains = new OwnedObjects(chains);
    this.affinitySets = new OwnedObjects(affinitySets);
  }

  private write(what: string, name: string, rest?: string): void {
    this.lines.push(command(this.family, what, name, rest));
  }

  /** What a Service had until now; `add` says what it keeps. */
  release(service: string, parts: readonly NftObject[]): void {
    for (const part of parts) {
      if (part.kind === 'element') this.elements.release(service, part);
      else if (part.kind === 'chain') this.chains.had(part.name);
      else if (part.kind === 'affinity-set') this.affinitySets.had(part.name);
    }
  }

  add(service: string, parts: readonly NftObject[]): void {
    for (const part of parts) {
      if (part.kind === 'element') {
        for (const line of this.elements.claim(service, part)) this.lines.push(line);
        continue;
      }
      if (part.kind === 'affinity-set') this.affinitySets.needs(part.name);
      if (part.kind === 'chain' && !this.chains.needs(part.name)) continue;
      for (const line of linesOf(part, this.family)) this.lines.push(line);
    }
  }

  /** Clears up. The chains that it returns are empty now and may be deleted in a while. */
  finish(): readonly string[] {
    const stale = this.chains.gone();
    for (const name of stale) this.write('flush chain', name);
    for (const name of this.affinitySets.gone()) this.write('delete set', name);
    for (const line of this.elements.leftovers()) this.lines.push(line);
    return stale;
  }
}
