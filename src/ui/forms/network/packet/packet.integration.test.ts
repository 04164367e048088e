import { describe, expect, test } from 'vitest';
import { hasArrowhead } from '../../../diagram/frame.ts';
import type { Action } from '../../../../protocol/action.ts';
import { centreOf, type Size } from '../../../diagram/geometry.ts';
import { frameProblems, textsOf } from '../../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../../kit/i18n.ts';
import { parseSubjects } from '../../../lesson-state/parse-subjects.ts';
import { openStoryHarness } from '../../../narration/story/testing/story-harness.ts';
import { addressOf, type Connection } from '../../../trace/traffic/connection.ts';
import { dnsAnswerOf } from '../../../trace/traffic/dns-answer.ts';
import { topologyOf } from '../../../cluster-model/components/topology.ts';
import { drawingFrameOf } from '../../../pictures/cluster/layout/form-places.ts';
import { AREAS } from '../../../scene/testing/story-problems.ts';
import { drawingOf, readingOf } from '../../read-form.ts';
import { serviceTableAt } from '../kernel-tables.ts';
import { type PacketStep, packetStepOf } from './packet-step.ts';
import { PHASES, phasesAt } from './phases.ts';
import { pictureOf, rulesBefore } from './picture.ts';

const pod = (name: string, node: string, image: string) => `
apiVersion: v1
kind: Pod
metadata: { name: ${name}, labels: { app: ${name} } }
spec:
  nodeName: ${node}
  containers: [{ name: main, image: "${image}"${image.startsWith('busybox') ? ', command: [sleep, 1d]' : ''} }]
---`;

const policy = (type: string) => `
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: deny }
spec: { podSelector: {}, policyTypes: [${type}] }`;

/** `web` and `near` run on node-2, and `far` on node-1. The Service `web` maps port 8080 and node port 30080 to port 80. */
function openCluster(preset = 'standard') {
  const { trace, roster, act, runTo } = openStoryHarness(42, preset);
  const run = (action: Action, seconds = 3) => {
    const us = trace.frontierUs + seconds * 1_000_000;
    act(action);
    runTo(us);
  };
  const kubectl = (line: string, seconds?: number, file = '') =>
    run({ kind: 'kubectl', session: 't1', line: `kubectl ${line}`, files: { 'f.yaml': file } }, seconds);
  const pods = [
    pod('web', 'node-2', 'nginx:1.27'),
    pod('far', 'node-1', 'busybox:1.36'),
    pod('near', 'node-2', 'busybox:1.36'),
  ];
  kubectl('apply -f f.yaml', 10, pods.join(''));
  kubectl('create service nodeport web --tcp=8080:80 --node-port=30080');
  const stepOf = (...subjects: string[]) =>
    packetStepOf(trace, {
      standUs: trace.frontierUs,
      event: 0,
      views: parseSubjects(subjects).form?.keys ?? [],
      subjects: parseSubjects(subjects).subjects,
    }) as PacketStep;
  const topology = topologyOf(roster, []);
  const contextOf = (sinceUs = trace.frontierUs) => ({
    trace,
    t: translatorFor('en'),
    topology,
    sinceUs,
    us: trace.frontierUs,
  });
  const draw = (step: PacketStep, sinceUs?: number) =>
    pictureOf(
      readingOf(contextOf(sinceUs), { keys: step.views, flags: [], settings: {} }, step.subjects),
      step,
    );
  const frameOf = (subjects: string, area: Size) =>
    drawingFrameOf(drawingOf(contextOf(), parseSubjects(subjects.split(' '))) ?? expect.unreachable(), area);
  const expectShown = (subjects: string, text: string) => {
    for (const [name, area] of Object.entries(AREAS)) {
      const frame = frameOf(subjects, area);
      expect.soft(frameProblems(frame, area), `${subjects}, ${text}, ${name}`).toEqual([]);
      expect.soft(textsOf(frame).join(' '), `${subjects}, ${name}`).toContain(text);
    }
  };
  const field = (key: string, name: string) =>
    new RegExp(`"${name}":"([^"]+)"`).exec(JSON.stringify(trace.objectAt(key, trace.frontierUs)))?.[1] ?? '';
  const get = (client: string, host: string) => {
    kubectl(`exec ${client} -- wget -qO- -T 2 http://${host}`);
    return stepOf('packet:route')?.connection as Connection;
  };
  const [clusterIp, web] = [field('services/default/web', 'clusterIP'), field('pods/default/web', 'podIP')];
  return { frameOf, expectShown, trace, run, kubectl, stepOf, draw, get, field, clusterIp, web };
}

