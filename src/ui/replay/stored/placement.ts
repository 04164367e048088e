/** What a change to a Node's taints, cordon or labels means for new Pods. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { isPodActive, isPodReady } from '../../../kube/pods/pod-status.ts';
import { isSystemObject } from '../../../kube/relations/app.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Caption, countOf, fact, phrasing } from '../../../protocol/cited-text.ts';
import { type Evidence, inferred, stored } from '../../../protocol/evidence.ts';
import { CORDON_TAINT } from '../../../scheduling/nodes.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { isDown } from '../parts/places.ts';
import { caption } from '../parts/texts.ts';
import { labelChangesOf } from './lines.ts';
import type { Scene } from './links.ts';
import { isNodeTopic, type NodeTopic, topicOf } from './topics.ts';

/** A label, a taint or the cordon, and what it does to a Pod that does not tolerate it. */
export interface Mark {
  readonly text: string;
  readonly key: string;
  /** Of a label. */
  readonly value?: string;
  readonly effect: 'cordon' | 'taint' | 'avoided' | 'label';
}

/** Each list has the state before the command and after it. */
export interface Placement {
  readonly name: string;
  readonly topic: NodeTopic;
  readonly versions: readonly Evidence[];
  readonly marks: readonly (readonly Mark[])[];
  /** Imagined Pods. The change is about the first. */
  readonly probes: readonly {
    readonly spec: string;
    readonly inferences: readonly Evidence[];
    readonly verdicts: readonly (Exclude<Mark['effect'], 'label'> | 'NodeAffinity' | 'allowed')[];
  }[];
  readonly pods: readonly Pod[];
  readonly isSchedulerDown: boolean;
}

const HOSTNAME = 'kubernetes.io/hostname';
const OBSTACLES = ['cordon', 'taint', 'avoided'] as const;

function marksOf({ spec, metadata }: Node, keys: readonly string[]): readonly Mark[] {
  const labels = Object.entries(metadata.labels ?? {}).filter(([key]) => keys.includes(key));
  // A controller mirrors the cordon in this taint.
  const taints = (spec.taints ?? []).filter(({ key }) => key !== CORDON_TAINT);
  return [
    ...labels.map(([key, value]): Mark => ({ text: `${key}=${value}`, key, value, effect: 'label' })),
    ...(spec.unschedulable ? [{ text: 'unschedulable', key: CORDON_TAINT, effect: 'cordon' } as const] : []),
    ...taints.map(
      ({ key, value, effect }): Mark => ({
        text: `${key}${value ? `=${value}` : ''}:${effect}`,
        key,
        effect: effect === 'PreferNoSchedule' ? 'avoided' : 'taint',
      }),
    ),
  ];
}

export const includes = (marks: readonly Mark[], { text }: Mark): boolean =>
  marks.some((one) => one.text === text);

/** Creates an imagined Pod, which may run only on this node. */
function testOf(
  { metadata }: KubeObject,
  tolerated: readonly Mark[],
  selected: Mark | undefined,
): string | undefined {
  const hostname = metadata.labels?.[HOSTNAME];
  const spec = {
    nodeSelector: { [HOSTNAME]: hostname, ...(selected && { [selected.key]: selected.value }) },
    ...(tolerated.length > 0 && { tolerations: tolerated.map(({ key }) => ({ key, operator: 'Exists' })) }),
  };
  return hostname && `kubectl run test --image=nginx:1.27 --overrides='${JSON.stringify({ spec })}'`;
}

export function placementOf(write: Write, scene: Scene): Placement | undefined {
  const [topic, { cluster, t }, name] = [topicOf(write, scene), scene, write.object.metadata.name ?? ''];
  if (!isNodeTopic(topic)) return undefined;
  const keys = labelChangesOf(write).map((line) => line.name);
  const marks = [write.before, write.after].map((node) => marksOf(node as Node, keys));
  const changed = marks
    .toReversed()
    .flat()
    .filter((mark) => !marks.every((all) => includes(all, mark)));
  if (changed.length === 0) return undefined;
  const versions = [write.before, write.after].map((node) => stored(write.key, node as Node));
  const probe = (spec: string, tolerated: readonly Mark[], selected?: Mark) => ({
    spec,
    inferences: [
      inferred('scheduling', [versions[0]]),
      inferred('scheduling', [versions[1]], testOf(write.object, tolerated, selected)),
    ],
    verdicts: marks.map((all) =>
      selected && !includes(all, selected)
        ? 'NodeAffinity'
        : (OBSTACLES.find((one) => all.some((mark) => mark.effect === one && !includes(tolerated, mark))) ??
          'allowed'),
    ),
  });
  const probes = {
    cordon: [probe('', [])],
    taint: [
      probe(t('replay.stored.node.intolerant'), []),
      probe(t('replay.stored.node.tolerant', { n: changed.length }), changed),
    ],
    placement: [
      ...changed.map((mark) => probe(`nodeSelector ${mark.text}`, [], mark)),
      probe(t('replay.stored.node.unselective'), []),
    ].slice(0, 2),
  }[topic];
  const pods = cluster.index
    .list<Pod>('pods')
    .flatMap(({ object }) => (object.spec.nodeName === name && isPodActive(object) ? object : []))
    .toSorted(
      (a, b) =>
        Number(isSystemObject(a)) - Number(isSystemObject(b)) ||
        Number(isPodReady(b)) - Number(isPodReady(a)),
    );
  return { name, topic, versions, marks, probes, pods, isSchedulerDown: isDown(cluster, 'kube-scheduler') };
}

export const admits = (verdict: string | undefined): boolean =>
  verdict === 'allowed' || verdict === 'avoided';

/** The picture has one node, so the caption counts them if the command has kept new Pods off several. */
export function closedNodesCaptionOf(all: readonly Placement[], { t }: Scene): Caption | undefined {
  const topic = all[0]?.topic;
  const isClosed = (one: Placement) => {
    const [was, is] = one.probes[0]?.verdicts ?? [];
    return one.topic === topic && admits(was) && !admits(is);
  };
  const closed = all.filter(isClosed);
  if (topic === undefined || closed.length < 2) return undefined;
  return caption('stored.node.closedSeveral', `stored.${topic}`, {
    n: countOf(closed.map(({ versions }) => versions[1] as Evidence)),
    pods: phrasing(t(`replay.stored.node.pods.${topic}`)),
  });
}

export function placementCaptionOf(placement: Placement, { t }: Scene): Caption {
  const { name, topic, versions, probes, isSchedulerDown } = placement;
  const [was, is] = probes[0]?.verdicts ?? [];
  const params = {
    name: fact(name, versions[1] as Evidence),
    pods: phrasing(t(`replay.stored.node.pods.${topic}`)),
  };
  if (!admits(is))
    return admits(was)
      ? caption('stored.node.closed', `stored.${topic}`, params)
      : caption('stored.node.still', 'stored.node.still', params);
  if (isSchedulerDown) return caption('stored.node.schedulerDown', 'stored.node.schedulerDown', params);
  if (is === 'avoided' && admits(was)) return caption('stored.node.avoided', 'stored.prefer', params);
  return caption(
    `stored.node.${admits(was) ? 'unavoided' : 'opened'}`,
    topic === 'placement' ? 'stored.placement' : 'stored.reopened',
    params,
  );
}
