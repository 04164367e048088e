/** The three paces that the user chooses from, and the finer settings that they are derived from. */

/** Real time, slow motion, or paused with one step per press. */
export type Pace = 'live' | 'slow' | 'step';

/** `human` gives every message the same time on screen; `ratio` runs at a multiple of real time. */
export type PaceMode = 'human' | 'ratio';

export interface PaceSettings {
  readonly mode: PaceMode;
  readonly speed: number;
  readonly isStepping: boolean;
}

export function paceOf({ mode, speed, isStepping }: PaceSettings): Pace {
  if (isStepping) return 'step';
  return mode === 'ratio' && speed >= 1 ? 'live' : 'slow';
}

/** The settings for a pace. Slow motion and Step keep the current ones, unless those are Live's. */
export function settingsFor(pace: Pace, { mode, speed }: PaceSettings): PaceSettings {
  if (pace === 'live') return { mode: 'ratio', speed: 1, isStepping: false };
  const isStepping = pace === 'step';
  const wasLive = paceOf({ mode, speed, isStepping: false }) === 'live';
  return wasLive ? { mode: 'human', speed: 1, isStepping } : { mode, speed, isStepping };
}
