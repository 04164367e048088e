import { expect, test } from 'vitest';
import type { HopEvent } from '../../../protocol/trace.ts';
import { linkRoute } from '../graph/link-route.ts';
import { buildGraph, type MapForm } from '../graph/model.ts';
import { fixtureRoster } from '../testing/fixture-roster.ts';
import { ingressRulesOf } from '../../scene/cluster/model/ingress-backends.ts';
import { placeChips } from './node-chips.ts';
import { stepFocusOf, subjectsOnEdge } from './subjects.ts';

const graphOf = (form: MapForm) => buildGraph({ ...fixtureRoster(3, 3), form, etcdEndpoints: [] });
const STORY = graphOf('story');
const API = 'kube-apiserver/cp-1';

function edgesOf(subject: string, graph = STORY): readonly string[] {
  const edges = graph.edges.filter((edge) => subjectsOnEdge(graph, edge, [subject]).length > 0);
  return edges.map(({ a, b }) => `${a} ${b}`);
}

test('a wire subject finds its edge by parts, components or Nodes, in either order', () => {
  expect(edgesOf(`${API}~kubectl`)).toEqual(['kubectl kube-apiserver']);
  expect(edgesOf('etcd~kube-apiserver')).toEqual(['kube-apiserver etcd']);
  expect(edgesOf('nodes/node-2~kube-apiserver')).toEqual(['machine/node-2 kube-apiserver']);
  expect(edgesOf('clients~services/default/shop', graphOf('story-road'))).toEqual(['clients service']);
});

test('a Raft link has an edge only where the members have cards', () => {
  expect(edgesOf('etcd-1~etcd-3')).toEqual([]);
  expect(edgesOf('etcd-1~etcd-3', graphOf('wide'))).toEqual(['etcd-1 etcd-3']);
});

test('a step about DNS is not about the kubectl exec that caused the query', () => {
  const hop = (id: number, from: string, to: string) => ({ id, from, to }) as HopEvent;
  const [visitor, dns] = [
    'process/node-2/default/visitor/wget',
    'process/node-1/kube-system/coredns-a/coredns',
  ];
  const focus = stepFocusOf(STORY, ['pods/default/visitor~pods/kube-system/coredns-a'], 7);
  expect([hop(1, 'kubectl', API), hop(2, API, 'kubelet/node-2')].some(focus.isAbout)).toBe(false);
  expect([hop(3, dns, visitor), hop(7, visitor, 'kernel/node-2')].every(focus.isAbout)).toBe(true);
});

test('a step is about the messages between its subjects, and no others', () => {
  const { isBetween } = stepFocusOf(STORY, ['kube-apiserver', 'etcd', 'nodes/node-1'], 0);
  const others = ['etcd-2', 'kubelet/node-1', 'kubelet/node-2', 'kubectl'];
  expect(others.map((other) => isBetween(API, other))).toEqual([true, true, false, false]);
});

test('a wire between Pods runs left of the nodes, each wire in its own lane', () => {
  const podAt = (y: number) => ({
    card: { x: 600, y, width: 300, height: 120 },
    rect: { x: 610, y: y + 60, width: 280, height: 40 },
  });
  const [first = [], second = []] = [0, 1].map((index) => linkRoute(podAt(0), podAt(280), 600, index));
  expect([first[0], first.at(-1)]).toEqual([
    { x: 610, y: 80 },
    { x: 610, y: 360 },
  ]);
  expect(first.slice(1, -1).every(({ x }) => x < 600)).toBe(true);
  expect(second[1]?.x).not.toBe(first[1]?.x);
});

test('a component that only acts takes no room from the Pods, and a required one does', () => {
  const chip = (text: string, isRequired: boolean) => ({ part: text, text, isRequired, isLinked: false });
  expect(placeChips([chip('kubelet', false)], 180, 284)).toMatchObject({
    chips: [{ text: 'kubelet' }],
    rows: 0,
  });
  expect(placeChips([chip('kubelet', false)], 0, 284)).toMatchObject({ chips: [], rows: 0 });
  const all = ['kubelet', 'containerd', 'kube-proxy', 'kernel'].map((text) => chip(text, true));
  expect(placeChips(all, 180, 284)).toMatchObject({ chips: all, rows: 1 });
});

test("a canary shares its primary's rule, and without a primary it has none", () => {
  const ingress = (name: string, annotations: object = {}) => ({
    key: `ingresses.networking.k8s.io/default/${name}`,
    object: {
      metadata: { annotations },
      spec: {
        rules: [{ host: 'shop.example', http: { paths: [{ path: '/', backend: { service: { name } } }] } }],
      },
    },
  });
  const canary = ingress('new', {
    'nginx.ingress.kubernetes.io/canary': 'true',
    'nginx.ingress.kubernetes.io/canary-weight': '10',
  });
  expect(ingressRulesOf([canary, ingress('old')], '')).toMatchObject([
    {
      host: 'shop.example',
      path: '/',
      backends: [
        { name: 'old', weight: 90 },
        { name: 'new', weight: 10 },
      ],
    },
  ]);
  expect(ingressRulesOf([canary], '')).toEqual([]);
});
