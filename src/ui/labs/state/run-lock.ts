/** Tells a tab that a run is open in another one. Without Web Locks, every tab gets the lock. */
const PREFIX = 'kube-orrery.lab-run.';
/** A page that is being reloaded or closed may hold the lock for a moment. */
const SECOND_TRY_IN_MS = 500;

type Release = () => void;

function request(key: string, options: LockOptions, onStolen: () => void): Promise<Release | null> {
  return new Promise((resolve) => {
    let isHeld = false;
    const hold = async (lock: Lock | null) => {
      isHeld = lock !== null;
      if (isHeld) await new Promise<void>((release) => resolve(release));
      else resolve(null);
    };
    // The API is missing on plain HTTP, and refuses in a sandboxed frame.
    const ask = async () => navigator.locks.request(PREFIX + key, options, hold);
    ask().catch(() => (isHeld ? onStolen() : resolve(() => undefined)));
  });
}

/** Null if another tab has the lock. */
export async function lockRun(key: string, steal: boolean, onStolen: () => void): Promise<Release | null> {
  if (steal) return request(key, { steal }, onStolen);
  const release = await request(key, { ifAvailable: true }, onStolen);
  if (release !== null) return release;
  await new Promise((resolve) => setTimeout(resolve, SECOND_TRY_IN_MS));
  return request(key, { ifAvailable: true }, onStolen);
}
