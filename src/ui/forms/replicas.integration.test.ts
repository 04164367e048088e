import { expect, test } from 'vitest';
import { frameProblems, textsOf } from '../diagram/testing/frame-problems.ts';
import { translatorFor } from '../kit/i18n.ts';
import { showForm } from '../narration/direction.ts';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { stillFrameOf } from '../pictures/cluster/still-frame.ts';
import { AREAS } from '../scene/testing/story-problems.ts';
import { SECOND_IN_US } from '../trace/hop-search.ts';

const RECREATE = { spec: { strategy: { type: 'Recreate', rollingUpdate: null } } };
const POLICY = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'ports' },
  spec: { podSelector: {}, ingress: [80, 81, 82, 83].map((port) => ({ ports: [{ port }] })) },
};

function openShop(replicas: number) {
  const { trace, roster, act, runTo } = openStoryHarness(42, 'standard+single-cp');
  const run = (line: string, seconds: number) => {
    act({ kind: 'kubectl', session: 't1', line });
    runTo(trace.frontierUs + seconds * SECOND_IN_US);
  };
  run(`kubectl create deployment shop --image=nginx:1.27 --replicas=${replicas}`, 12);
  /** The wide frame. All sizes must be legible. */
  const draw = (name: string, key: string, us = trace.frontierUs) => {
    const frameIn = (area: (typeof AREAS)[keyof typeof AREAS]) =>
      stillFrameOf({ trace, roster, us }, showForm(name, key), area, translatorFor('en'));
    for (const area of Object.values(AREAS)) expect(frameProblems(frameIn(area), area)).toEqual([]);
    return frameIn(AREAS.wide);
  };
  return { trace, run, draw };
}

test.each([1, 3, 12])('Recreate stops all %i Pods, and the rollout form shows the outage', (replicas) => {
  const { trace, run, draw } = openShop(replicas);
  const key = 'deployments.apps/default/shop';
  run(`kubectl patch deployment shop -p '${JSON.stringify(RECREATE)}'`, 1);
  const known = new Set(trace.objectWrites.map((write) => write.key));
  run('kubectl set image deployment/shop nginx=nginx:1.28', 20);
  const created = trace.objectWrites.find((write) => write.key.startsWith('pods/') && !known.has(write.key));
  const during = draw('rollout', key, created?.atUs);
  expect(textsOf(during)).toContain('No Pod is ready');
  const after = draw('rollout', key);
  expect(textsOf(after).join()).toMatch(/No Pod was ready for \d+\.\d s/);
  expect(after.items.filter(({ id }) => /^limits:now:\d+$/.test(id))).toHaveLength(replicas);
});

test.each([1, 3, 12])(
  'a policy has all %i replicas behind its doors, and says what it leaves out',
  (replicas) => {
    const { trace, run, draw } = openShop(replicas);
    run(`kubectl run db --image=redis:7; echo '${JSON.stringify(POLICY)}' | kubectl apply -f -`, 3);
    const frame = draw('policy', trace.objectsAt(trace.frontierUs, 'pods/default/shop-')[0]?.key ?? '');
    const walled = frame.items.filter(({ parent, target }) => parent === 'wall' && target?.kind === 'pod');
    const folded = /\+(\d+) more,/.exec(textsOf(frame).join())?.[1] ?? 0;
    expect(walled.length + Number(folded)).toBe(replicas);
    expect(textsOf(frame)).toEqual(
      expect.arrayContaining(['+2 ingress rules', 'The same rules apply to 1 more Pod']),
    );
  },
);
