/** The nodes at one instant. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { milliValueOf } from '../../../../kube/notation/quantity.ts';
import { isPodTerminal } from '../../../../kube/pods/pod-status.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import { milliCpuToCores } from '../../../narration/decision/captions.ts';
import type { DecidedNode } from '../../../narration/decision/checks.ts';
import { asLessonStep } from '../../../narration/story-step.ts';
import { appColoursOf } from '../../../widgets/objects/app-colour.ts';
import { nodeFactText } from '../../../cluster-model/nodes/node-fact.ts';
import { type NodeState, nodeStateAt } from '../../../cluster-model/nodes/node-state.ts';
import type { StoredPod } from '../../../cluster-model/pods/pod-groups.ts';
import { countByStatus, isFoldable } from '../../../cluster-model/pods/pod-view.ts';
import { decisionOf } from '../../../cluster-model/steps/step-decision.ts';
import { VERDICTS } from '../../../cluster-model/steps/subjects.ts';
import { cardOfNode, type Machine } from '../../../cluster-model/components/topology.ts';
import { type VolumeMove, volumeMovesBetween, volumesAt } from '../../../cluster-model/pods/volumes.ts';
import { scenePodOf } from '../../../story/poses/node-usage.ts';
import { rejectionOf } from '../../../story/poses/rejection.ts';
import { scoreTableOf } from '../../../story/poses/scores.ts';
import type { Fact, MachineView, PartView, VolumeView } from '../../../shapes/poses/cluster-pose.ts';
import type { Note } from '../../../shapes/poses/pose.ts';
import type { IconName } from '../../../shapes/icons.ts';
import { barriersOf } from '../../../story/poses/nodes.ts';
import { emphasisOf, faultNoteOf, labelOf, type Moment } from './moment.ts';
import { podReader } from './pods.ts';

/** With more nodes, a line above them counts the Pods. */
const UNCOUNTED_NODES_MAX = 6;

function notesOf(
  { t, unfolded }: Moment,
  { word, fault, isHeard, isStale }: NodeState,
  node: KubeObject | undefined,
): readonly Note[] {
  const text = [fault, isStale ? t('clusterScene.stillReady') : word === 'Ready' ? '' : word]
    .filter(Boolean)
    .join(' · ');
  const state: Note = { text, tone: fault || !isHeard ? 'bad' : 'warning', ...(fault && { icon: 'fault' }) };
  return [
    ...(text === '' ? [] : [state]),
    ...(node && !unfolded.facts.includes('taints') ? barriersOf(node, t) : []),
  ];
}

/** A full track is the node's allocatable CPU. */
function cpuOf(
  { t, trace, focus }: Moment,
  node: Node | undefined,
  pods: readonly StoredPod[],
): MachineView['cpu'] {
  const capacity = milliValueOf(node?.status?.allocatable?.['cpu']);
  const byColour = new Map<string, number>();
  let requested = 0;
  for (const { app, requests } of pods.flatMap(({ object }) =>
    isPodTerminal(object) ? [] : [scenePodOf(object)],
  )) {
    const colour = appColoursOf(trace)(app);
    if (requests.milliCpu > 0) byColour.set(colour, (byColour.get(colour) ?? 0) + requests.milliCpu);
    requested += requests.milliCpu;
  }
  // In a lesson, an empty gauge is beside the point.
  if (requested === 0 && focus?.step.kind === 'lesson') return undefined;
  return {
    text: t('clusterScene.cpu', {
      requested: Number(milliCpuToCores(requested).toFixed(1)),
      cpu: milliCpuToCores(capacity),
    }),
    shares: [...byColour].map(([colour, amount]) => [colour, amount / Math.max(1, capacity, requested)]),
  };
}

/** While the scheduler decides, each node has its verdict or its score. */
function verdictsOf({ trace, t, focus }: Moment): ReadonlyMap<string, readonly Fact[]> {
  const made = focus && decisionOf(trace, focus.step);
  const pod =
    made &&
    (trace.objectAt(`pods/${made.decision.pod}`, made.decision.startedAtUs)?.object as Pod | undefined);
  if (!made || !pod) return new Map();
  const { decision, stage } = made;
  const totals = new Map(scoreTableOf(decision).rows.map(({ node, total }) => [node, total]));
  const best = Math.max(1, ...totals.values());
  const verdictOf = (node: DecidedNode): Omit<Fact, 'subject'> => {
    const reason = rejectionOf(t, node, pod)?.title;
    if (reason !== undefined) return { text: reason, tone: 'bad' };
    // With a single feasible node, the scheduler skips scoring.
    if (stage === 'filter' || node.scores.length === 0) return { text: t('scene.fits'), tone: 'good' };
    const isChosen = stage === 'choice' && node.name === decision.chosen;
    const total = totals.get(node.name) ?? 0;
    const tie = isChosen && decision.tied.length > 1 ? ` · ${t('scene.tie')}` : '';
    return {
      text: `${t('clusterScene.score')} ${total}${tie}`,
      tone: isChosen ? 'good' : 'plain',
      share: total / best,
    };
  };
  return new Map(decision.nodes.map((node) => [node.name, [{ ...verdictOf(node), subject: VERDICTS }]]));
}

