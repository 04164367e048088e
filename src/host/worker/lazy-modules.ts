/** Loads the engine's lazy modules ahead of their use (docs/develop/lazy-loading.md). */
import { lazyModulesOf, type Loader, type LoadStage } from '../../engine/world/lazy-modules.ts';

/** The inspector's queries, the lab grader and the dials' experiments. Only the host uses them, and no world needs them to start. */
const HOST_MODULES: readonly Loader[] = [
  () => import('../../engine/inspect/event-detail.ts'),
  () => import('../../engine/inspect/fault-impact/fault-impact.ts'),
  () => import('../grader/grader.ts'),
  () => import('../experiment/experiment.ts'),
];

const loaded = new Set<Loader>();

/** Loads the code that a preset needs by this stage. Returns undefined if there is nothing to wait for. */
export function loadLazyModules(preset: string, stage: LoadStage): Promise<void> | undefined {
  const needed = [...lazyModulesOf(preset, stage), ...(stage === 'soon' ? HOST_MODULES : [])];
  const missing = needed.filter((load) => !loaded.has(load));
  if (missing.length === 0) return undefined;
  return Promise.all(missing.map((load) => load())).then(() => {
    for (const load of missing) loaded.add(load);
  });
}
