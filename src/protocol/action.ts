import type { DashboardClick } from './addons/dashboard.ts';
import type { DownloadResult } from './download.ts';
import type { Fault } from './fault.ts';
import type { ExternalRequest } from './external-client.ts';
import type { EditorRequest } from './terminal.ts';

/** Requests from people outside the cluster, to one address. */
export interface Traffic {
  /** `http://192.0.2.10:30080/cart`: the address is a number, as their name server would have given it. */
  readonly url: string;
  /** 1 to 1,000; 0 ends it. */
  readonly perSecond: number;
  /** Connections that stay open and are used again; 0 = one for each request. */
  readonly keptConnections: number;
  /** Headers of every request, `Host` among them. */
  readonly headers: readonly (readonly [name: string, value: string])[];
}

/** A generated name in a recorded action, and the name of the corresponding object in this run, if there is one. */
export interface RetargetedName {
  readonly from: string;
  readonly to: string | null;
  /** Another object might have been meant. */
  readonly isGuess?: true;
}

/** Identifies an object without the random part of its name. Its siblings have the same kind, namespace and owner. */
export interface ObjectIdentity {
  /** The key that it had, with its name. */
  readonly key: string;
  /** Its place in the order of creation, from 0, among the `of` siblings that existed. */
  readonly nth: number;
  readonly of: number;
  readonly createdAtUs: number;
}

/** What a later replay needs to know about an action, and about its generated names, such as `shop-64f4789bd-7fll5`. */
export interface ReplayNotes {
  /** The version of the earlier release that recorded the action. It is set when that work is opened. */
  readonly release?: string;
  /** It comes from a lab's file, and has `release` only to run as it did for the student. */
  readonly isScripted?: true;
  /** The objects that the names stood for when the action first ran. Absent before 0.5.0. */
  readonly targets?: readonly ObjectIdentity[];
  /** Names that belonged to no object when the action first ran. They are never retargeted. */
  readonly missing?: readonly string[];
  /** Set by the host in a branch's journal. It is neither saved nor shared. */
  readonly retargeted?: readonly RetargetedName[];
}

/** What the user does. A branch's journal lists these with their virtual times. */
export type Action = PlainAction & ReplayNotes;

type PlainAction =
  /** A line for a terminal's shell. kubectl reads `files` before those on the disk. */
  | {
      readonly kind: 'kubectl';
      readonly session: string;
      readonly line: string;
      readonly files?: Readonly<Record<string, string>>;
      /** `files` replace those on the disk, even ones that the user has written. */
      readonly overwrites?: true;
      /** For `upload`: the real sizes of those `files` whose contents were left out. */
      readonly omitted?: Readonly<Record<string, number>>;
      /** For `upload`: those `files` that are scripts. */
      readonly executables?: readonly string[];
      /** For `upload`: the user wrote these `files` in the page. Otherwise they come from the user's computer. */
      readonly isTyped?: true;
      /** The line was typed on the page, so `vi` can wait for `editor` actions. */
      readonly hasEditor?: true;
      /** The line may wait for `download` actions. The page downloads only for a key that it has just made up. */
      readonly downloadKey?: number;
    }
  /** What the page got for an address that the session's line asked for. */
  | {
      readonly kind: 'download';
      readonly session: string;
      readonly url: string;
      readonly result: DownloadResult;
    }
  /** Saves the file that a terminal's editor has open, or closes it. */
  | ({ readonly kind: 'editor'; readonly session: string } & EditorRequest)
  /** Ctrl-C in a terminal session. */
  | { readonly kind: 'interrupt'; readonly session: string }
  /** A real client sends a request to kube-apiserver, or cancels one. Without `program`, it goes out as kubectl's. */
  | { readonly kind: 'http'; readonly request: ExternalRequest; readonly program?: string }
  | { readonly kind: 'http-cancel'; readonly request: number; readonly program?: string }
  /** People outside begin to send requests, send others, or stop. */
  | { readonly kind: 'traffic'; readonly traffic: Traffic }
  /** A click on the page of the world's dashboard. */
  | { readonly kind: 'dashboard'; readonly click: DashboardClick }
  | { readonly kind: 'fault'; readonly fault: Fault }
  /** Ends the fault with this id; a stopped part starts again. */
  | { readonly kind: 'heal'; readonly fault: number }
  | { readonly kind: 'heal-all' }
  /** A machine comes into the cluster as a node, or is taken away with all that is on it. */
  | { readonly kind: 'add-machine' | 'remove-machine'; readonly machine: string }
  /** Several faults at one instant as one act: those with the ids in `heal` end, then those in `begin` begin. */
  | { readonly kind: 'faults'; readonly begin: readonly Fault[]; readonly heal: readonly number[] };

