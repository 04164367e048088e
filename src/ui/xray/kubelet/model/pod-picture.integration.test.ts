import { describe, expect, it } from 'vitest';
import type { Action } from '../../../../protocol/action.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import PODS from '../testing/pods.yaml?raw';
import { record, SECOND } from '../../testing/record.ts';
import { podHistories } from '../../../trace/kubelet/pod-history.ts';
import { type PodPicture, podPictureAt } from './pod-picture.ts';

const MIB = 2 ** 20;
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
  const lane = (pod: string, second: number, i = 0) => at(pod, second).timeline.containers[i];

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

  it('shows the image as present from the end of its pull', () => {
    const pull = lane('shop', 40)?.segments.find(({ kind }) => kind === 'pulling');
    expect(at('shop', ((pull?.toUs ?? 0) + 1) / SECOND).stages[3]).toMatchObject({
      id: 'image',
      progress: 'done',
    });
  });

  it('starts the sidecar after the init container, and the app after the sidecar', () => {
    const [init, sidecar, app] = at('shop', 40).timeline.containers;
    expect([init?.kind, sidecar?.kind, app?.kind]).toEqual(['init', 'sidecar', 'app']);
    const startOf = (one: typeof init) => one?.segments.find(({ kind }) => kind === 'starting')?.fromUs ?? 0;
    expect(startOf(sidecar)).toBeGreaterThan(init?.exits[0]?.atUs ?? Infinity);
    expect(startOf(app)).toBeGreaterThan(startOf(sidecar));
    expect(at('shop', 14).status).toBe('Init:0/2');
  });

  it('draws every probe run, and stops the container at the third liveness failure', () => {
    const { probes = [], segments = [], exits } = lane('hangs', 52) ?? {};
    const ticks = probes.find(({ kind }) => kind === 'liveness')?.ticks ?? [];
    expect(ticks.slice(-4).map(({ isOk, streak }) => (isOk ? 'ok' : streak))).toEqual(['ok', 1, 2, 3]);
    const gaps = ticks.slice(1).map(({ atUs }, i) => Math.round((atUs - (ticks[i]?.atUs ?? 0)) / SECOND));
    expect(new Set(gaps)).toEqual(new Set([5]));
    const stopping = segments.find(({ kind }) => kind === 'stopping');
    expect(((stopping?.fromUs ?? 0) - (ticks.at(-1)?.atUs ?? 0)) / SECOND).toBeCloseTo(0, 1);
    expect(exits).toMatchObject([{ code: 137 }]);
  });

  it('doubles both kinds of back-off', () => {
    const delays = (pod: string) =>
      lane(pod, 70)?.segments.flatMap(({ delayInUs }) => (delayInUs ? [delayInUs / SECOND] : []));
    expect(delays('leaks')).toEqual([10, 20, 40]);
    expect(delays('typo')).toEqual([10, 20, 40]);
    expect(at('typo', 70).problem).toContain('not found');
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

  it('sets memory against the limit and against the node', () => {
    expect(at('leaks', 70).containerMemory).toMatchObject([
      { limitInBytes: 100 * MIB, isOomKilled: true, oomKills: 4 },
    ]);
    const { containerMemory, nodeMemory } = at('cache', 70);
    expect((containerMemory[0]?.usedInBytes ?? 0) / MIB / 1024).toBeCloseTo(2, 1);
    expect(nodeMemory?.pods[0]?.key).toBe('default/cache');
  });

  it('has the address that the API reports', () => {
    const { network } = at('shop', 40);
    expect(trace.objectAt('pods/default/shop', 40 * SECOND)?.object).toMatchObject({
      status: { podIP: network.ip },
    });
    expect(network.neighbours).toHaveLength(4);
  });

  it('keeps a deleted Pod, whose sidecar stopped last', () => {
    const { presence, timeline } = at('shop', 200);
    const [, sidecar, app] = timeline.containers;
    expect(presence).toBe('gone');
    expect(app?.segments.slice(-4).map(({ kind }) => kind)).toContain('pre-stop');
    expect(sidecar?.exits[0]?.atUs).toBeGreaterThan(app?.exits[0]?.atUs ?? Infinity);
    expect(at('cache', 200).choices).not.toContain('pods/default/shop');
  });
});

it('draws no probe runs while the kubelet is stopped', () => {
  const trace = record(
    'standard',
    [
      [10, APPLY],
      [40, { kind: 'fault', fault: { kind: 'stop', part: 'kubelet/node-1' } }],
    ],
    60,
  );
  const { presence, timeline } = pictureIn(trace, 'shop', 60);
  const app = timeline.containers[2];
  expect(presence).toBe('unobserved');
  expect(app?.segments.at(-1)).toMatchObject({ kind: 'ready', toUs: 60 * SECOND });
  expect(Math.max(...(app?.probes[0]?.ticks ?? []).map(({ atUs }) => atUs)) / SECOND).toBeCloseTo(39, -0.5);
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
  const { status, problem, nodeMemory } = pictureIn(trace, 'hog', 40);
  expect(status).toBe('Evicted');
  expect(problem).toContain('low on resource: memory');
  expect(nodeMemory?.hasPressure).toBe(true);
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

it('shows an ephemeral container as running, without counting it among the containers', () => {
  const run = kubectl(`run web --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-1"}}'`);
  const debug = kubectl('debug web --image=busybox:1.36 -c probe -- sleep 600');
  const actions = [[5, run] as const, [15, debug] as const];
  const { timeline, stages } = pictureIn(record('standard', actions, 25), 'web', 24);
  expect(timeline.containers[1]?.segments.at(-1)).toMatchObject({ kind: 'running' });
  expect(stages.at(-1)).toMatchObject({ progress: 'done', value: 'web' });
});
