/** On phones, what a step is about is on the canvas when its motion ends, and large enough to read. */
import { expect, test } from 'vitest';
import type { MotionKind } from './story/motion.ts';
import { SCENE_EXAMPLES, type SceneExample } from './testing/examples.ts';
import { CANVASES, legibleTextsOf, playScene } from './testing/scene-harness.ts';

const SUBJECTS: Readonly<Record<string, Partial<Record<MotionKind, readonly string[]>>>> = {
  'first-pod': {
    submit: ['web', 'its CPU request', 'node-1', 'node-2'],
    request: ['kubectl', '$ kubectl apply', 'kube-apiserver'],
    admission: ['Authentication', 'identity verified', 'within policy', 'web'],
    store: ['etcd', 'nodeName', 'Pending'],
    enqueue: ['kube-scheduler', 'watch'],
    filter: ['node-1', 'Insufficient cpu', 'CPUs: 1.5 needed, 1 free', 'Fits'],
    score: ['node-2', 'node-3', '93', '131', 'Free capacity'],
    choose: ['node-3', '131', 'BalancedAllocation'],
    bind: ['nodeName', 'node-3'],
    deliver: ['kubelet', 'watches nodeName=node-3', 'web'],
    sandbox: ['sandbox', 'pause', 'RunPodSandbox', 'containerd'],
    pull: ['PullImage', 'nginx:1.27', 'registry'],
    start: ['StartContainer', 'web'],
    status: ['Running', 'status'],
    summary: ['kube-apiserver', 'store', 'bind', 'filter, score'],
    whatIf: ['node-3', 'Insufficient cpu'],
  },
  preemption: { preempt: ['node-2', 'batch', '1 Pod preempted'] },
  'delete-pending': { unschedulable: ['Pending', 'Insufficient cpu'], remove: ['removed', 'DELETE'] },
  funnel: { filter: ['8 × Insufficient cpu', '14 pass the filters'], choose: ['node-1', '131'] },
  replacement: { reconcile: ['ReplicaSet', 'desired 3', 'missing 1'] },
  liveness: { probe: ['livenessProbe', 'failed 3 of 3'], stop: ['StopContainer'] },
  'paused-kubelet': { fault: ['kubelet', 'Paused'] },
};

test.each(Object.entries(SUBJECTS))('the subject of each step is legible: %s', (name, subjects) => {
  const { motions, frameAt } = playScene(SCENE_EXAMPLES[name] as SceneExample);
  for (const [kind, expected] of Object.entries(subjects)) {
    const us = motions.find((motion) => motion.kind === kind)?.untilUs ?? Number.NaN;
    for (const canvas of [CANVASES.phone, CANVASES.smallPhone, CANVASES.sidewaysPhone, CANVASES.tablet]) {
      const legible = legibleTextsOf(frameAt(us, 'en', canvas), 13);
      expect
        .soft(
          expected.filter((text) => !legible.includes(text)),
          `${kind} at ${canvas.width} px`,
        )
        .toEqual([]);
    }
  }
});
