/** A form's words must hold in every state that shows them, and not only in its lesson. */
import { expect, test } from 'vitest';
import { textsOf } from '../diagram/testing/frame-problems.ts';
import { translatorFor } from '../kit/i18n.ts';
import { parseSubjects } from '../lesson-state/parse-subjects.ts';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { stillFrameOf } from '../pictures/cluster/still-frame.ts';
import { AREAS } from '../scene/testing/story-problems.ts';
import { podOfProcess } from '../trace/dynamic-components.ts';
import { SECOND_IN_US } from '../trace/hop-search.ts';

function openCluster(preset: string) {
  const { trace, roster, act, runTo } = openStoryHarness(42, preset);
  const wait = (seconds: number) => runTo(trace.frontierUs + seconds * SECOND_IN_US);
  const type = (line: string, seconds = 1) => {
    act({ kind: 'kubectl', session: 't1', line });
    wait(seconds);
  };
  const textOf = (subject: string, { sinceUs = trace.frontierUs, us = trace.frontierUs } = {}) => {
    const run = { trace, roster, sinceUs: Math.min(sinceUs, us), us };
    const subjects = parseSubjects(subject.split(' '));
    return textsOf(stillFrameOf(run, subjects, AREAS.wide, translatorFor('en'))).join(' ');
  };
  wait(30);
  return { trace, act, wait, type, textOf };
}

const WEB = 'pods/default/web';

const apply = (object: object): string => `echo '${JSON.stringify(object)}' | kubectl apply -f -`;

const { trace, act, wait, type, textOf } = openCluster('standard+dns+ingress');

test('a Lease that was released has not expired', () => {
  const sinceUs = trace.frontierUs;
  type(
    `kubectl patch lease kube-scheduler -n kube-system --type=merge -p '{"spec":{"holderIdentity":""}}'`,
    0.1,
  );
  const text = textOf('leader:kube-scheduler', { sinceUs });
  expect(text).toContain('held by');
  expect(text).not.toMatch(/expired|without renewal/);
});

test('a client that waits for the response has connected', () => {
  type('kubectl run web --image=nginx:1.27');
  type('kubectl run caller --image=busybox:1.36 -- sleep 999', 15);
  type(`kubectl exec caller -- wget -qO- $(kubectl get pod web -o jsonpath='{.status.podIP}')`, 3);
  const us = trace.hops.findLast(({ to, verb }) => verb === 'GET' && podOfProcess(to) === WEB)?.atUs;
  expect(textOf(`policy:${WEB}`, { us })).toContain('connects');
});

test('a headless Service has a DNS record only while it has a ready endpoint', () => {
  const subject = 'dns:pods/default/caller services/default/peers';
  type('kubectl create service clusterip peers --clusterip=None');
  type('kubectl exec caller -- nslookup peers', 3);
  expect(textOf(subject)).toContain('CoreDNS');
  expect(textOf(subject)).not.toContain('has a record for');
  type('kubectl label pod web app=peers', 3);
  expect(textOf(subject)).toContain('has a record for');
});

test('a ConfigMap that is created later was not deleted', () => {
  const env = [{ name: 'MODE', valueFrom: { configMapKeyRef: { name: 'late', key: 'mode' } } }];
  const spec = { containers: [{ name: 'web', image: 'nginx:1.27', env }] };
  type(apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'early' }, spec }), 10);
  const us = trace.frontierUs;
  type('kubectl create configmap late --from-literal=mode=on');
  expect(textOf('config:pods/default/early', { us })).toContain('late not found');
});

test('the probes of a Pod that has none do not pass', () => {
  const readinessProbe = { periodSeconds: 1, httpGet: { path: '/missing', port: 80 } };
  const spec = { containers: [{ name: 'web', image: 'nginx:1.27', readinessProbe }] };
  type(
    apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'ill', labels: { app: 'peers' } }, spec }),
    15,
  );
  const text = textOf('probes:services/default/peers hide:healthy');
  expect(text).toContain('readiness');
  expect(text).not.toContain('All probes pass');
});

test('a redirect does not come from the default backend', () => {
  const annotation = 'nginx.ingress.kubernetes.io/app-root=/shop';
  type(
    `kubectl create ingress shop --class=nginx --rule=shop.example/*=shop:80 --annotation ${annotation}`,
    6,
  );
  const textFor = (host: string) => {
    const url = 'http://192.0.2.10:30080/';
    act({ kind: 'traffic', traffic: { url, perSecond: 5, keptConnections: 0, headers: [['Host', host]] } });
    wait(1);
    return textOf('routing:ingress');
  };
  expect(textFor('other.example')).toContain('No rule matches');
  expect(textFor('shop.example')).not.toContain('No rule matches');
});

test('Alertmanager reports a silenced alert, and the alerts of other targets', () => {
  const own = openCluster('standard+prometheus');
  const pods = own.trace.objectsAt(own.trace.frontierUs, 'pods/monitoring/');
  const used = pods.map(({ object }) => (object as { spec: { nodeName: string } }).spec.nodeName);
  const node = ['node-1', 'node-2', 'node-3'].find((name) => !used.includes(name)) ?? '';
  const silence = JSON.stringify({
    matchers: [{ name: 'instance', value: node, isRegex: false }],
    startsAt: '2020-01-01T00:00:00Z',
    endsAt: '2099-01-01T00:00:00Z',
    createdBy: 'me',
    comment: 'maintenance',
  });
  const url = 'http://10.96.0.92:9093/api/v2/silences';
  own.type(`kubectl run post --image=curlimages/curl --restart=Never -- curl --json '${silence}' ${url}`, 15);
  expect(own.textOf(`alert:kubelet/${used[0]}`)).toContain('No alerts');
  own.act({ kind: 'fault', fault: { kind: 'power-off', machine: node } });
  own.wait(150);
  expect(own.textOf(`alert:kubelet/${node}`)).toContain('Muted');
  expect(own.textOf(`alert:kubelet/${used[0]}`)).toContain('Other alerts only');
});