describe.each(['standard', 'standard+ipvs', 'standard+nftables'])('in %s', (preset) => {
  test('a request to a Service is rewritten on the client’s node, and rejected once there are no endpoints', () => {
    const { kubectl, stepOf, draw, get, clusterIp, web } = openCluster(preset);
    const rewritten = {
      destination: `${clusterIp}:8080`,
      newDestination: `${web}:80`,
      server: 'pods/default/web',
      serverNode: 'node-2',
      outcome: 'answered',
      isTracked: false,
    };
    expect(get('near', `${clusterIp}:8080`)).toMatchObject({ ...rewritten, node: 'node-2' });
    expect(get('far', `${clusterIp}:8080`)).toMatchObject({ ...rewritten, node: 'node-1' });
    expect(draw(stepOf('packet:dnat', 'nodes/node-3')).rows.map(({ rules }) => rules?.endpoints)).toEqual([
      [`${web}:80`],
      [`${web}:80`],
      [`${web}:80`],
    ]);
    kubectl('label pod web app=other --overwrite');
    expect(get('far', `${clusterIp}:8080`)).toMatchObject({
      destination: `${clusterIp}:8080`,
      outcome: 'rejected',
    });
    expect(draw(stepOf('packet:drop')).rows[0]?.rules?.endpoints).toEqual([]);
  });
});

test('a request between Pod IPs keeps its addresses, and each failure is found where it happened', () => {
  const { run, kubectl, stepOf, draw, get, field, clusterIp, web } = openCluster();
  const source = field('pods/default/far', 'podIP');
  expect(get('far', web)).toMatchObject({
    source,
    newSource: source,
    destination: `${web}:80`,
    newDestination: `${web}:80`,
    outcome: 'answered',
  });
  expect(stepOf('packet:route').service).toBeUndefined();
  expect(['far', 'near'].map((client) => get(client, `${web}:81`).outcome)).toEqual(['refused', 'refused']);
  expect(get('far', web.replace(/\d+$/, '99'))).toMatchObject({ outcome: 'unclaimed', serverNode: 'node-2' });
  kubectl(`exec far -- ping -c 1 -W 1 ${clusterIp}`);
  expect(stepOf('packet:drop')).toMatchObject({
    service: { key: 'services/default/web' },
    connection: {
      destination: clusterIp,
      newDestination: clusterIp,
      newSource: '192.0.2.10',
      serverNode: '',
      outcome: 'left',
    },
  });
  const policyNodes = () =>
    draw(stepOf('packet:drop')).rows.flatMap(({ node, policies }) => policies.map(() => node));
  kubectl('apply -f f.yaml', 3, policy('Ingress'));
  for (const client of ['near', 'far'])
    expect(get(client, web)).toMatchObject({
      destination: `${web}:80`,
      outcome: 'dropped',
      serverNode: 'node-2',
    });
  expect(policyNodes()).toEqual(['node-2']);
  kubectl('apply -f f.yaml', 3, policy('Egress'));
  expect(get('far', web)).toMatchObject({ outcome: 'dropped', serverNode: 'node-1' });
  expect(policyNodes()).toEqual(['node-1']);
  kubectl('delete networkpolicy deny');
  run({ kind: 'fault', fault: { kind: 'cut', from: 'kernel/node-1', to: 'kernel/node-2' } }, 1);
  expect(get('far', web).outcome).toBe('lost');
});

test('a lookup lists the names that this command tried, and ends with the ClusterIP', () => {
  const { trace, stepOf, get, clusterIp } = openCluster('standard+dns');
  const lookup = (host: string) => {
    get('far', `${host}:8080`);
    return stepOf('packet:dns').queries.map((query) => [query.first.label, dnsAnswerOf(trace, query)]);
  };
  expect(lookup('nothing').map(([, answer]) => answer)).toEqual([
    'NXDOMAIN',
    'NXDOMAIN',
    'NXDOMAIN',
    'NXDOMAIN',
  ]);
  expect(lookup('web.default')).toEqual([
    ['web.default.default.svc.cluster.local.', 'NXDOMAIN'],
    ['web.default.svc.cluster.local.', clusterIp],
  ]);
  expect(stepOf('packet:dns').connection?.server).toMatch(/^pods\/kube-system\/coredns-/);
});

const traffic = (keptConnections: number): Action => ({
  kind: 'traffic',
  traffic: { url: 'http://192.0.2.10:30080/', perSecond: 10, keptConnections, headers: [] },
});

