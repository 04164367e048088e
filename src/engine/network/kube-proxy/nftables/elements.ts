/** Elements of the sets and maps that all Services share, and the commands that change them. Models nftElementStorage in pkg/proxy/nftables/proxier.go. */
import type { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { type Change, type Claimed, ClaimWriter } from '../shared-entries.ts';
import { command, type Family, withComment } from './lines.ts';
import { type NftElement, SHARED } from './port-rules.ts';

export type SharedElements = SortedMap<Claimed<NftElement>>;

/** The set and the key in it. */
function splitElementName(name: string): readonly [set: string, key: string] {
  const end = name.indexOf(' ');
  return [name.slice(0, end), name.slice(end + 1)];
}

/** A part belongs to one family, and to all nodes that write it: they send the same text. */
const additions = new WeakMap<NftElement, string>();

function additionOf(part: NftElement, family: Family): string {
  const known = additions.get(part);
  if (known !== undefined) return known;
  const [set, key] = splitElementName(part.name);
  const verdict = part.value === '' ? '' : ` : ${part.value}`;
  const line = command(family, 'add element', set, `{ ${withComment(key, part.comment)}${verdict} }`);
  additions.set(part, line);
  return line;
}

/** The elements while a sync writes them. */
export class ElementWriter {
  private readonly family: Family;
  private readonly claims: ClaimWriter<NftElement>;

  /** `present`: by name what the kernel has and nobody has claimed yet. */
  constructor(family: Family, written: SharedElements, present: ReadonlyMap<string, NftElement>) {
    this.family = family;
    this.claims = new ClaimWriter(written, present, (a, b) => a.value === b.value);
  }

  release(service: string, { name }: NftElement): void {
    this.claims.release(service, name);
  }

  /** The commands that make the element what the Service wants: none when it is so. */
  claim(service: string, part: NftElement): readonly string[] {
    const change = this.claims.claim(service, part.name, part);
    return change === null ? [] : this.commands(change);
  }

  private commands({ key: name, before, after }: Change<NftElement>): readonly string[] {
    const added = after === null ? [] : [additionOf(after, this.family)];
    if (before === null) return added;
    const [set, key] = splitElementName(name);
    return [command(this.family, 'delete element', set, `{ ${key} }`), ...added];
  }

  /** Commands for what nobody wants any more, set by set. */
  leftovers(): readonly string[] {
    const lines = new Map<string, string[]>(Object.keys(SHARED).map((set) => [set, []]));
    for (const change of this.claims.leftovers())
      lines.get(splitElementName(change.key)[0])?.push(...this.commands(change));
    return [...lines.values()].flat();
  }

  /** After `leftovers`. */
  done(): SharedElements {
    return this.claims.done();
  }
}
