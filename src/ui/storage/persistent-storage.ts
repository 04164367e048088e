/** Whether the browser has promised to keep this site's storage. Without that promise, it may delete it. */
import { createStore } from 'zustand/vanilla';

/** Firefox asks the user, so the page waits until there is some work to lose. */
export const PERSIST_FROM_ACTIONS = 5;
/** The user may never answer. */
const ANSWER_TIMEOUT_IN_MS = 2_000;

interface Persistence {
  /** False until it is known to be granted. */
  readonly isGranted: boolean;
  /** This page has asked, and got a refusal or no answer. */
  readonly isRefused: boolean;
}

export const persistence = createStore<Persistence>(() => ({ isGranted: false, isRefused: false }));

/** The API exists only in secure contexts, and not in sandboxed frames. */
async function ask(question: 'persisted' | 'persist'): Promise<boolean> {
  try {
    const isGranted = await navigator.storage[question]();
    if (isGranted) persistence.setState({ isGranted, isRefused: false });
    return isGranted;
  } catch {
    return false;
  }
}

/** Reads what the browser has decided earlier. It never prompts the user. */
export const checkPersistentStorage = (): Promise<boolean> => ask('persisted');

/** Once refused, the page does not ask again. */
export async function requestPersistentStorage(): Promise<void> {
  if (persistence.getState().isRefused || (await checkPersistentStorage())) return;
  const refuse = () => persistence.setState(({ isGranted }) => ({ isRefused: !isGranted }));
  const timer = setTimeout(refuse, ANSWER_TIMEOUT_IN_MS);
  await ask('persist');
  clearTimeout(timer);
  refuse();
}
