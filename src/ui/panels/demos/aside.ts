import { BOOT_UNTIL_US } from '../../../protocol/first-world.ts';
import { useSyncExternalStore } from 'react';
import { openCounterWorld } from '../../../lessons/counter-worlds.ts';
import type { Session } from '../../session/session.ts';
import { beginScene } from './begin-scene.ts';
import { goOnWithDemo, whenShown } from './open-demo.ts';
import { remember } from './progress.ts';

/** A counter-world that runs beside a demo, on a branch of its own. */
export interface Aside {
  /** Id of the demo that waits meanwhile. */
  readonly demo: string;
  readonly misconception: string;
  readonly branch: string;
}

const KEY = 'kube-orrery.aside';
let known: Aside | null | undefined;
const listeners = new Set<() => void>();

/** Whatever stands in the storage: an aside, or none. */
function saved(): Aside | null {
  try {
    const value: unknown = JSON.parse(localStorage.getItem(KEY) ?? 'null');
    if (typeof value !== 'object' || value === null) return null;
    const { demo, misconception, branch } = value as Readonly<Record<string, unknown>>;
    return typeof demo === 'string' && typeof misconception === 'string' && typeof branch === 'string'
      ? { demo, misconception, branch }
      : null;
  } catch {
    return null;
  }
}

const asideNow = (): Aside | null => {
  if (known === undefined) known = saved();
  return known;
};

function setAside(aside: Aside | null): void {
  known = aside;
  try {
    if (aside === null) localStorage.removeItem(KEY);
    else localStorage.setItem(KEY, JSON.stringify(aside));
  } catch {
    // Storage is blocked: it holds for this page.
  }
  for (const listen of listeners) listen();
}

function subscribe(listen: () => void): () => void {
  listeners.add(listen);
  return () => listeners.delete(listen);
}

/** The counter-world that was opened last; it is told as long as its branch is shown. */
export const useAside = (): Aside | null => useSyncExternalStore(subscribe, asideNow, asideNow);

/** Begins the run that answers a misconception, in a fresh cluster of the same world; the demo waits where it is. */
export async function openAside(session: Session, demo: string, misconception: string): Promise<void> {
  const scene = await openCounterWorld(misconception);
  if (scene === undefined) return;
  const before = session.trace.branch;
  remember(demo, { isLeft: true });
  await session.begin(scene.texts[session.state.locale].line);
  await whenShown(session, (branch) => branch !== before);
  session.playhead.seek(BOOT_UNTIL_US);
  // The plate says where the reader is, and leads back.
  session.unsay('branch');
  setAside({ demo, misconception, branch: session.trace.branch });
  session.set({ lesson: null, depth: 1, hasActed: true });
  if (!(await beginScene(session, scene)) && !session.state.reducedMotion) session.playhead.play();
}

/** Back to the demo, at the step where it was left; the side branch has served. */
export async function closeAside(session: Session, { demo, branch }: Aside): Promise<void> {
  session.playhead.pause();
  await goOnWithDemo(session, demo);
  setAside(null);
  session.deleteBranch(branch);
  session.unsay('branch');
}
