/** Tracks the parts that start and stop while the world runs. */
import type { PartId, PartKind } from '../../protocol/ids.ts';
import type { NoteEvent } from '../../protocol/trace.ts';
import type { LinkEntry, RosterEntry } from '../../protocol/update.ts';
import { countUpTo, lastUpTo } from './sorted-index.ts';

/** A part that came while the world ran, for as long as it was there. */
export interface PartLifetime {
  readonly entry: RosterEntry;
  readonly links: readonly LinkEntry[];
  readonly atUs: number;
  /** Infinity while nobody knows of its end. */
  readonly leftAtUs: number;
}

interface Change {
  readonly atUs: number;
  readonly stay: PartLifetime;
  readonly joins: boolean;
}

const timeOf = (entry: { readonly atUs: number }) => entry.atUs;
const NOBODY: readonly never[] = [];

/** The parts that are there after the first `epoch` changes. */
interface Present {
  readonly epoch: number;
  readonly byId: Map<PartId, RosterEntry>;
  readonly list: readonly RosterEntry[];
}

const nobodyPresent = (): Present => ({ epoch: 0, byId: new Map(), list: NOBODY });

/** `process/node-1/default/web/nginx` runs in `pods/default/web`. */
export const podOfProcess = (part: PartId): string => {
  const [kind, , namespace = '', pod = ''] = part.split('/');
  return kind === 'process' ? `pods/${namespace}/${pod}` : '';
};

/**
 * Who came and went while the world ran, from the notes that tell of it: the roster of the beginning has none of them. A question costs no more with thousands
 * of them than with one.
 */
export class DynamicComponents {
  readonly #stays = new Map<PartId, PartLifetime[]>();
  readonly #partsOfPod = new Map<string, PartId[]>();
  #changes: Change[] = [];
  #present = nobodyPresent();

  /** Must be called in order of time. */
  add({ code, part, atUs, data }: NoteEvent): void {
    if (code === 'part.joined')
      this.#join(part, { ...(data as Pick<PartLifetime, 'entry' | 'links'>), atUs });
    else if (code === 'part.left') this.#leave(part, atUs);
  }

  #join(part: PartId, come: Omit<PartLifetime, 'leftAtUs'>): void {
    const known = this.#stays.get(part);
    const stay = { ...come, leftAtUs: Number.POSITIVE_INFINITY };
    if (known === undefined) {
      this.#stays.set(part, [stay]);
      const pod = podOfProcess(part);
      const others = this.#partsOfPod.get(pod);
      if (others === undefined) this.#partsOfPod.set(pod, [part]);
      else if (!others.includes(part)) others.push(part);
    } else known.push(stay);
    this.#changes.push({ atUs: come.atUs, stay, joins: true });
  }

  #leave(part: PartId, atUs: number): void {
    const stays = this.#stays.get(part);
    const stay = stays?.pop();
    if (stays === undefined || stay === undefined) return;
    const over = { ...stay, leftAtUs: atUs };
    stays.push(over);
    this.#changes.push({ atUs, stay: over, joins: false });
  }

  /** Undefined for a part of the initial roster. */
  kindAt(part: PartId, us: number): PartKind | undefined {
    return this.at(part, us)?.entry.kind;
  }

  /** Who has this id at an instant, or had it last; undefined before it came for the first time. */
  at(part: PartId, us: number): PartLifetime | undefined {
    return lastUpTo(this.#stays.get(part) ?? NOBODY, us, timeOf);
  }

  /** The programs of a Pod (`pods/default/web`) that are parts at an instant. */
  inPod(pod: string, us: number): readonly PartId[] {
    const parts = this.#partsOfPod.get(pod) ?? NOBODY;
    return parts.filter((part) => (this.at(part, us)?.leftAtUs ?? 0) > us);
  }

  /** The add-on component that runs in a Pod, such as CoreDNS; undefined for an ordinary Pod. */
  addonInPod(pod: string, us: number): PartId | undefined {
    return this.inPod(pod, us).find((part) => this.at(part, us)?.entry.kind !== 'process');
  }

  /** Every time that a program ran in a Pod up to an instant, also those that are over. */
  staysInPod(pod: string, us: number): readonly PartLifetime[] {
    const parts = this.#partsOfPod.get(pod) ?? NOBODY;
    return parts.flatMap((part) => (this.#stays.get(part) ?? NOBODY).filter(({ atUs }) => atUs <= us));
  }

  /** How many came or went up to an instant: equal numbers of one trace mean the same parts. */
  epoch(us: number): number {
    return countUpTo(this.#changes, us, timeOf);
  }

  /** All that are there at an instant, as they came; the same list for as long as nobody comes or goes. */
  presentAt(us: number): readonly RosterEntry[] {
    const epoch = this.epoch(us);
    if (this.#present.epoch !== epoch) {
      // While time runs forward, only the new changes are read.
      const { epoch: from, byId } = this.#present.epoch < epoch ? this.#present : nobodyPresent();
      for (const { stay, joins } of this.#changes.slice(from, epoch)) {
        if (joins) byId.set(stay.entry.id, stay.entry);
        else byId.delete(stay.entry.id);
      }
      this.#present = { epoch, byId, list: [...byId.values()] };
    }
    return this.#present.list;
  }

  /** Forgets what happened at or behind `us`. */
  cut(us: number): void {
    for (
      let last = this.#changes.at(-1);
      last !== undefined && last.atUs >= us;
      last = this.#changes.at(-1)
    ) {
      this.#changes.pop();
      this.#takeBack(last);
    }
    this.#present = nobodyPresent();
  }

  #takeBack({ stay, joins }: Change): void {
    const part = stay.entry.id;
    const stays = this.#stays.get(part) ?? [];
    stays.pop();
    if (!joins) stays.push({ ...stay, leftAtUs: Number.POSITIVE_INFINITY });
    if (stays.length === 0) {
      this.#stays.delete(part);
      const pod = podOfProcess(part);
      const others = (this.#partsOfPod.get(pod) ?? []).filter((other) => other !== part);
      if (others.length === 0) this.#partsOfPod.delete(pod);
      else this.#partsOfPod.set(pod, others);
    }
  }
}
