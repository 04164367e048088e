import type { BranchPositions } from '../playback/branch-positions.ts';
import type { TrafficDetailLoader } from '../playback/detail-loader.ts';
import type { Playhead } from '../playback/playhead.ts';
import type { SessionSaver } from '../storage/session-saver.ts';
import type { Clusters } from '../trace/clusters/clusters.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import type { EngineConnection } from './engine-connection.ts';
import type { SessionOptions } from './session-options.ts';
import type { SessionStore } from './state.ts';

interface SessionCore {
  readonly options: SessionOptions;
  readonly store: SessionStore;
  readonly engine: EngineConnection;
  readonly trace: TraceWindow;
  /** The trace of the branch that is compared with the current one. */
  readonly beside: TraceWindow;
  readonly clusters: Clusters;
  readonly playhead: Playhead;
  readonly player: { readonly nowUs: number; beforeAction(): void; reset(): void };
  readonly positions: BranchPositions;
  /** Null in a view that borrows its playhead. */
  readonly detailLoader: TrafficDetailLoader | null;
  readonly saver: SessionSaver;
}

/** The lower-level objects of a session that one of its collaborators uses. */
export type Core<Key extends keyof SessionCore> = Pick<SessionCore, Key>;
