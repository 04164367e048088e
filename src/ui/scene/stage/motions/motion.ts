/** A motion is a fact from the trace. Its caption, its trails and what it opens all come from one function of it. */
import type { Text } from '../../../../protocol/text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import type { Component, Field, NodeView, Passage, PodInside, RaftLogs, Trail } from '../pose.ts';
import type { Snapshot } from '../story/snapshot.ts';
import type { Write } from '../story/writes.ts';
import type { ChapterName } from '../texts.ts';

export interface Shot {
  readonly chapter: ChapterName;
  readonly what: Text;
  readonly why: Text;
  /** The keys of the records that it is about. Their owners and dependents are drawn with them. */
  readonly subjects: readonly string[];
  /** Further records that must not fold away. */
  readonly sources?: readonly string[];
  readonly trails?: readonly Trail[];
  /** By key. They replace the fields that a record usually shows. */
  readonly fields?: ReadonlyMap<string, readonly Field[]>;
  /** What the other records show: their Pod template, or what they select and refer to. */
  readonly aspect?: 'template' | 'relations' | undefined;
  readonly client?: Partial<Component>;
  readonly controllers?: Partial<Component>;
  readonly scheduler?: Partial<Component>;
  /** The subjects of a topic that draws the step instead, where it has room. */
  readonly topic?: readonly string[] | undefined;
  readonly passage?: Passage;
  readonly logs?: RaftLogs;
  readonly openPod?: { readonly key: string; readonly inside: PodInside } | undefined;
  readonly rules?: NodeView['rules'];
}

export interface Motion {
  /** When its last event happened. */
  readonly atUs: number;
  /** The writes that the story reaches with it. */
  readonly writes: readonly Write[];
  /** The key of the Pod whose scheduling it shows. */
  readonly scheduled?: string | undefined;
  /** It has no further details. */
  readonly isFinal?: boolean;
  /** Gets the cluster after the motion. */
  readonly show: (cluster: Snapshot, t: Translate) => Shot;
}
