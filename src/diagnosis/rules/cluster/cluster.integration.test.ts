import { expect, test } from 'vitest';
import type { Fault } from '../../../protocol/fault.ts';
import { diagnose } from '../../diagnose.ts';
import { formatChains } from '../../report.ts';
import type { App } from '../../testing/app.ts';
import {
  type Breakage,
  FIRST_SEED,
  SMALL_CLUSTER,
  startCluster,
  testBreakages,
} from '../../testing/breakage.ts';

/** Injects faults, then optionally runs a command that suffers from them. */
const inject =
  (faults: readonly Fault[], line?: (app: App) => string): NonNullable<Breakage['after']> =>
  (app, { act, type, wait }) => {
    for (const fault of faults) act({ kind: 'fault', fault });
    wait(1);
    if (line !== undefined) type(line(app));
  };
const scaleUp = ({ name, namespace }: App) => `kubectl scale deployment ${name} --replicas=6 -n ${namespace}`;
const onEveryNode = ({ deployment }: App) => (deployment.spec['replicas'] = 3);

const MANIFESTS = '/etc/kubernetes/manifests';
const CONFIG = '/var/lib/kubelet/config.yaml';
const DROP_IN = '/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf';
const RESTART = 'systemctl daemon-reload; systemctl restart kubelet';
const inApiserver = (edit: string) => `sed -i '${edit}' ${MANIFESTS}/kube-apiserver.yaml`;

/** A script that breaks a machine, and what the root cause must name. */
const overSsh = (machine: string, script: string, ...names: readonly string[]): Breakage => ({
  name: `${machine}: ${script}`,
  preset: 'kubeadm-2+single-cp',
  after: (_, { type }) => type(`ssh ${machine} "${script}"`),
  waitInSeconds: 70,
  names: () => names,
});

testBreakages([
  overSsh('node-1', 'systemctl disable kubelet; reboot', '`kubelet`', 'disabled'),
  overSsh('node-1', 'systemctl disable containerd; reboot', '`containerd`', 'disabled'),
  overSsh('node-1', 'systemctl mask kubelet; reboot', 'masked'),
  overSsh('node-1', `sed -i s/ca.crt/CA.crt/ ${CONFIG}; ${RESTART}`, CONFIG, 'CA.crt'),
  overSsh('node-1', `sed -i s/6443/6553/ /etc/kubernetes/kubelet.conf; ${RESTART}`, 'kubelet.conf', '6553'),
  overSsh(
    'node-1',
    `sed -i s,/bin/,/sbin/, ${DROP_IN}; ${RESTART}; sed -i s,/sbin/,/bin/, ${DROP_IN}`,
    'daemon-reload',
  ),
  overSsh('cp-1', inApiserver('s/^kind/ kind/'), 'kube-apiserver.yaml', '`yaml: line 2'),
  overSsh('cp-1', inApiserver('s/:v1.36/:v1.63/'), 'kube-apiserver.yaml', 'cannot be pulled'),
  overSsh('cp-1', inApiserver('s/- kube-apiserver/- kube-api/'), 'kube-apiserver.yaml', 'its command'),
  overSsh('cp-1', inApiserver('s/:2379/:2380/'), 'kube-apiserver.yaml', '127.0.0.1:2380'),
  overSsh('cp-1', `mv ${MANIFESTS}/kube-scheduler.yaml /tmp`, 'finds no manifest'),
  overSsh('cp-1', `sed -i 's/- kube-scheduler/- scheduler/' ${MANIFESTS}/kube-scheduler.yaml`, '`scheduler`'),
  overSsh('cp-1', `cp ${MANIFESTS}/kube-scheduler.yaml ${MANIFESTS}/old.yaml`, 'old.yaml', 'overrides'),
  {
    ...overSsh('cp-1', 'rm .kube/config; kubectl get nodes', '`/root/.kube/config`', 'admin.conf'),
    waitInSeconds: 1,
  },
]);

testBreakages([
  {
    name: 'a Pod that stays Terminating on a node without power',
    before: onEveryNode,
    after: inject([{ kind: 'power-off', machine: 'node-2' }]),
    waitInSeconds: 400,
    names: () => ['node-2', 'powered off'],
    healsInSeconds: 60,
  },
  {
    name: 'a stopped kubelet',
    after: inject([{ kind: 'stop', part: 'kubelet/node-1' }], scaleUp),
    waitInSeconds: 70,
    names: () => ['kubelet/node-1', 'stopped'],
    healsInSeconds: 40,
  },
  {
    name: 'a stopped container runtime',
    after: inject([{ kind: 'stop', part: 'containerd/node-3' }], scaleUp),
    waitInSeconds: 70,
    names: () => ['containerd/node-3'],
    healsInSeconds: 60,
  },
  {
    name: 'a node that is cut off from the API server',
    before: onEveryNode,
    after: inject([{ kind: 'cut', a: 'kubelet/node-2', b: 'kube-apiserver/cp-1' }]),
    waitInSeconds: 70,
    names: () => ['kubelet/node-2', 'cut'],
    healsInSeconds: 60,
  },
  {
    name: 'a full disk',
    before: onEveryNode,
    after: inject([{ kind: 'disk-full', machine: 'node-1' }]),
    names: () => ['node-1', 'is full'],
    omits: ['disk-full'],
  },
  {
    name: 'a stopped scheduler',
    after: inject([{ kind: 'stop', part: 'kube-scheduler/cp-1' }], scaleUp),
    names: () => ['kube-scheduler/cp-1'],
    healsInSeconds: 40,
  },
  {
    name: 'a stopped controller manager',
    after: inject([{ kind: 'stop', part: 'kube-controller-manager/cp-1' }], scaleUp),
    names: () => ['kube-controller-manager/cp-1'],
    healsInSeconds: 40,
  },
  {
    name: 'a stopped API server',
    after: inject([{ kind: 'stop', part: 'kube-apiserver/cp-1' }], scaleUp),
    names: () => ['kube-apiserver/cp-1'],
    healsInSeconds: 40,
  },
  {
    name: 'lost quorum as the cause of a hanging command',
    preset: 'ha',
    after: inject(
      [
        { kind: 'power-off', machine: 'cp-2' },
        { kind: 'power-off', machine: 'cp-3' },
      ],
      scaleUp,
    ),
    waitInSeconds: 3,
    names: () => ['quorum', 'etcd-2', 'etcd-3'],
    healsInSeconds: 40,
  },
  {
    name: 'a misspelt flag in the manifest of a static Pod',
    preset: 'kubeadm-1',
    after: (_, { type }) =>
      type('ssh cp-1 sed -i s/--leader-elect/--leader-elekt/ /etc/kubernetes/manifests/kube-scheduler.yaml'),
    waitInSeconds: 60,
    names: () => ['/etc/kubernetes/manifests/kube-scheduler.yaml', 'passes `--leader-elekt'],
  },
]);

test('a command that reports an exceeded progress deadline is not said to have timed out', () => {
  const { type, wait, snapshot } = startCluster(SMALL_CLUSTER, FIRST_SEED);
  type('kubectl create deployment web --image=nginx:absent');
  type(`kubectl patch deployment web -p '{"spec":{"progressDeadlineSeconds":5}}'`);
  wait(10);
  type('kubectl rollout status deployment/web');
  const report = formatChains(diagnose(snapshot()));
  expect(report).toContain('exceeded its progress deadline');
  expect(report).not.toContain('timed out');
});
