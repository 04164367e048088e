import type { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { EventId, PartId, PartKind } from '../../../protocol/ids.ts';
import type { CallSpec, PendingCalls } from '../../os/pending-calls.ts';
import type { ToolRequest, ToolStep } from '../../wires/oci.ts';

export interface ToolConfig {
  readonly id: PartId;
  readonly machine: string;
  /** Whom it asks; empty for runc, which asks the kernel. */
  readonly below: PartId;
  /** Who hears from it that processes have ended; left out where nobody does. */
  readonly above?: PartId;
}

/** What makes one of these programs itself. */
export interface ToolBehavior {
  readonly kind: PartKind;
  readonly title: string;
  /** Its own work for a step. */
  readonly workInUs: Readonly<Record<ToolStep, number>>;
  /** What it asks of the one below for a step; null: it does it alone. */
  readonly asks: (request: ToolRequest, below: PartId) => Omit<CallSpec, 'afterInUs'> | null;
  /** Processes get their numbers when it makes them. */
  readonly givesPids: boolean;
  /** What it knows of containers is on the node's disk, and its next process reads it. */
  readonly remembers: boolean;
}

/** A container as such a program knows it. */
export interface TrackedContainer {
  readonly name: string;
  readonly status: 'prepared' | 'created' | 'running';
  /** 0 = there is no process yet. */
  readonly pid: number;
}

export interface Asked {
  readonly from: PartId;
  readonly exchange: EventId;
  readonly wire: 'task' | 'exec';
  readonly request: ToolRequest;
}

export interface ToolState {
  readonly containers: SortedMap<TrackedContainer>;
  readonly pendingCalls: PendingCalls<Asked>;
  readonly nextPid: number;
}