function programsOf(
  moment: Moment,
  { name: node, kubelet, runtime, proxy }: Machine,
  isOff: boolean,
): readonly PartView[] {
  const { t, viewing, unfolded, subjects } = moment;
  const hidden = unfolded.hiddenParts
    .filter((part) => part.endsWith(`/${node}`))
    .sort((a, b) => Number(a.startsWith('kernel/')) - Number(b.startsWith('kernel/')));
  const parts: readonly (readonly [PartId | undefined, IconName])[] = [
    [kubelet, 'kubelet'],
    [runtime, 'container'],
    [proxy, 'proxy'],
    ...hidden.map((part) => [part, 'program'] as const),
  ];
  const all = parts.flatMap(([part, icon]): readonly PartView[] => {
    if (part === undefined) return [];
    const [name, note] = [part.split('/')[0] ?? part, faultNoteOf(moment, part)];
    const label = note
      ? t('canvas.label.partFault', { name, part, word: note.text })
      : t('canvas.label.part', { name, part });
    return [{ part, name, icon, note, label, isSubject: subjects.has(part) }];
  });
  const isOpen =
    viewing.isOpen || all.some(({ isSubject, note }, i) => isSubject || (i > 0 && note && !isOff));
  // A question must not single out its answer.
  if (isOpen && asLessonStep(moment.focus?.step)?.asksForCard)
    return all.map((program) => ({ ...program, isSubject: true }));
  return isOpen ? all : all.slice(0, 1);
}

/** In a lesson step, a volume that follows its Pod leaves an outline on its old node. */
export const volumeMovesOf = ({ trace, us, focus }: Moment): readonly VolumeMove[] =>
  focus?.step.kind === 'lesson'
    ? volumeMovesBetween(trace, focus.step.atUs, Math.min(us, focus.step.standUs))
    : [];

function volumesOf(moment: Moment): ReadonlyMap<string, readonly VolumeView[]> {
  const { trace, us, t, cluster, subjects } = moment;
  const present = volumesAt(trace, us).map(({ keys, name, size, phase, node, pods }) => {
    const user = cluster.get(pods[0] ?? '');
    return {
      node,
      name,
      pods,
      id: `volume:${name}`,
      note: phase === 'Bound' ? size : phase,
      colour: user ? cluster.colourOf(user) : 'var(--t2)',
      isSubject: keys.some((key) => subjects.has(key)),
      target: {
        kind: 'object',
        id: keys[0] ?? '',
        keys,
        label: t('clusterScene.volume', { name, size, phase }),
      } as const,
    };
  });
  const left = volumeMovesOf(moment).map(({ name, from }) => ({
    node: from,
    name,
    pods: [],
    id: `left:${name}`,
    note: '',
    colour: 'var(--t3)',
    isSubject: true,
    target: undefined,
  }));
  return groupBy([...present, ...left], ({ node }) => node);
}

/** `serving` are the Pods behind the Service that the users call. */
export function machinesOf(moment: Moment, serving: readonly string[]): readonly MachineView[] {
  const { trace, us, t, topology, unfolded, viewing, cluster } = moment;
  const [podsOn, verdicts, volumes] = [podReader(moment, serving), verdictsOf(moment), volumesOf(moment)];
  const isSparse = topology.machines.every(({ name }) => (moment.pods.get(name)?.length ?? 0) <= 2);
  const isOn = viewing.systemPods === 'shown';
  return topology.machines.map((machine) => {
    const { name } = machine;
    const [key, card] = [`nodes/${name}`, cardOfNode(name)];
    const [node, stored, state] = [
      cluster.index.get<Node>(key),
      moment.pods.get(name) ?? [],
      nodeStateAt(t, trace, us, machine),
    ];
    const [pods, notes] = [podsOn(machine, state), notesOf(moment, state, node)];
    const count = viewing.systemPods === 'always' ? 0 : stored.filter(({ view }) => isFoldable(view)).length;
    const facts = unfolded.facts.map(
      (subject): Fact => ({
        subject,
        text: node
          ? nodeFactText(
              subject,
              node,
              stored.map(({ object }) => object),
              t,
            )
          : '',
        ...(subject === 'taints' ? { tone: 'warning', icon: 'barrier' } : { tone: 'plain' }),
      }),
    );
    return {
      name,
      evidence: cluster.evidenceOf(key),
      pods,
      notes: notes.filter(({ text }) => text !== verdicts.get(name)?.[0]?.text),
      isSparse,
      emphasis: emphasisOf(moment, card),
      cpu: cpuOf(moment, node, stored),
      volumes: volumes.get(name) ?? [],
      facts: [...facts.filter(({ text }) => text !== ''), ...(verdicts.get(name) ?? [])],
      programs: programsOf(moment, machine, state.isOff),
      emptyText: t('clusterScene.noPods'),
      system:
        count === 0
          ? undefined
          : { count, isOn, label: t(isOn ? 'canvas.system.hide' : 'canvas.system.show', { n: count }) },
      target: {
        kind: 'object',
        id: key,
        card,
        label: labelOf(
          name,
          state.fault === '' && state.word === 'Ready' ? state.word : '',
          ...notes.map(({ text }) => text),
        ),
        region: t('canvas.label.node', { name, status: state.word, pods: pods.length }),
      },
    };
  });
}

export function summaryOf({ t, topology: { machines }, pods }: Moment): readonly string[] {
  if (machines.length <= UNCOUNTED_NODES_MAX) return [];
  const own = [...pods.values()].flatMap((list) => list.flatMap(({ view }) => (view.isSystem ? [] : [view])));
  return [
    t('canvas.nodes.title', { n: machines.length }),
    t('canvas.summary.title', { n: own.length }),
    ...countByStatus(own).map(([status, count]) => `${count} ${t(`clusterScene.status.${status}`)}`),
  ];
}