test('requests from outside get SNAT, a kept connection skips the rules, and a stopped kube-proxy leaves stale ones', () => {
  const { trace, run, kubectl, stepOf, draw, web } = openCluster();
  const fromUs = trace.frontierUs;
  run(traffic(1), 1.95);
  expect(stepOf('packet:route').connection).toMatchObject({
    client: '',
    isTracked: true,
    newSource: '192.0.2.10',
    newDestination: `${web}:80`,
  });
  const { requests } = draw(stepOf('packet:route'), fromUs - 1);
  expect(requests.map(({ end }) => end.pod)).toEqual(Array(20).fill('pods/default/web'));
  run(traffic(0), 1);
  expect(stepOf('packet:route')).toMatchObject({
    service: { key: 'services/default/web' },
    connection: { isTracked: false },
  });
  expect(serviceTableAt(trace, '192.0.2.10:30080', trace.frontierUs)).toMatchObject({
    names: ['kubernetes', 'web'],
    index: 2,
  });
  run({ kind: 'fault', fault: { kind: 'stop', part: 'kube-proxy/node-1' } }, 1);
  kubectl('delete pod web', 5);
  expect(draw(stepOf('packet:rules')).rows.map(({ rules }) => rules?.stale.map(addressOf))).toEqual([
    [web],
    [],
    [],
  ]);
  expect(stepOf('packet:drop').connection?.outcome).toBe('unclaimed');
});

test('a step that changes no rules shows them being written, except where kube-proxy is down', () => {
  const { trace, run, kubectl, stepOf, draw, web } = openCluster();
  run({ kind: 'fault', fault: { kind: 'stop', part: 'kube-proxy/node-1' } }, 1);
  const us = trace.frontierUs;
  const before = () =>
    [...rulesBefore(trace, draw(stepOf('packet:rules')), us)].map(
      ([node, rules]) => `${node} ${rules?.endpoints.join()}`,
    );
  expect(before()).toEqual([`node-1 ${web}:80`]);
  kubectl('delete pod web', 5);
  expect(before()).toEqual([1, 2, 3].map((n) => `node-${n} ${web}:80`));
});

test('a step that writes rules plays the sync that is due, but not where kube-proxy is cut off', () => {
  const { run, kubectl, stepOf, draw, web } = openCluster();
  const endpoints = (part: string) =>
    draw(stepOf(part, 'services/default/web')).rows.map(({ rules }) => rules?.endpoints.join());
  const retarget = (port: number, seconds: number) =>
    kubectl(`patch service web -p '{"spec":{"ports":[{"port":8080,"targetPort":${port}}]}}'`, seconds);
  run({ kind: 'fault', fault: { kind: 'cut', a: 'kube-proxy/node-1', b: 'kube-apiserver/cp-1' } }, 1);
  retarget(81, 3);
  retarget(82, 0.3);
  retarget(83, 0.2);
  expect(endpoints('packet:network')[1]).not.toBe(`${web}:83`);
  expect(endpoints('packet:rules')).toEqual([`${web}:80`, `${web}:83`, `${web}:83`]);
  const [cutOff, due] = draw(stepOf('packet:rules', 'services/default/web')).rows;
  expect([cutOff?.change, cutOff?.write]).toEqual([undefined, undefined]);
  expect([due?.change?.verb, due?.write?.kind]).toEqual(['MODIFIED', 'inferred']);
});

test('every part of a request fits every canvas', () => {
  const { run, expectShown, get, clusterIp, web } = openCluster('standard+dns');
  for (const client of ['far', 'near']) {
    get(client, 'web:8080');
    expectShown('packet:dns', clusterIp);
    expectShown('packet:send', `to ${clusterIp}:8080`);
    expectShown('packet:dnat', 'DNAT');
    expectShown('packet:route', `to ${web}:80`);
    expectShown('packet:reply', `200 from ${clusterIp}:8080`);
    expectShown('packet:reply', `conntrack reverses the DNAT`);
    expectShown('packet:ipvs', '1 lookup');
  }
  get('far', 'example.com');
  expectShown('packet:dns', 'NXDOMAIN');
  expectShown('packet:snat', 'from 192.0.2.10');
  expectShown('packet:dns', '203.0.113.80');
  expectShown('packet:reply', 'conntrack reverses the SNAT');
  run(traffic(1), 2);
  expectShown('packet:route', 'conntrack');
  expectShown('packet:reply', 'from 192.0.2.10:30080');
});

