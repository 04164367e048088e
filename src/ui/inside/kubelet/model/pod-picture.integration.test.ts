import { describe, expect, it } from 'vitest';
import type { Action } from '../../../../protocol/action.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import PODS from '../testing/pods.yaml?raw';
import { record, SECOND } from '../../testing/record.ts';
import { podHistories } from '../../../trace/kubelet/pod-history.ts';
import { type PodPicture, podPictureAt } from './pod-picture.ts';

const kubectl = (line: string, files = {}): Action => ({
  kind: 'kubectl',
  session: 't1',
  line: `kubectl ${line}`,
  files,
});
const APPLY = kubectl('apply -f pods.yaml', { 'pods.yaml': PODS });

function pictureIn(trace: TraceWindow, pod: string, second: number, node = 'node-1'): PodPicture {
  const parts = { kubelet: `kubelet/${node}`, runtime: `containerd/${node}` };
  const key = `pods/${pod.includes('/') ? pod : `default/${pod}`}`;
  const picture = podPictureAt(trace, parts, [key], second * SECOND);
  if (picture?.key !== key) throw new Error(`${node} has no Pod ${pod} at ${second} s`);
  return picture;
}

describe('Pods on one node', () => {
  const trace = record(
    'standard',
    [
      [10, APPLY],
      [70, kubectl(`patch configmap shop --patch '{"data":{"price":"7"}}'`)],
      [150, kubectl('delete pod shop --wait=false')],
    ],
    200,
  );
  const at = (pod: string, second: number) => pictureIn(trace, pod, second);

  it('shows no Pod before there is one', () => {
    expect(
      podPictureAt(trace, { kubelet: 'kubelet/node-1', runtime: 'containerd/node-1' }, [], 9 * SECOND),
    ).toBeNull();
  });

  it('passes volumes, sandbox and image in order', () => {
    const current = Array.from(
      { length: 200 },
      (_, i) => at('shop', 10.2 + i / 100).stages.find(({ progress }) => progress === 'now')?.id,
    );
    expect([...new Set(current.filter(Boolean))]).toEqual(['volumes', 'sandbox', 'image', 'containers']);
  });

  it('updates a mounted ConfigMap later, and a variable never', () => {
    const seen = (second: number) =>
      at('shop', second).dataPaths.flatMap(
        ({ targets }) => targets[0]?.entries.map(([, value]) => value) ?? [],
      );
    expect(at('shop', 70.5).dataPaths[0]?.source.entries).toEqual([['price', '7']]);
    expect(seen(70.5)).toEqual(['5', '5']);
    expect(seen(149)).toEqual(['7', '5']);
  });

  it('keeps a deleted Pod', () => {
    expect(at('shop', 200).presence).toBe('gone');
    expect(at('cache', 200).choices).not.toContain('pods/default/shop');
  });
});

it('marks its Pods as unobserved while the kubelet is stopped', () => {
  const trace = record(
    'standard',
    [
      [10, APPLY],
      [40, { kind: 'fault', fault: { kind: 'stop', part: 'kubelet/node-1' } }],
    ],
    60,
  );
  expect(pictureIn(trace, 'shop', 60).presence).toBe('unobserved');
});

it('names the file of a static Pod', () => {
  const { stages } = pictureIn(
    record('kubeadm-1+single-cp', [], 60),
    'kube-system/kube-scheduler-cp-1',
    60,
    'cp-1',
  );
  expect(stages[0]).toMatchObject({
    text: { code: 'xray.kubelet.stage.static' },
    value: 'kube-scheduler.yaml',
  });
});

it('follows a static Pod that exits after a bad edit, and runs again once the edit is reverted', () => {
  const replace = (from: string, to: string): Action => ({
    kind: 'kubectl',
    session: 't1',
    line: `ssh cp-1 sed -i s/${from}/${to}/ /etc/kubernetes/manifests/kube-apiserver.yaml`,
    files: {},
  });
  const trace = record(
    'kubeadm-1+single-cp',
    [
      [20, replace('--secure-port', '--secure-prot')],
      [25, replace('--secure-prot', '--secure-port')],
    ],
    35,
  );
  const at = (second: number) => pictureIn(trace, 'kube-system/kube-apiserver-cp-1', second, 'cp-1');
  // The runtime knows of the exit, but the kubelet has not relisted its containers yet.
  expect(at(22)).toMatchObject({ status: 'Exited', ready: '0/1' });
  expect(at(24)).toMatchObject({ status: 'CrashLoopBackOff', ready: '0/1' });
  expect(at(35)).toMatchObject({ presence: 'present', status: 'Running', ready: '1/1' });
});

it('does not count an ephemeral container among the containers', () => {
  const run = kubectl(`run web --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-1"}}'`);
  const debug = kubectl('debug web --image=busybox:1.36 -c probe -- sleep 600');
  const actions = [[5, run] as const, [15, debug] as const];
  const { stages } = pictureIn(record('standard', actions, 25), 'web', 24);
  expect(stages.at(-1)).toMatchObject({ progress: 'done', value: 'web' });
});

it('shows an eviction with its reason', () => {
  const hog = kubectl(
    `run hog --image=polinux/stress --overrides='{"spec":{"nodeName":"node-1"}}' --command -- stress --vm 1 --vm-bytes 8G`,
  );
  const trace = record('standard', [[10, hog]], 40);
  const evicted = podHistories(trace, 'kubelet/node-1', 40 * SECOND)
    .flat()
    .filter(({ row }) => row.status === 'Evicted');
  expect(evicted[0]?.row.worker).toBe('TerminatingPod.StoppingContainers');
  expect(new Set(evicted.map(({ row }) => `${row.ready} ${row.phase}`))).toEqual(new Set(['0/1 Failed']));
  const { status, problem } = pictureIn(trace, 'hog', 40);
  expect(status).toBe('Evicted');
  expect(problem).toContain('low on resource: memory');
});

it('says only of a subPath in a ConfigMap that it is never updated, not of one in an emptyDir', () => {
  const pod = `{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {nodeName: node-1,
    containers: [{name: web, image: "nginx:1.27", volumeMounts: [
      {name: ca, mountPath: /ca.crt, subPath: ca.crt}, {name: data, mountPath: /data, subPath: web}]}],
    volumes: [{name: ca, configMap: {name: kube-root-ca.crt}}, {name: data, emptyDir: {}}]}}`;
  const trace = record('standard', [[10, kubectl('apply -f web.yaml', { 'web.yaml': pod })]], 20);
  const { dataPaths } = pictureIn(trace, 'web', 19);
  expect(dataPaths.map(({ targets }) => targets[0]?.isFrozen)).toEqual([true, false]);
});
