/** What the build has computed for the built-in entrances (docs/develop/prepared-runs.md). */
import type { ActionStep, SessionRecord } from '../../protocol/action.ts';
import type { PreparedFiles } from '../../protocol/command.ts';

export type WorldName = Pick<SessionRecord, 'preset' | 'seed'>;

/** The actions that lead from a booted cluster to a step of an entrance. */
export interface PreparedRun extends WorldName {
  readonly name: string;
  /** From 1. */
  readonly step: number;
  readonly steps: readonly ActionStep[];
  /** Where the playhead waits. */
  readonly atUs: number;
}

/** The entrances that are no lessons. A lesson's entrance is named by its ID. */
export const ENTRANCES = {
  firstPage: '_first-page',
  /** The first page's apps in the Playground. Step 2 adds `web`. */
  sampleApps: '_sample-apps',
  /** Step 2 is the tour. */
  map: '_map',
  federation: '_federation',
} as const;

export interface PreparedBuild {
  /** Undefined if the build has not booted this cluster. */
  readonly filesOf: (world: WorldName, run?: string) => PreparedFiles | undefined;
  /** The entrance's last run up to this step. Undefined if its file is missing. */
  readonly runOf: (entrance: string, step?: number) => Promise<PreparedRun | undefined>;
}

export const runNameOf = (entrance: string, step = 1): string => `${entrance}.${step}`;

/** What comes next is fetched once the first motion on screen has had the processor to itself. */
export const PREFETCH_AFTER_MS = 2_000;
