import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { pastDecisionOf, whatIfDecisionOf } from '../../../src/engine/inspect/what-if-decision.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';
import { PACKING_SCHEDULER } from '../../../src/protocol/scheduler-names.ts';
import { fileWith } from '../../../src/scheduling/config/testing/invalid-files.ts';

const SECOND = readFileSync(
  join(import.meta.dirname, '../../../docs/examples/second-scheduler.yaml'),
  'utf8',
);
const COMMAND = 'command: [kube-scheduler, --config=/config/config.yaml]';
const CONNECTION = 'clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}';
/** Arguments for sed that add a hostPath volume to a static Pod. */
const MOUNT =
  "-e 's#volumeMounts:#&\\n    - {name: s, mountPath: /etc/s.yaml}#' -e 's#volumes:#&\\n  - {name: s, hostPath: {path: /etc/s.yaml}}#'";

function cluster(preset?: string) {
  const hands = terminal(preset);
  return {
    ...hands,
    deploy: (name: string, schedulerName: string, replicas = 3, cpu = '500m') =>
      hands.apply(`apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {schedulerName: ${schedulerName}, containers: [{name: app, image: nginx, resources: {requests: {cpu: ${cpu}}}}]}`),
    nodesUsedBy: (name: string) =>
      new Set(hands.list<Pod>(`pods -l app=${name}`).flatMap(({ spec }) => spec.nodeName ?? [])).size,
    log: () => hands.type('kubectl logs -n kube-system deploy/packer'),
  };
}

function withSecond(manifest = SECOND) {
  const hands = cluster();
  hands.apply(manifest);
  hands.wait(15);
  hands.deploy('web', 'packer');
  return hands;
}

test('the built-in profiles spread and pack, and What if keeps the profile', () => {
  const { deploy, nodesUsedBy, type, timeline } = cluster();
  deploy('spread', 'default-scheduler');
  deploy('packed', PACKING_SCHEDULER, 8);
  expect([nodesUsedBy('spread'), nodesUsedBy('packed')]).toEqual([3, 2]);
  expect(type('kubectl describe pod --show-events -l app=packed')).toMatch(/Scheduled +\S+ +bin-packing /);
  deploy('small', PACKING_SCHEDULER, 1);
  const past = pastDecisionOf(timeline.simulator, 'kube-scheduler/cp-1');
  expect(whatIfDecisionOf(past, { milliCpu: 600, tainted: [], cordoned: [] })).toMatchObject({
    strategy: 'MostAllocated',
    tied: [past?.chosen],
  });
});

