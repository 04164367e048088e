/** What the map's Federation layer shows, as plain data. */
import type { Cited, Evidence } from '../../../protocol/evidence.ts';

/** In the order in which a Deployment passes them. */
export const FEDERATION_STAGES = ['join', 'template', 'divide', 'work', 'propagate', 'run'] as const;
export type FederationStage = (typeof FEDERATION_STAGES)[number];

/** What each line cites. One without evidence stays dim. */
export type Messages<Line extends string> = Readonly<Record<Line, Evidence | undefined>>;

/** A number of replicas, and the object that has it. */
export interface Share extends Cited {
  readonly replicas: number;
}

export interface MemberNode {
  readonly name: string;
  readonly pods: readonly (Cited & { readonly key: string; readonly isReady: boolean })[];
  /** The watch event that told its kubelet of one of them. */
  readonly watch: Evidence | undefined;
}

export interface MemberPose {
  readonly name: string;
  /** The cluster that the map has folded into. */
  readonly isOwn: boolean;
  /** Its replicas in the ResourceBinding, its Work and its own Deployment, once each exists. */
  readonly assigned: Share | undefined;
  readonly inWork: Share | undefined;
  readonly deployed: Share | undefined;
  readonly messages: Messages<'call' | 'push' | 'store' | 'controllers' | 'scheduler'>;
  readonly nodes: readonly MemberNode[];
}

export interface FederationPose {
  readonly template: Share & { readonly kind: string; readonly name: string };
  /** The lines in Karmada's control plane. */
  readonly messages: Readonly<Record<'template' | 'divide' | 'work', Messages<'watch' | 'write' | 'store'>>>;
  readonly colour: string;
  readonly policy: (Cited & { readonly kind: string; readonly rule: string }) | undefined;
  readonly members: readonly MemberPose[];
  /** The stages so far. The first is an introduction, and the others are numbered. */
  readonly reached: readonly FederationStage[];
  /** It is a run of its own, and not the user's federation. */
  readonly isExample: boolean;
  /** The stage that has a motion. */
  readonly latest: FederationStage | undefined;
}
