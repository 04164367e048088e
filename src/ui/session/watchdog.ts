import type { Update } from '../../protocol/update.ts';
import type { EnginePort } from './engine-port.ts';

export interface WatchdogOptions {
  readonly nowInMs: () => number;
  /** Calls back again and again, about four times a second; returns the way to stop it. */
  readonly every: (look: () => void) => () => void;
  readonly onBusy: (busy: boolean) => void;
  /** The engine has not said a word since it was started, or at last it has. */
  readonly onSlowStart: (isSlow: boolean) => void;
  readonly onHang: (hasAnswered: boolean) => void;
}

const BUSY_AFTER_MS = 2_000;
const HANG_AFTER_MS = 10_000;
const SLOW_START_AFTER_MS = 8_000;
/** A start is silent while the engine's code loads, which takes long on a slow network. */
const START_HANG_AFTER_MS = 120_000;
/** A replay reports its progress, but a step may still have to load a small module. */
const REPLAY_HANG_AFTER_MS = 30_000;
/** A look that comes later than this tells of a busy machine or a page that stood still, and not of the engine. */
const LOOK_MAX_IN_MS = 500;

/** Whether the command that sent this update is still running. */
const isInterim = (update: Update): boolean =>
  update.kind === 'step-begun' || (update.kind === 'progress' && update.progress !== null);

/**
 * A port that notices when the engine goes silent: 2 s after a command nobody answered it is busy, after 10 s it counts as hung. Time
 * in which the page itself did not run (a sleeping laptop, a breakpoint, a processor with too much to do) is not held against the engine.
 */
export function watchPort(port: EnginePort, options: WatchdogOptions): EnginePort {
  let waitedInMs = -1;
  let lastLookMs = options.nowInMs();
  /** From a start until the first trace of its world: `started` comes before the replay. */
  let starting = false;
  let hasStarted = false;
  let startLimitInMs = START_HANG_AFTER_MS;
  let busy = false;
  let hasAnswered = false;
  let isSlow = false;
  /** The latest `run` without a response, or 0. An update for an earlier command must not end the wait for it. */
  let openRunId = 0;
  const setBusy = (now: boolean) => {
    if (now === busy) return;
    busy = now;
    options.onBusy(now);
  };
  const setSlow = (now: boolean) => {
    if (now === isSlow) return;
    isSlow = now;
    options.onSlowStart(now);
  };
  options.every(() => {
    const now = options.nowInMs();
    const sinceInMs = Math.min(LOOK_MAX_IN_MS, now - lastLookMs);
    lastLookMs = now;
    if (waitedInMs < 0 || port.isHeld?.()) return;
    waitedInMs += sinceInMs;
    if (waitedInMs > (starting ? startLimitInMs : HANG_AFTER_MS)) {
      waitedInMs = -1;
      setBusy(false);
      setSlow(false);
      options.onHang(hasAnswered);
      return;
    }
    if (waitedInMs > BUSY_AFTER_MS) setBusy(true);
    if (waitedInMs > SLOW_START_AFTER_MS && !hasAnswered) setSlow(true);
  });
  return {
    respawn: () => {
      waitedInMs = -1;
      starting = false;
      openRunId = 0;
      port.respawn();
    },
    post: (command) => {
      // Its response waits for storage, which may stall.
      if (waitedInMs < 0 && command.kind !== 'save-snapshot') waitedInMs = 0;
      if (command.kind === 'run') openRunId = command.id;
      if (command.kind === 'start') {
        starting = true;
        hasStarted = false;
        startLimitInMs = START_HANG_AFTER_MS;
      }
      port.post(command);
    },
    onUpdate: (listen) =>
      port.onUpdate((update: Update) => {
        if (update.kind === 'downloading') {
          if (hasAnswered) waitedInMs = Math.min(waitedInMs, BUSY_AFTER_MS);
          return;
        }
        if (update.kind === 'started') hasStarted = true;
        if (update.kind === 'step-begun' && hasStarted) startLimitInMs = REPLAY_HANG_AFTER_MS;
        if (update.kind === 'broken' || (hasStarted && update.kind === 'trace')) starting = false;
        if (update.kind === 'broken' || ('id' in update && update.id >= openRunId)) openRunId = 0;
        waitedInMs = starting || openRunId > 0 || isInterim(update) ? 0 : -1;
        hasAnswered ||= update.kind !== 'broken';
        setBusy(false);
        setSlow(false);
        listen(update);
      }),
  };
}
