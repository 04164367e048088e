import { beforeAll, describe, expect, test } from 'vitest';
import type { KubeObject } from '../../kube/json/value.ts';
import type { Action } from '../../protocol/action.ts';
import { translatorFor } from '../kit/i18n.ts';
import { realEngine } from '../session/testing/real-engine.ts';
import { TraceWindow } from '../trace/trace-window.ts';
import { relationsAt } from '../trace/relations-at.ts';
import { marksOf } from './marks.ts';
import { rejectionAt } from './rejection.ts';
import { type Activity, activityAt } from './strip/activity.ts';
import { sentenceOf } from './strip/sentence.ts';
import { sceneOf } from './testing/scene-of.ts';
import { SHOP } from './testing/shop.ts';

const SECOND = 1_000_000;
const WEB = 'deployments.apps/default/web';
const CLAIM = 'persistentvolumeclaims/default/data-db-0';
const SCRIPT = [
  [12, 'apply -f shop.yaml'],
  [50, 'scale deployment web --replicas=3'],
  [70, 'scale deployment web --replicas=9'],
  [90, 'rollout restart deployment api'],
  [110, 'rollout restart deployment api'],
  [150, 'create deployment Shop --image=nginx'],
  [155, 'get pods'],
] as const;
const END = 160;
const trace = new TraceWindow();

beforeAll(async () => {
  const engine = realEngine();
  const journal = SCRIPT.map(([second, line]) => {
    const action: Action = {
      kind: 'kubectl',
      session: 't1',
      line: `kubectl ${line}`,
      files: { 'shop.yaml': SHOP },
    };
    return { atUs: second * SECOND, action };
  });
  await new Promise<void>((done) => {
    engine.onUpdate((update) => {
      if (update.kind !== 'trace') return;
      trace.apply(update);
      if (trace.frontierUs >= END * SECOND) done();
    });
    engine.post({
      kind: 'start',
      id: 1,
      record: { version: 1, seed: 1, preset: 'ha', journal },
      untilUs: END * SECOND,
    });
  });
}, 120_000);

function sceneAt(second: number, options: Parameters<typeof sceneOf>[1] = {}) {
  const us = second * SECOND;
  const versionsOf = (key: string) =>
    trace.objectHistory(key).flatMap(({ atUs, object }) => (atUs <= us ? [object as KubeObject | null] : []));
  return sceneOf(relationsAt(trace, us).index.all, { versionsOf, ...options });
}

const namesOf = (...args: Parameters<typeof sceneAt>) =>
  sceneAt(...args).cards.map(({ content: { kind, name } }) => `${kind} ${name}`);
const contentAt = (second: number, key: string) =>
  sceneAt(second).cards.find(({ id }) => id === key)?.content;

