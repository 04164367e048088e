/** The pose of one step of a story. */

import type { CloseUp } from './close-up-pose.ts';
import type { AppView, Component, NodeView, Passage, RaftLogs, RecordView, Trail } from './pose.ts';

export interface Pose
  extends Readonly<Record<'client' | 'etcd' | 'apiserver' | 'controllers' | 'scheduler', Component>> {
  readonly records: readonly RecordView[];
  /** The records are drawn by kind, without their links. */
  readonly isPiled?: boolean;
  /** Those that are not among the records. */
  readonly apps: readonly AppView[];
  readonly appsLabel: string;
  readonly linkLabels: Readonly<Record<'owns' | 'selects' | 'refers', string>>;
  /** The namespace around the records, if the story deletes it. */
  readonly boundary?: RecordView | undefined;
  readonly nodes: readonly NodeView[];
  readonly trails: readonly Trail[];
  readonly passage?: Passage | undefined;
  /** etcd shows these instead of records. */
  readonly logs?: RaftLogs | undefined;
  /** What the cluster's users notice. */
  readonly impact?: string | undefined;
  readonly closeUp?: CloseUp | undefined;
  /** The number of trails in earlier steps, if their numbers run on. */
  readonly firstTrail?: number;
  /** The poses of all steps that share their places with this one. */
  readonly story?: (() => readonly Pose[]) | undefined;
}
