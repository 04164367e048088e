/** A link to a lab gets the first worker. The hidden cluster of Learn and the Playground starts later. */
import type { Session } from '../ui/session/session.ts';

let release: () => void;

export const mainEngineTurn = new Promise<void>((resolve) => {
  release = resolve;
});

/** Call it once the session has the mode that the URL names. */
export function releaseAfterLab(session: Session): void {
  if (!session.state.isInLabs) return release();
  const stop = session.store.subscribe(({ isInLabs }) => isInLabs || release());
  void mainEngineTurn.then(stop);
  void import('./labs/labs-page.tsx').then(({ whenLabSettles }) => whenLabSettles()).then(release, release);
}
