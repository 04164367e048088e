import type { KubeObject } from '../kube/json/value.ts';
import type { Action } from './action.ts';

export interface PreviewRequest {
  readonly atUs: number;
  readonly action: Action;
  /** The longest time to follow the action. */
  readonly forInUs: number;
}

export interface ObjectChange {
  readonly key: string;
  readonly before: KubeObject | null;
  readonly after: KubeObject | null;
}

/** The cluster after an action, including changes that were already under way. */
export interface ActionOutcome {
  /** The Pods, Nodes and Services that differ, apart from a node's heartbeats and image list. */
  readonly changes: readonly ObjectChange[];
  /** The lines of stdout. */
  readonly output: readonly string[];
  /** The lines of stderr. */
  readonly errors: readonly string[];
  /** Null if the command is still running, or the action is not a command. */
  readonly exitCode: number | null;
  /** False if the event budget cut the preview short. */
  readonly isComplete: boolean;
}