test('a Pod’s request shows only what takes part, and its reply passes the entry that it reverses', () => {
  const { kubectl, stepOf, draw, frameOf, get, field } = openCluster('standard+dns');
  const client = 'client-with-a-long-name';
  kubectl(
    'apply -f f.yaml',
    10,
    pod(client, 'node-2', 'busybox:1.36') + pod('broken', 'node-2', 'nginx:nope'),
  );
  const textsIn = (part: string) => textsOf(frameOf(part, AREAS.wide));
  get(client, 'example.com');
  for (const part of ['packet:snat', 'packet:reply']) {
    const shown = draw(stepOf(part)).rows.map(({ node, pods }) => [node, ...pods.map(({ key }) => key)]);
    expect(shown).toEqual([['node-2', `pods/default/${client}`]]);
    expect(textsIn(part)).toEqual(expect.arrayContaining([client, '192.0.2.11']));
  }
  expect(textsIn('packet:reply')).toEqual(
    expect.arrayContaining(['200 to', field(`pods/default/${client}`, 'podIP')]),
  );
  const { items, wires } = frameOf('packet:reply', AREAS.wide);
  const entry = items.find(({ id }) => id === 'nat:node-2') ?? expect.unreachable();
  expect(wires.find(({ id }) => id === 'trail:reply:match')?.points.at(-1)).toEqual(centreOf(entry.rect));
  expect(textsIn('packet:dns')).toEqual(
    expect.arrayContaining(['example.com?', '203.0.113.80', 'query', 'answer']),
  );
  expect(textsIn('packet:dns').join()).not.toContain('ClusterIP');
  expect(
    frameOf('packet:dns', AREAS.wide)
      .wires.filter(hasArrowhead)
      .map(({ id }) => id),
  ).toContain('query');
  get('far', field('pods/default/web', 'podIP'));
  const direct = frameOf('packet:reply', AREAS.wide);
  const route = direct.items.find(({ id }) => id === 'route:node-2:node-1') ?? expect.unreachable();
  expect(direct.wires.find(({ id }) => id === 'trail:reply:match')?.points.map(({ y }) => y)).toContain(
    centreOf(route.rect).y,
  );
});

test('a Pod that sends before its status has an address, and is deleted at once, is drawn running', () => {
  const { kubectl, stepOf, draw } = openCluster('standard+dns');
  kubectl('run brief --image=busybox:1.36 --rm -i --restart=Never -- wget -qO- example.com', 10);
  expect(draw(stepOf('packet:snat')).rows.flatMap(({ pods }) => pods)).toMatchObject([
    { name: 'brief', state: 'ready', address: expect.stringMatching(/^10\.244\./) },
  ]);
});

test('every failure and policy fits every canvas', () => {
  const { run, kubectl, expectShown, get, clusterIp, web } = openCluster();
  const expectFailure = (text: string, hosts: readonly string[], clients = ['far', 'near']) => {
    for (const [client, host] of clients.flatMap((one) => hosts.map((other) => [one, other] as const))) {
      get(client, host);
      expectShown('packet:drop', text);
    }
  };
  const service = `${clusterIp}:8080`;
  expectFailure('nothing listens on port 81', [`${web}:81`]);
  expectFailure('No Pod has this address', [web.replace(/\d+$/, '99')], ['far']);
  for (const type of ['Ingress', 'Egress']) {
    kubectl('apply -f f.yaml', 3, policy(type));
    expectShown('packet:policy', `allows no ${type.toLowerCase()}`);
    expectShown('packet:network pods/default/web', 'NetworkPolicy');
    expectFailure('no policy allows it', [web]);
    expectFailure('Dropped', [service]);
  }
  kubectl('delete networkpolicy deny');
  run({ kind: 'fault', fault: { kind: 'cut', from: 'kernel/node-1', to: 'kernel/node-2' } }, 1);
  expectFailure('Lost', [web, service], ['far']);
  kubectl('label pod web app=other --overwrite');
  expectFailure('no endpoints', [service]);
});

test('the packet goes from the client’s veth to the server’s without a jump, and a step continues the one before', () => {
  const { stepOf, frameOf, get, clusterIp } = openCluster('nodes-10');
  const { client, server } = get('far', `${clusterIp}:8080`);
  for (const area of Object.values(AREAS)) {
    const { wires } = frameOf('packet:route', area);
    const legs = wires.filter(({ id }) => id.startsWith('trail:')).map(({ points }) => points);
    const [start, end] = [client, server].map(
      (key) => wires.find(({ id }) => id === `veth:${key}`)?.points[0] ?? expect.unreachable(),
    );
    expect([...legs.map((leg) => leg[0]), end]).toEqual([start, ...legs.map((leg) => leg.at(-1))]);
  }
  const [dnat, route] = [stepOf('packet:dnat'), stepOf('packet:route')];
  const phasesOf = (...args: Parameters<typeof phasesAt>) => PHASES.map(phasesAt(...args));
  expect(phasesOf(dnat, undefined, 1)).toEqual([1, 1, 1, 1, 1, 1, 0, 0]);
  expect(phasesOf(route, dnat, 0)).toEqual(phasesOf(dnat, undefined, 1));
  expect(phasesOf(route, undefined, 0)).toEqual([0, 0, 0, 0, 0, 0, 0, 0]);
});
