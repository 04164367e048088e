/** An experiment on a cluster of its own, sampled at regular intervals. A lesson's dial runs one for each value. */
import type { FieldPatterns, LabStep } from './lab.ts';

export const POD_STATES = ['ready', 'not-ready', 'terminating'] as const;
export const MEMBER_STATES = ['leader', 'follower', 'leaderless', 'stopped'] as const;

/** What a sample counts. Responses and messages are counted within an interval, the others at its end. */
export type Counter =
  | {
      readonly kind: 'objects';
      readonly key: string;
      readonly has: FieldPatterns;
      readonly state?: (typeof POD_STATES)[number] | undefined;
      /** Adds up this numeric field instead of counting. */
      readonly sum?: string | undefined;
    }
  | { readonly kind: 'responses'; readonly statuses: readonly string[] }
  | { readonly kind: 'messages'; readonly verb: string; readonly from: string; readonly to: string }
  | { readonly kind: 'members'; readonly state: (typeof MEMBER_STATES)[number] };

export interface Experiment {
  readonly preset: string;
  /** Overrides the preset's number of control plane machines, each of which has an etcd member. */
  readonly controlPlanes?: number | undefined;
  /** Each command waits for the previous one. Nothing is sampled yet. */
  readonly setup: readonly LabStep[];
  /** Only its waits take time, and each is a multiple of the interval. */
  readonly run: readonly LabStep[];
  readonly intervalInUs: number;
  readonly counters: readonly Counter[];
}

/** One row for each interval, with one number for each counter. */
export type Samples = readonly (readonly number[])[];
