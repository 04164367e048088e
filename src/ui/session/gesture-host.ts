import type { ReplayOptions } from './replay.ts';
import type { Session } from './session.ts';
import type { Replay } from './state.ts';

/** What a gesture needs from packages that the session may not import. The page supplies it. */
interface GestureHost {
  readonly loadReplay: () => Promise<
    (session: Session, prompt: Replay['prompt'], options: ReplayOptions) => Promise<void>
  >;
}

export const gestureHosts = new WeakMap<Session, GestureHost>();