/** Takes the place of a skipped or removed action, so that later undo steps keep their meaning. No fault has id 0. */
export const NO_ACTION: Action = { kind: 'heal', fault: 0 };

export function withoutReplayNotes(action: Action): Action {
  const {
    release: _release,
    targets: _targets,
    missing: _missing,
    retargeted: _retargeted,
    ...plain
  } = action;
  return plain;
}

/** Whether a replay may have applied the action to another object than its user did, or to none. */
export const isUncertain = ({ retargeted = [] }: Action): boolean =>
  retargeted.some(({ to, isGuess }) => to === null || isGuess === true);

export interface JournalEntry {
  readonly atUs: number;
  readonly action: Action;
}

/** One thing that changes a session: what was done, and what was done with the futures that came of it. */
export type SessionStep =
  /**
   * A person acts at `atUs` on the current branch. `playedToUs` is the latest instant that was ever shown: acting before it opens a new
   * branch, acting at or behind it only drops the unseen future.
   */
  | { readonly kind: 'act'; readonly atUs: number; readonly playedToUs: number; readonly action: Action }
  /**
   * A fresh future from `atUs` on, in which nothing was done yet, as a branch of its own. What was there stays; undo goes back to it as long
   * as nothing was done in the new one.
   */
  | { readonly kind: 'begin'; readonly atUs: number; readonly name?: string }
  /** The same cluster from `atUs` on as a branch of its own, with what was done until then. The branch that is left stays as it is. */
  | { readonly kind: 'fork'; readonly atUs: number; readonly name?: string }
  /** Takes the last action of the branch back, or does it again. */
  | { readonly kind: 'undo' | 'redo' }
  /** The other branch is computed at least up to `untilUs`, so that the playhead can stay where it is. */
  | { readonly kind: 'switch-branch'; readonly branch: string; readonly untilUs: number }
  | { readonly kind: 'delete-branch'; readonly branch: string }
  /** `guest` identifies the shared moment that the branch was opened from. Only the page reads it. */
  | {
      readonly kind: 'rename-branch';
      readonly branch: string;
      readonly name: string;
      readonly guest?: string;
    };

export type ActionStep = Extract<SessionStep, { kind: 'act' }>;

/**
 * A whole session: enough to run it again anywhere, to the last microsecond. Version 1 knew one branch, as the list of what was done on it;
 * version 2 is everything in the order in which it was done: it gives all branches back, and what can be undone on them.
 */
export type SessionRecord =
  | {
      readonly version: 1;
      readonly seed: number;
      readonly preset: string;
      /** Who wrote it (release.ts); records of the first releases do not say. */
      readonly release?: string;
      readonly journal: readonly JournalEntry[];
    }
  | {
      readonly version: 2;
      readonly seed: number;
      readonly preset: string;
      readonly release?: string;
      readonly steps: readonly SessionStep[];
    };

/** The steps of a record of any version. */
export function stepsOf(record: SessionRecord): readonly SessionStep[] {
  if (record.version === 2) return record.steps;
  return record.journal.map(({ atUs, action }) => ({ kind: 'act', atUs, playedToUs: atUs, action }));
}
