import { labsStore } from '../state/store.ts';

const POLL_EVERY_IN_MS = 2_000;

function isOpening(): boolean {
  const { page, session } = labsStore.getState();
  return page === 'run' && (session === null || session.state.engine === 'starting');
}

/** Resolves once no lab is being opened, and its first frames have had time to render. */
export function whenLabSettles(): Promise<void> {
  return new Promise((resolve) => {
    const poll = (): void => void setTimeout(isOpening() ? poll : resolve, POLL_EVERY_IN_MS);
    poll();
  });
}
