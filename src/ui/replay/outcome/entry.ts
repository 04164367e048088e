/** A record on an Outcome's path, and the column that it is in. */
import type { KubeObject } from '../../../kube/json/value.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Cited } from '../../../protocol/evidence.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import type { Hop } from './path.ts';
import { finalEvidenceOf, type Result } from './result.ts';

/** A ReplicaSet's replicas over a rollout, and the most that any of its ReplicaSets has. */
export interface Steps extends Cited {
  readonly counts: readonly number[];
  readonly max: number;
}

/** A value that a later hop writes appears when that hop arrives. */
export interface CuedField extends Field {
  readonly cue?: number;
}

export interface Entry extends Cited {
  readonly id: string;
  readonly key: string;
  readonly object: KubeObject;
  readonly colour: string;
  readonly state: 'stored' | 'gone' | 'missing';
  /** The most important comes first. */
  readonly fields: readonly CuedField[];
  /** Its ready endpoints, which add up when cards merge. */
  readonly endpoints?: number;
  /** What owns it or refers to it, if that is in an earlier slot. */
  readonly owner?: Entry;
  /** Replaces its object's kind. */
  readonly kind?: string;
  /** With its namespace, if another record has the same name. */
  readonly title?: string;
  /** The short form of a long name, for a card beside the chain. */
  readonly brief?: string | undefined;
  /** It stands for all of its app's records on a card, and `title` counts them. */
  readonly isApp?: boolean;
  /** Those of a Pod's ReplicaSet. They take the place of its name. */
  readonly steps?: Steps;
  /** A Pod that was Terminating until its kubelet removed it. */
  readonly wasTerminating?: boolean;
  /** The story has left it alone. */
  readonly isUnwritten?: boolean;
  /** It is one of many and has no problem, so it needs no name. */
  readonly isFolded?: boolean;
  /** The picture has too many words for its name. */
  readonly isNameless?: boolean;
}

export interface Slot {
  readonly hops: readonly Hop[];
  readonly entries: readonly Entry[];
  /** It is beside the chain, and drawn smaller. */
  readonly isSide: boolean;
}

export const unwrittenEntry = (
  { key, object }: KeyedObject,
  fields: readonly Field[],
  result: Result,
): Entry => ({
  id: `context:${key}`,
  key,
  object,
  evidence: finalEvidenceOf({ key, object }, result),
  colour: result.cluster.colourOf(object),
  state: 'stored',
  fields,
  isUnwritten: true,
});
