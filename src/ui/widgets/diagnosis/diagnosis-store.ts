import { type Diagnosis, diagnosisAt, loadDiagnosis } from '../../narration/diagnosis-at.ts';
import type { Session } from '../../session/session.ts';

interface DiagnosisStore {
  readonly subscribe: (listen: () => void) => () => void;
  readonly current: () => Diagnosis | undefined;
}

const MIN_INTERVAL_IN_MS = 250;
/** In a large cluster the interval grows, so that the diagnosis takes at most this share of the time. */
const MAX_TIME_SHARE = 0.02;

/** Follows the playhead while a component listens, outside of rendering and throttled. */
function createStore(session: Session): DiagnosisStore {
  const listeners = new Set<() => void>();
  let diagnosis: Diagnosis | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let earliestInMs = 0;
  let unsubscribe: (() => void) | undefined;

  const update = () => {
    timer = undefined;
    if (listeners.size === 0) return;
    const startInMs = performance.now();
    const fresh = diagnosisAt(session.trace, session.playhead.us, session.store.getState().epochSeconds);
    if (fresh === diagnosis) return;
    earliestInMs = startInMs + Math.max(MIN_INTERVAL_IN_MS, (performance.now() - startInMs) / MAX_TIME_SHARE);
    diagnosis = fresh;
    for (const listen of listeners) listen();
  };
  const schedule = () => {
    // A paused page has time to spare, and would show an outdated diagnosis for seconds.
    const maxInMs = session.playhead.playing ? Number.POSITIVE_INFINITY : MIN_INTERVAL_IN_MS;
    timer ??= setTimeout(update, Math.min(maxInMs, Math.max(0, earliestInMs - performance.now())));
  };

  return {
    current: () => diagnosis,
    subscribe: (listen) => {
      listeners.add(listen);
      if (listeners.size === 1) {
        unsubscribe = session.playhead.subscribe(schedule);
        // If the chunk cannot be fetched, the next first listener tries again.
        loadDiagnosis().then(schedule, () => undefined);
      }
      return () => {
        listeners.delete(listen);
        if (listeners.size > 0) return;
        unsubscribe?.();
        diagnosis = undefined;
      };
    },
  };
}

const stores = new WeakMap<Session, DiagnosisStore>();

export function diagnosisStoreOf(session: Session): DiagnosisStore {
  const store = stores.get(session) ?? createStore(session);
  stores.set(session, store);
  return store;
}
