import type { Banner } from './state.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import type { RunProvenance } from '../storage/provenance.ts';
import { runFingerprint } from '../storage/link/run-fingerprint.ts';

/** A session, as far as it can say something. */
interface Speaker {
  say(banner: Banner): void;
}

/** Says so when the run came out otherwise than where it was left; `made` says what came of it there before `us`. */
export function compareRun(session: Speaker, trace: TraceWindow, us: number, made: RunProvenance): void {
  if (runFingerprint(trace, us) === made.run) return;
  const text = { code: 'share.differs', params: { release: made.release } };
  session.say({ id: 'moment', tone: 'note', text });
}