describe('a second scheduler', () => {
  test.each([
    ['its usual command', SECOND],
    [
      'a custom image',
      SECOND.replace(/registry\S+/, 'gcr.io/my-gcp-project/my-kube-scheduler:1.0').replace(
        '[kube-',
        '[/usr/local/bin/kube-',
      ),
    ],
    ['only flags', SECOND.replace('command: [kube-scheduler, ', 'args: [')],
    [
      'a shell',
      SECOND.replace(COMMAND, 'command: [sh, -c, "exec kube-scheduler --config /config/config.yaml"]'),
    ],
  ])('runs with %s', (_, manifest) => {
    const { nodesUsedBy, type } = withSecond(manifest);
    expect(nodesUsedBy('web')).toBe(1);
    expect(type('kubectl describe pod --show-events -l app=web')).toMatch(/Scheduled +\S+ +packer /);
    expect(type('kubectl get pods -n kube-system')).toMatch(/packer\S+ +1\/1 +Running +0/);
  });

  test('needs no port, reports ignored settings, and stops with its Pod', () => {
    const { nodesUsedBy, type, deploy, log } = withSecond(
      SECOND.replace('--config', '--secure-port=0, --config').replace(
        'profiles:',
        'podMaxBackoffSeconds: 60\n    profiles:',
      ),
    );
    expect(log()).toContain('have no effect: podMaxBackoffSeconds');
    type('kubectl delete deployment packer -n kube-system', 3);
    deploy('late', 'packer');
    expect([nodesUsedBy('web'), nodesUsedBy('late')]).toEqual([1, 0]);
  });

  test('has only the rights of its ServiceAccount', () => {
    const { nodesUsedBy, type, log } = withSecond(SECOND.replace('system:volume-scheduler', 'view'));
    expect(nodesUsedBy('web')).toBe(0);
    expect(log()).toMatch(/Failed to watch.*storageclasses.*system:serviceaccount:kube-system:packer/);
    type(
      'kubectl create clusterrolebinding fix --clusterrole=system:volume-scheduler --serviceaccount=kube-system:packer',
      40,
    );
    expect(nodesUsedBy('web')).toBe(1);
  });

  test('waits for the Lease of the first, unless it has its own', () => {
    const waiting = withSecond(SECOND.replace('leaderElect: false', ''));
    expect(waiting.nodesUsedBy('web')).toBe(0);
    expect(waiting.log()).toMatch(/Attempting to acquire.*kube-system\/kube-scheduler"$/);
    const { nodesUsedBy, type, log } = withSecond(
      SECOND.replace('leaderElect: false', 'resourceName: packer'),
    );
    expect(log()).toMatch(/Error retrieving lease lock.*forbidden/);
    type(
      'kubectl create clusterrolebinding fix --clusterrole=cluster-admin --serviceaccount=kube-system:packer',
      6,
    );
    expect(nodesUsedBy('web')).toBe(1);
    type('kubectl delete deployment packer -n kube-system', 5);
    expect(type('kubectl get pods,leases -n kube-system')).not.toContain('packer-');
  });

  test('exits if its configuration is invalid', () => {
    expect(withSecond(SECOND.replace('MostAllocated', 'Most')).log()).toMatch(
      /command failed.*Unsupported value/,
    );
  });
});

test('on kubeadm, --config needs a mounted, valid file that names the kubeconfig', () => {
  const { type, wait, deploy, nodesUsedBy } = cluster('kubeadm-1+single-cp');
  const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';
  const logAfter = (line: string, seconds = 25) => {
    expect(type(line, seconds)).toBe('');
    return type('kubectl logs -n kube-system kube-scheduler-cp-1');
  };
  const profiles =
    'profiles: [{schedulerName: anywhere, plugins: {filter: {disabled: [{name: NodeResourcesFit}]}}}]';
  wait(10);
  type('ssh cp-1');
  type(`echo '${fileWith(profiles.replace('profiles', 'profile'))}' > /etc/s.yaml`);
  expect(logAfter(`sed -i 's#--leader-elect=true#--config=/etc/s.yaml#' ${manifest}`)).toContain(
    'open /etc/s.yaml: no such file',
  );
  expect(logAfter(`sed -i ${MOUNT} ${manifest}`)).toContain('unknown field');
  expect(logAfter('sed -i s/profile/profiles/ /etc/s.yaml', 50)).toContain('ignores --kubeconfig');
  type(`echo '${CONNECTION}' >> /etc/s.yaml`, 150);
  deploy('usual', 'default-scheduler', 1);
  deploy('packed', PACKING_SCHEDULER, 1);
  expect([nodesUsedBy('usual'), nodesUsedBy('packed')]).toEqual([0, 0]);
  type(
    `kubectl run huge --image=nginx --overrides='{"spec":{"schedulerName":"anywhere","resources":{"requests":{"cpu":"64"}}}}'`,
  );
  expect(type('kubectl get pod huge')).toContain('OutOfcpu');
});

test('on kubeadm, a copy of the static Pod is a second scheduler', () => {
  const { type, wait, deploy, nodesUsedBy } = cluster('kubeadm-1+single-cp');
  wait(10);
  type('ssh cp-1');
  type(`echo '${fileWith(`${CONNECTION}\nprofiles: [{schedulerName: second}]`)}' > /etc/s.yaml`);
  const flags = ['--leader-elect=false', '--secure-port=10300', '--config=/etc/s.yaml'].join('\\n    - ');
  const edits = `-e 's/name: kube-scheduler/name: second/' -e s/10259/10300/ -e 's#--leader-elect=true#${flags}#'`;
  type(`cd /etc/kubernetes/manifests; sed ${edits} ${MOUNT} kube-scheduler.yaml > second.yaml; cd`, 30);
  deploy('web', 'second');
  expect(nodesUsedBy('web')).toBe(1);
  expect(type('kubectl get pod -n kube-system second-cp-1')).toMatch(/1\/1 +Running +0/);
});
