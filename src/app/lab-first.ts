/** A link to a lab gets the first worker. The hidden cluster of Learn and the Playground starts later. */
import { isInLabs } from '../ui/session/place.ts';
import type { Session } from '../ui/session/session.ts';

let release: () => void;

export const mainEngineTurn = new Promise<void>((resolve) => {
  release = resolve;
});

export function releaseAfterLab(session: Session): void {
  const look = () => {
    const { state } = session;
    if (isInLabs(state) && state.placeStatus.kind === 'loading') return;
    stop();
    if (!isInLabs(state)) return release();
    session.store.subscribe((now) => isInLabs(now) || release());
    void import('./labs/labs-page.tsx').then(({ whenLabSettles }) => whenLabSettles()).then(release, release);
  };
  const stop = session.store.subscribe(look);
  look();
}
