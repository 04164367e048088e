/** What the drawing of one step reads. */
import type { Snapshot } from '../../../cluster-model/objects/snapshot.ts';
import type { Density } from '../../../floor-plan/picture.ts';
import type { Translate } from '../../../kit/i18n.ts';
import type { Health } from '../../parts/health.ts';
import type { Focus } from '../incident.ts';
import type { Site } from '../node/site.ts';
import type { Tier, View } from '../view.ts';

/** When the effect of a step's last message appears. */
export const WORK_CUE = 0.84;

export interface FaultSubject extends Focus {
  /** For a single fault on a worker. */
  readonly site?: Site | undefined;
}

export interface Context extends FaultSubject, View, Density {
  readonly us: number;
  readonly t: Translate;
  readonly cluster: Snapshot;
  readonly health: Health;
  /** The components that are open in any step of the story. */
  readonly opened: readonly Tier[];
  /** The stops of all flows in the story. */
  readonly visited: ReadonlySet<string>;
  /** The most Pods of the followed app that one node has in the story. */
  readonly podsPerNode: number;
}
