/**
 * Converts checkpoints to and from a form that `encodeGraph` accepts. A Checkpoint holds Parts, which are
 * code, and lane numbers, which only its own simulator understands.
 */
import { must } from '../../base/assert.ts';
import { memoizeByIdentity } from '../../base/collections/memo.ts';
import type { PartId } from '../../protocol/ids.ts';
import type { Part } from './part.ts';
import { inOneShape, type Member, type PartOrigin } from './roster.ts';
import type { SimulatorConfig } from './simulator-core.ts';
import type { Checkpoint, Simulator } from './simulator.ts';

type PortableMember = Omit<Member, 'part'> & { readonly id: PartId };

export interface PortableCheckpoint extends Omit<Checkpoint, 'members' | 'lastDue'> {
  readonly members: readonly PortableMember[];
  /** From `LinkArrivals.toPortable`. */
  readonly arrivals: Float64Array;
}

/** Converts the checkpoints of one world. Those that go through the same converter keep sharing members. */
export class CheckpointConverter {
  private readonly config: SimulatorConfig;
  private readonly initialParts: ReadonlyMap<PartId, Part>;

  constructor(config: SimulatorConfig) {
    this.config = config;
    this.initialParts = new Map(config.parts.map((part) => [part.id, part]));
  }

  /** `simulator` must be able to restore the checkpoint. */
  toPortable({ members, lastDue, ...rest }: Checkpoint, simulator: Simulator): PortableCheckpoint {
    const arrivals = simulator.lanes.toPortable(lastDue);
    return { ...rest, members: members.map(this.portableMember), arrivals };
  }

  /** A checkpoint that `simulator` can restore. Throws NotLoadedError if a part's code is not loaded yet. */
  fromPortable({ members, arrivals, ...rest }: PortableCheckpoint, simulator: Simulator): Checkpoint {
    return { ...rest, members: members.map(this.member), lastDue: simulator.lanes.fromPortable(arrivals) };
  }

  private readonly portableMember = memoizeByIdentity(
    ({ part, ...rest }: Member): PortableMember => ({ id: part.id, ...rest }),
  );

  private readonly member = memoizeByIdentity(({ id, ...rest }: PortableMember): Member => {
    const part = rest.origin === undefined ? this.initialParts.get(id) : this.partsOf(rest.origin).get(id);
    return { part: inOneShape(must(part, `the world can create the part ${id}`)), ...rest };
  });

  private readonly partsOf = memoizeByIdentity((origin: PartOrigin): ReadonlyMap<PartId, Part> => {
    const { machine, dynamicComponents } = this.config;
    const parts =
      'machine' in origin ? machine?.(origin.machine)?.parts : [dynamicComponents?.[origin.kind]?.(origin)];
    return new Map(parts?.flatMap((part) => (part === undefined ? [] : [[part.id, part]])));
  });
}