describe('the graph', () => {
  test('hides system objects until they are needed or asked for', () => {
    expect(namesOf(11)).toEqual([]);
    expect(namesOf(49)).toContain('StorageClass local-path');
    expect(namesOf(49)).not.toContain('ConfigMap kube-root-ca.crt');
    expect(namesOf(49, { showSystem: true })).toContain('Service kubernetes');
  });

  test('draws one edge to a ConfigMap, from the Deployment', () => {
    const edges = sceneAt(49).edges.filter(({ to }) => to === 'configmaps/default/web-config');
    expect(edges).toMatchObject([{ from: WEB, labelLines: ['envFrom'] }]);
  });

  test('beside the terminal, everything fits into three columns', () => {
    const { cards, layout } = sceneAt(49, { form: 'narrow' });
    const rectOf = (key: string) => layout.cards.get(key) ?? expect.fail(`${key} has no card`);
    const [ingress, service] = [
      rectOf('ingresses.networking.k8s.io/default/shop'),
      rectOf('services/default/web'),
    ];
    expect(cards).toHaveLength(sceneAt(49).cards.length);
    expect(new Set([...layout.cards.values()].map(({ x }) => x)).size).toBe(3);
    expect(ingress.x).toBe(service.x);
    expect(ingress.y + ingress.fullHeight).toBeLessThan(service.y);
  });

  test.each([
    ['wide', ['ConfigMap', 'Deployment', 'ReplicaSet', 'Pod', 'Service', 'Ingress']],
    ['narrow', ['Deployment', 'Pod', 'Service']],
    ['narrow', ['ReplicaSet', 'Pod', 'Ingress']],
  ] as const)('reads from left to right in the %s form: %j', (form, kinds) => {
    const { cards, layout } = sceneAt(49, { form });
    const xs = kinds.map((kind) => {
      const card = cards.find(({ content }) => content.kind === kind) ?? expect.fail(`no ${kind}`);
      return Number(layout.cards.get(card.id)?.x);
    });
    expect(xs).toEqual([...new Set(xs)].sort((a, b) => a - b));
  });

  test('writes a selector left of its Service, towards the Pods', () => {
    const { edges, layout } = sceneAt(49);
    const service = 'services/default/web';
    const label = layout.routes.get(edges.find(({ from }) => from === service)?.id ?? '')?.label;
    expect(label?.anchor).toBe('end');
    expect(label?.x).toBeLessThan(Number(layout.cards.get(service)?.x));
  });

  test('explains a wrong selector in the lane of the Pods that it meant', () => {
    const card = sceneAt(49).cards.find(({ id }) => id === 'services/default/api');
    expect(card?.lane.id).toBe('default/api');
    expect(card?.content.faults).toEqual(['`app=aip` matches nothing', 'Closest: `app=api`']);
    expect(contentAt(49, 'ingresses.networking.k8s.io/default/shop')?.paths).toMatchObject([
      { host: 'shop.example.com', path: '/', status: { word: 'Ready' } },
      { path: '/api', status: { word: 'No endpoints' } },
    ]);
  });

  test('shows the change of the desired count only while it is under way', () => {
    expect(contentAt(50.3, WEB)?.lines).toMatchObject([{ strong: '2/3', end: 'desired 2 → 3' }]);
    expect(contentAt(69, WEB)?.lines).toMatchObject([{ strong: '3/3', end: undefined }]);
  });

  test('stacks many replicas and old ReplicaSets', () => {
    expect(namesOf(END)).toEqual(expect.arrayContaining(['Pod 9 Pods', 'ReplicaSet 2 old ReplicaSets']));
    const expanded = namesOf(END, { choices: new Map([['default/web', 'expanded']]) });
    expect(expanded.filter((name) => name.startsWith('Pod web-'))).toHaveLength(9);
  });

  test('stacks the Pods of healthy apps when room is short', () => {
    const short = { room: { width: 960, height: 300 }, problems: new Set(['services/default/api']) };
    expect(namesOf(49, short).filter((name) => /^Pod (?:\d|api)/.test(name))).toHaveLength(3);
    expect(namesOf(49)).not.toContain('Pod 2 Pods');
  });

  test('leaves out volumes but not claims when height is short, unless one is selected', () => {
    const room = { width: 2000, height: 300 };
    const { cards, lanes, edges } = sceneAt(49, { room });
    expect(cards.filter(({ id }) => /^(?:persistent|storage)/.test(id)).map(({ id }) => id)).toEqual([CLAIM]);
    expect(edges.find(({ to }) => to === CLAIM)?.from).toBe('statefulsets.apps/default/db');
    expect(lanes.find(({ id }) => id === 'default/db')).toMatchObject({ action: 'expand', omittedCount: 2 });
    expect(namesOf(49, { room, pinned: new Set([CLAIM]) })).toContain('StorageClass local-path');
  });

  test('makes room for a diagnosis by leaving out unrelated configuration', () => {
    const config = 'configmaps/default/web-config';
    const narrow = { room: { width: 880, height: 2000 }, pinned: new Set([config]) };
    expect(namesOf(49, narrow)).toContain('Secret db-credentials');
    const { layout } = sceneAt(49, { ...narrow, hasChain: true });
    expect(layout.cards.has('secrets/default/db-credentials')).toBe(false);
    expect(layout.cards.get(config)?.x).toBe(layout.cards.get(WEB)?.x);
  });

  test('reports a rejected command, also after commands that only read', () => {
    expect(rejectionAt(trace, 149 * SECOND)).toBeNull();
    expect(rejectionAt(trace, END * SECOND)?.error).toContain('Invalid value: "Shop"');
  });

  test('filters to the apps with a problem, or to the neighbours of an object', () => {
    const problems = new Set(['services/default/api']);
    const troubled = namesOf(49, { problems, filter: { onlyProblems: true } });
    expect(troubled).toEqual(expect.arrayContaining(['Ingress shop', 'Service api', 'Deployment api']));
    expect(troubled).not.toContain('Deployment web');
    const near = namesOf(49, { filter: { around: 'secrets/default/db-credentials' } });
    expect(near.toSorted()).toEqual(['Deployment api', 'Secret db-credentials', 'StatefulSet db']);
  });
});

