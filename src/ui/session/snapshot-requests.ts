/** Asks the engine now and then to store a snapshot. The engine decides whether one is worthwhile. */
import type { SnapshotKey } from '../../protocol/command.ts';
import { RELEASE } from '../../protocol/release.ts';
import type { Core } from './session-core.ts';

interface Deps extends Core<'options' | 'engine' | 'playhead' | 'saver'> {
  readonly isReady: () => boolean;
}

const PLAYING_EVERY_MS = 20_000;
/** Encoding holds up the engine, so it waits until the user has stopped seeking. */
const PAUSED_AFTER_MS = 3_000;

export function snapshotKeyOf({ options, saver }: Core<'options' | 'saver'>): SnapshotKey | undefined {
  return options.usesSnapshots === true ? { session: saver.sessionName, release: RELEASE } : undefined;
}

export class SnapshotRequests {
  readonly #deps: Deps;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** Call it whenever the playhead changes. */
  requestSoon(): void {
    const { options, playhead } = this.#deps;
    if (options.usesSnapshots !== true || (playhead.playing && this.#timer !== undefined)) return;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(
      () => void this.requestNow(),
      playhead.playing ? PLAYING_EVERY_MS : PAUSED_AFTER_MS,
    );
  }

  /** Resolves when the engine has written or declined the snapshot, or has been replaced. */
  async requestNow(): Promise<void> {
    const { engine, playhead, saver, isReady } = this.#deps;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    // Only the tab that saves the session may replace its snapshot.
    const key = saver.isHere && isReady() ? snapshotKeyOf(this.#deps) : undefined;
    if (key === undefined) return;
    await new Promise<void>((resolve) => {
      engine.request({ kind: 'save-snapshot', key, atUs: Math.floor(playhead.us) }, ({ kind }) => {
        const isOver = kind === 'snapshot-saved' || kind === 'started';
        if (isOver) resolve();
        return isOver;
      });
    });
  }
}
