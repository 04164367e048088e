import { runFingerprint } from '../storage/link/run-fingerprint.ts';
import type { RunProvenance } from '../storage/provenance.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { showBanner } from './banners.ts';
import type { SessionStore } from './state.ts';

/** Shows a banner if the run before `us` differs from the one that was saved or shared. */
export function compareRun(store: SessionStore, trace: TraceWindow, us: number, made: RunProvenance): void {
  if (runFingerprint(trace, us) === made.run) return;
  const text = { code: 'share.differs', params: { release: made.release } };
  showBanner(store, { id: 'moment', tone: 'note', text });
}
