/**
 * The page's own engine starts when a place first needs it. The first page and a lab have their own, which go
 * first. A `#run=` link and a prepared entrance never need the default cluster.
 */
import { isInLabs } from '../ui/session/place.ts';
import type { Session } from '../ui/session/session.ts';
import type { SessionState } from '../ui/session/state.ts';
import { whenFirstPageSettles } from './first-page/follow-first-page.ts';

export let startMainEngine: () => void;

export const mainEngineTurn = new Promise<void>((resolve) => {
  startMainEngine = resolve;
});

function needsEngine(state: SessionState): boolean {
  const { place, placeStatus } = state;
  if (isInLabs(state) || place.kind === 'first-page' || place.kind === 'run') return false;
  return placeStatus.kind !== 'loading' || placeStatus.stage !== 'download';
}

const whenLabSettles = async (): Promise<void> => (await import('./labs/labs-page.tsx')).whenLabSettles();

export function startEngineInTurn(session: Session): void {
  let isWaiting = false;
  const look = () => {
    const { state } = session;
    if (needsEngine(state)) return startMainEngine();
    if (isWaiting || state.placeStatus.kind === 'loading' || state.place.kind === 'run') return;
    isWaiting = true;
    (isInLabs(state) ? whenLabSettles() : whenFirstPageSettles()).then(startMainEngine, startMainEngine);
  };
  void mainEngineTurn.then(session.store.subscribe(look));
  look();
}
