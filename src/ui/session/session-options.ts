import type { FrameSource } from '../playback/frames.ts';
import type { Journal } from '../storage/journal.ts';
import type { Playhead } from '../playback/playhead.ts';
import type { EnginePort } from './engine-port.ts';
import type { PreparedBuild } from './prepared.ts';
import type { SessionState } from './state.ts';
import type { TraceWindow } from '../trace/trace-window.ts';

/** What a session is made of. */
export interface SessionOptions<Page = unknown> {
  readonly port: EnginePort;
  readonly frames: FrameSource;
  readonly journal: Journal;
  /** Whether the engine stores checkpoints of long runs, so that a reload does not replay them. */
  readonly usesSnapshots?: boolean;
  /** Without it, every cluster boots and every setup is simulated. */
  readonly prepared?: PreparedBuild | undefined;
  /** Where unsaved text in the editors is stored. Without it, that text lasts as long as the session. */
  readonly draftScope?: string | undefined;
  /** For a second session on the page, such as a lab's: the one whose place its links change. */
  readonly page?: Page;
  readonly seed: number;
  readonly preset: string;
  readonly settings?: Partial<SessionState>;
  /** For a second look at the same instant (`read-only-view.ts`): what it shows, and the playhead that it shares. */
  readonly trace?: TraceWindow;
  readonly playhead?: Playhead;
}
