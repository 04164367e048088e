/** Commands and faults to step through in the whole cluster, each in one of its hard cases. */
import type { Page } from '@playwright/test';
import type { Action } from '../../src/protocol/action.ts';
import type { Depth } from '../../src/ui/narration/depth.ts';
import { performAndAdvance } from '../browser/moments.ts';
import { CLUSTER_STATES } from './cluster-states.ts';

export interface ClusterStory {
  readonly state: string;
  readonly action: Action;
  readonly depth: Depth;
  readonly spanInUs: number;
}

const command = (state: string, line: string, depth: Depth = 1): ClusterStory => ({
  state,
  action: { kind: 'kubectl', session: 't1', line },
  depth,
  spanInUs: 20_000_000,
});

const RUN = 'kubectl run web --image=nginx:1.28';

export const CLUSTER_STORIES: Readonly<Record<string, ClusterStory>> = {
  'cluster-deployment': command('cluster-creating', 'kubectl create deployment web --image=nginx:1.28', 2),
  'cluster-everyday': command('cluster-everyday', 'kubectl run web --image=nginx:nope'),
  'cluster-scale-down': command('cluster-everyday', 'kubectl scale deployment frontend --replicas=3'),
  'cluster-dead-node': {
    state: 'cluster-creating',
    action: { kind: 'fault', fault: { kind: 'power-off', machine: 'node-1' } },
    depth: 1,
    spanInUs: 400_000_000,
  },
  'cluster-ha-faults': command('cluster-ha-faults', RUN),
  'cluster-kubeadm': command('cluster-kubeadm', RUN),
  'cluster-100-nodes': command('cluster-100-nodes', RUN),
};

/** Returns the indexes of the action's story steps. */
export async function openClusterStory(
  page: Page,
  { state, action, depth, spanInUs }: ClusterStory,
): Promise<readonly number[]> {
  await CLUSTER_STATES[state]?.(page);
  await page.evaluate(() => window.__orrery.waitForFrontier(window.__orrery.playhead.us + 10_000_000));
  const fromUs = await page.evaluate(() => {
    const { playhead } = window.__orrery;
    playhead.seek(playhead.us + 10_000_000);
    return playhead.us;
  });
  await performAndAdvance(page, action, spanInUs);
  return page.evaluate(
    ([atUs, level]) => {
      const session = window.__orrery;
      session.playhead.setPace({ mode: 'human', speed: 1, isStepping: true });
      session.set({ depth: level, banners: [] });
      return session.storySteps.flatMap((step, index) =>
        step.kind === 'narrated' && (session.trace.eventById(step.root)?.atUs ?? 0) >= atUs ? [index] : [],
      );
    },
    [fromUs, depth] as const,
  );
}
