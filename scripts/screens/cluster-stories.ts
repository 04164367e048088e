/** Commands and faults whose chapters are stepped through, each in one of the cluster's hard cases. */
import type { Page } from '@playwright/test';
import type { Action } from '../../src/protocol/action.ts';
import { performAndAdvance, playLatest } from '../browser/moments.ts';
import { CLUSTER_STATES } from './cluster-states.ts';

export interface ClusterStory {
  readonly state: string;
  readonly action: Action;
  readonly spanInUs: number;
}

const command = (state: string, line: string): ClusterStory => ({
  state,
  action: { kind: 'kubectl', session: 't1', line },
  spanInUs: 20_000_000,
});

const RUN = 'kubectl run web --image=nginx:1.28';

export const CLUSTER_STORIES: Readonly<Record<string, ClusterStory>> = {
  'cluster-deployment': command('cluster-creating', 'kubectl create deployment web --image=nginx:1.28'),
  'cluster-everyday': command('cluster-everyday', 'kubectl run web --image=nginx:nope'),
  'cluster-scale-down': command('cluster-everyday', 'kubectl scale deployment frontend --replicas=3'),
  'cluster-dead-node': {
    state: 'cluster-creating',
    action: { kind: 'fault', fault: { kind: 'power-off', machine: 'node-1' } },
    spanInUs: 400_000_000,
  },
  'cluster-ha-faults': command('cluster-ha-faults', RUN),
  'cluster-kubeadm': command('cluster-kubeadm', RUN),
  'cluster-100-nodes': command('cluster-100-nodes', RUN),
};

/** Returns the indexes of the action's story steps. */
export async function openClusterStory(
  page: Page,
  { state, action, spanInUs }: ClusterStory,
): Promise<readonly number[]> {
  await CLUSTER_STATES[state]?.(page);
  await page.evaluate(() => window.__orrery.waitForFrontier(window.__orrery.playhead.us + 10_000_000));
  await page.evaluate(() => window.__orrery.playhead.seek(window.__orrery.playhead.us + 10_000_000));
  await performAndAdvance(page, action, spanInUs);
  await playLatest(page);
  return page.evaluate(() => {
    const session = window.__orrery;
    session.set({ banners: [] });
    return [...(session.state.replay?.story.steps.keys() ?? [])];
  });
}