describe('the control plane strip', () => {
  const say = (activity: Activity) => {
    const kind =
      ['kube-scheduler', 'kubelet'].find((one) => activity.part.includes(one.replace('kube-', ''))) ?? '';
    const sentence = sentenceOf(
      activity,
      { kind, title: activity.part, machine: 'NODE' },
      translatorFor('en'),
    );
    return sentence
      .join('')
      .replaceAll(/web-[\w-]+/g, 'NAME')
      .replace(/node-\d/, 'NODE');
  };
  const activitiesAfter = (second: number) =>
    trace
      .eventsBetween(second * SECOND, (second + 10) * SECOND)
      .flatMap(({ atUs }) => activityAt(trace, atUs, { showSystem: false, isLive: false }) ?? []);

  test('names each component that acts on a scale command, in order', () => {
    const expected = [
      'kubectl scaled Deployment web from 2 to 3 replicas.',
      'The Deployment controller scaled ReplicaSet NAME from 2 to 3 replicas.',
      'The ReplicaSet controller asks to create a new Pod: it found 2 of 3 desired replicas.',
      'The ReplicaSet controller created Pod NAME: it found 2 of 3 desired replicas.',
      'The scheduler bound Pod NAME to NODE.',
      'The kubelet on NODE updated the status of Pod NAME: Running.',
      'The EndpointSlice controller updated EndpointSlice NAME: 3 ready endpoints.',
    ];
    const said = [...new Set(activitiesAfter(50).map(say))];
    expect(
      said.filter((sentence) => expected.includes(sentence)),
      said.join('\n'),
    ).toEqual(expected);
  });

  test('attributes every write of the controller manager to a controller', () => {
    const writes = [12, 70, 90]
      .flatMap(activitiesAfter)
      .filter(({ part }) => part.includes('controller-manager'));
    const creators = writes.filter(({ kind, operation }) => kind === 'Pod' && operation === 'create');
    expect(new Set(creators.map(({ controller }) => controller))).toEqual(
      new Set(['replicaset', 'statefulset']),
    );
    expect(writes.filter(({ controller }) => controller === undefined)).toEqual([]);
  });

  test('lights the new Pod and the edge from its ReplicaSet', () => {
    const activity = activitiesAfter(50).find(({ kind, code }) => kind === 'Pod' && code === 201) ?? null;
    const scene = sceneAt(51);
    const marks = marksOf(scene, {
      selected: null,
      highlighted: [],
      activity,
      chain: undefined,
      rootCauses: [],
    });
    expect(scene.cards.filter(({ id }) => marks.ofCard(id).isLit)).toMatchObject([
      { content: { kind: 'Pod' } },
    ]);
    expect(scene.edges.filter(({ id }) => marks.litEdges.has(id))).toMatchObject([
      { type: 'owns', to: activity?.key },
    ]);
  });

  test('lingers in Live, and then goes quiet', () => {
    const options = { showSystem: false, isLive: true };
    expect(activityAt(trace, 50.5 * SECOND, options)?.operation).toBe('bind');
    expect(activityAt(trace, 69 * SECOND, options)).toBeNull();
  });
});
