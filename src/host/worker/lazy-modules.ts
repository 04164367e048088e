/** Loads the engine's lazy modules ahead of their use (docs/develop/lazy-loading.md). */
import { lazyModulesOf, type Loader, type LoadStage } from '../../engine/world/lazy-modules.ts';

/** Only the host uses these, and no world needs them to start. */
const HOST_MODULES: Readonly<Record<'soon' | 'if used', readonly Loader[]>> = {
  soon: [
    () => import('../../engine/inspect/event-detail.ts'),
    () => import('../../engine/inspect/fault-impact/fault-impact.ts'),
    () => import('../grader/grader.ts'),
    () => import('../experiment/experiment.ts'),
    () => import('../preview/preview.ts'),
  ],
  'if used': [
    () => import('../fault-test/fault-test.ts'),
    () => import('../fix-trial/fix-trial.ts'),
    () => import('../survey/survey.ts'),
  ],
};

const loaded = new Set<Loader>();

/** Loads the code that a preset needs by this stage. Returns undefined if there is nothing to wait for. */
export function loadLazyModules(preset: string, stage: LoadStage): Promise<void> | undefined {
  const needed = [...lazyModulesOf(preset, stage), ...(stage === 'soon' ? HOST_MODULES.soon : [])];
  const missing = needed.filter((load) => !loaded.has(load));
  if (missing.length === 0) return undefined;
  return Promise.all(missing.map((load) => load())).then(() => {
    for (const load of missing) loaded.add(load);
  });
}
