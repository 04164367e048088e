import { expect, test } from 'vitest';
import { arrangePods, type PodArea, slotText } from './pod-slots.ts';
import { isFoldable, type PodView, podView, shortStatus } from '../../scene/cluster/model/pod-view.ts';

const STORY: PodArea = { width: 284, height: 78, fontSize: 16 };
const COMPACT: PodArea = { width: 210, height: 52, fontSize: 12 };

function pod(name: string, metadata: object = {}, namespace = 'default'): PodView {
  const object = { kind: 'Pod', metadata: { name, namespace, ...metadata }, spec: { containers: [] } };
  return {
    ...podView(`pods/${namespace}/${name}`, object, undefined, true),
    word: 'Running',
    status: 'ready',
  };
}

function replicas(app: string, count: number, namespace = 'default'): PodView[] {
  const metadata = {
    labels: { 'pod-template-hash': '5c6c87d9f4' },
    ownerReferences: [{ kind: 'ReplicaSet', name: `${app}-5c6c87d9f4`, controller: true }],
  };
  return Array.from({ length: count }, (_, i) =>
    pod(`${app}-5c6c87d9f4-7fll${'bcdfghjklmnp'[i]}`, metadata, namespace),
  );
}

function shown(
  pods: readonly PodView[],
  area: PodArea,
  pinned: readonly string[] = [],
  subjects: readonly string[] = [],
): readonly string[] {
  const { slots, size, hidden } = arrangePods(pods, area, { pinned, highlighted: [], subjects });
  const lines = slots.map((slot) => {
    const { name, word } = slotText(slot, size, [slot.first.word, shortStatus(slot.first.word)]);
    return `${name} ${word}`.trim();
  });
  return hidden.length > 0 ? [...lines, `+${hidden.length}`] : lines;
}

test('a Pod by itself has its whole name, and three keep the name of their app', () => {
  expect(shown(replicas('shop', 1), STORY)).toEqual(['shop-5c6c87d9f4-7fllb Running']);
  expect(
    shown(
      ['headlamp', 'coredns', 'shop'].flatMap((app) => replicas(app, 1)),
      STORY,
    ),
  ).toEqual(['headlamp-…7fllb Running', 'coredns-…7fllb Running', 'shop-…7fllb Running']);
});

test('Deployments of one name in two namespaces, and a bare Pod of that name, stay apart', () => {
  const pods = [pod('a'), ...replicas('a', 10), ...replicas('a', 2, 'dev')];
  expect(shown(pods, STORY)).toEqual(['a Running', 'a ×10 Running', 'dev/a ×2 Running']);
  expect(new Set(pods.map(({ app }) => app.id)).size).toBe(3);
});

test('the Pod that the caption is about is taken out of its group', () => {
  const pods = replicas('shop', 12);
  expect(shown(pods, COMPACT, [pods[5]?.key ?? ''])).toEqual(['shop ×11 Running', 'shop-…7fllh Running']);
});

test('where apps do not fit, a failing one is shown and healthy ones are counted', () => {
  const failing = { ...pod('zoo'), word: 'CrashLoopBackOff', status: 'warning' } as const;
  const pods = [...['api', 'db', 'web'].flatMap((app) => replicas(app, 2)), failing];
  expect(shown(pods, COMPACT)).toEqual(['api ×2 Running', 'zoo Back-off', '+4']);
});

test('a long status is spelled out where it fits, and replaced by a whole word where it does not', () => {
  const pods = replicas('shop', 2).map((one) => ({ ...one, word: 'CreateContainerConfigError' }));
  expect(shown(pods.slice(1), { ...COMPACT, width: 266 })).toEqual([
    'shop-5c6c87d9f4-7fllc CreateContainerConfigError',
  ]);
  for (const line of shown(pods, COMPACT)) expect(line).toMatch(/^shop-…\w+ Config error$/);
});

test('a system Pod can be folded away unless it fails or is a static Pod', () => {
  const dns = pod('coredns-589f44dc88-ndrds', { labels: { 'k8s-app': 'kube-dns' } }, 'kube-system');
  const etcd = pod(
    'etcd-cp-1',
    {
      labels: { tier: 'control-plane' },
      ownerReferences: [{ kind: 'Node', name: 'cp-1', controller: true }],
    },
    'kube-system',
  );
  const mine = pod('mine', {}, 'kube-system');
  expect([dns, { ...dns, status: 'warning' } as const, etcd, mine].map(isFoldable)).toEqual([
    true,
    false,
    false,
    false,
  ]);
  expect(shown([etcd], COMPACT)).toEqual(['etcd Running']);
});

const addon = (app: string, namespace: string): PodView[] =>
  replicas(app, 1, namespace).map((one) => ({ ...one, isSystem: true }));
const ADDONS = [
  ...addon('coredns', 'kube-system'),
  ...addon('ingress-nginx-controller', 'ingress-nginx'),
  ...addon('prometheus', 'monitoring'),
  ...addon('filebeat', 'logging'),
  ...addon('logstash', 'logging'),
];

test('add-on Pods are all shown by their whole names, in a denser grid if need be', () => {
  expect(shown(ADDONS.slice(0, 2), STORY)).toEqual(['CoreDNS Running', 'Ingress controller Running']);
  expect(shown(ADDONS, STORY)).toEqual([
    'Ingress controller Running',
    'CoreDNS',
    'Prometheus',
    'Filebeat',
    'Logstash',
  ]);
});

test('the subjects of a lesson step are never counted behind "+3"', () => {
  const pods = ['api', 'auth', 'billing', 'cache', 'cart', 'db', 'mail', 'queue', 'search', 'web'].flatMap(
    (app) => replicas(app, 3),
  );
  for (let count = 1; count <= 18; count += 1) {
    const subjects = pods.slice(-count).map(({ key }) => key);
    const { hidden } = arrangePods(pods, STORY, { pinned: [], highlighted: [], subjects });
    expect(hidden.filter(({ key }) => subjects.includes(key))).toEqual([]);
  }
});

test("a subject's name is not cut, and a Pod at the end of a wire has a row to itself", () => {
  const pods = [pod('a'), pod('b'), pod('c'), pod('checkout-worker')];
  const keys = ['pods/default/checkout-worker'];
  expect(shown(pods, STORY, [], keys).join()).toContain('checkout-worker');
  const linked = ['pods/default/b'];
  const { slots, size } = arrangePods(pods, STORY, { pinned: [], highlighted: [], subjects: linked, linked });
  expect(size.width).toBeGreaterThan(STORY.width / 2);
  expect(slots.find(({ first }) => first.name === 'b')).not.toHaveProperty('isHalf', true);
});
