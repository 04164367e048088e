/** The architecture at one instant, as plain data with translated text and no sizes. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { ActiveFault } from '../../../protocol/fault.ts';
import type { LinkEntry, RosterEntry } from '../../../protocol/update.ts';
import type { Translate } from '../../kit/i18n.ts';
import { balancerAddressAt } from '../../cluster-model/traffic/cloud-balancer.ts';
import { nodeStateAt } from '../../cluster-model/nodes/node-state.ts';
import { podView } from '../../cluster-model/pods/pod-view.ts';
import type { Pair } from '../../cluster-model/components/severed.ts';
import { type Topology, topologyOf } from '../../cluster-model/components/topology.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import type { Emphasis, NamedPod } from '../../shapes/poses/cluster-pose.ts';
import { namedPodOf } from '../../pictures/cluster/pose/pods.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { nameOf as shortNameOf } from '../../story/poses/names.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { clientsAt } from '../../trace/traffic/responses.ts';
import { appColoursOf } from '../../widgets/objects/app-colour.ts';
import { faultOn } from '../card-actions.ts';
import { type FocusInput, focusOf, subjectsOfCard } from '../focus.ts';
import { type Card, cardsAlong, findCard, inventoryOf } from '../model/inventory.ts';
import { seenPairsAt } from '../model/links.ts';
import { type Step, trailColourOf } from '../storylines/step.ts';
import '../../cluster-model/texts.ts';
import '../../cluster-model/scene-texts.ts';
import '../texts.ts';

/** A record in etcd, or a watcher's copy of it. */
export interface SheetView {
  readonly key: string;
  readonly kind: string;
  readonly name: string;
  readonly field: string;
  readonly colour: string;
  /** The storyline has not reached it, so only its place is kept. */
  readonly isAwaited: boolean;
}

export interface CardPose extends Omit<Card, 'pod'> {
  readonly title: string;
  readonly role: string;
  readonly label: string;
  readonly keys: readonly string[];
  readonly emphasis: Emphasis;
  readonly note: Note | undefined;
  readonly block: NamedPod | undefined;
  readonly isLeader: boolean;
  readonly isAwaited: boolean;
  readonly copy: SheetView | undefined;
  /** In a kernel: the Services whose rules the storyline passes. */
  readonly services: readonly string[];
  /** The links of its wire to kube-apiserver. */
  readonly pairs: readonly Pair[];
}

export interface TrailPose {
  /** Card IDs. */
  readonly stops: readonly string[];
  readonly label: string;
  readonly colour: string;
  readonly isWatch: boolean;
  readonly isFailure: boolean;
  /** The colour of the record that it carries. */
  readonly sheet: string | undefined;
  /** Set for a connection, which has no number. */
  readonly subjects?: readonly string[];
}

export interface ArchitecturePose {
  readonly cards: readonly CardPose[];
  readonly planeTitle: string;
  readonly records: readonly SheetView[];
  readonly responses: readonly boolean[];
  readonly trails: readonly TrailPose[];
  /** The index of the storyline's step; the number of steps once all have played. */
  readonly current: number;
}

export interface World {
  readonly trace: TraceWindow;
  readonly roster: readonly RosterEntry[];
  readonly links: readonly LinkEntry[];
  /** A federation's clusters with Karmada first, and the one that is drawn. */
  readonly clusters: readonly string[];
  readonly cluster: string;
}

export interface Direction extends Partial<Omit<FocusInput, 'seen'>> {
  readonly current?: number;
  /** A lesson leaves out what its cluster does not have. */
  readonly isLesson?: boolean;
}

const RESPONSES_MAX = 5;

export const nameOf = ({ name, kind, aliases }: Omit<Card, 'pod'>, t: Translate): string =>
  name || t.say({ code: `architecture.name.${kind}`, params: { n: aliases.length } });

function faultTarget({ fault }: ActiveFault): readonly string[] {
  if ('machine' in fault) return [`nodes/${fault.machine}`];
  return 'part' in fault ? [fault.part] : [];
}

function isLeader(trace: TraceWindow, us: number, id: string): boolean {
  const state = trace.viewStateAt(id, us);
  if (state === undefined || state.status === 'stopped') return false;
  const { detail } = state;
  return detail.kind === 'etcd' ? detail.role === 'Leader' : 'leader' in detail && detail.leader === true;
}

export function cardsAt(
  { trace, roster, clusters, cluster }: World,
  us: number,
  pinned: readonly string[] = [],
): readonly Card[] {
  return inventoryOf({
    roster,
    pinned,
    pods: trace.objectsAt(us, 'pods/'),
    leaders: roster
      .filter(({ id }) => /^kube-(?:sched|contr)/.test(id) && isLeader(trace, us, id))
      .map(({ id }) => id),
    otherClusters: clusters.length === 0 ? null : clusters.slice(1).filter((name) => name !== cluster),
    hasCloudBalancer: balancerAddressAt(trace, us) !== '',
  });
}

interface Reading {
  readonly trace: TraceWindow;
  readonly us: number;
  readonly t: Translate;
  readonly topology: Topology;
  readonly steps: readonly Step[];
  readonly current: number;
}

/** A step's result is what the cluster has when the next step begins, or once its write is confirmed. */
function heldUsOf({ steps, us }: Reading, index: number): number {
  const confirmed = steps.slice(0, index + 1).map(({ heldUs = 0 }) => heldUs);
  return Math.min(us, Math.max(steps[index + 1]?.atUs ?? us, ...confirmed));
}

function sheetOf(reading: Reading, key: string, index: number): SheetView | undefined {
  const { trace, t } = reading;
  const then = trace.objectAt(key, heldUsOf(reading, index))?.object;
  const object = (then ?? trace.objectHistory(key).find((one) => one.object)?.object) as
    | KubeObject
    | undefined;
  if (object === undefined) return undefined;
  const { kind, spec } = object as Pod & { readonly spec?: { readonly replicas?: number } };
  const field =
    kind === 'Pod'
      ? spec.nodeName || t('architecture.noNode')
      : spec.replicas === undefined
        ? ''
        : `replicas: ${spec.replicas}`;
  return {
    key,
    kind,
    field,
    name: kind === 'Pod' ? appOf(object).name : shortNameOf(object),
    colour: appColoursOf(trace)(appOf(object)),
    isAwaited: then === undefined,
  };
}

function noteOf({ trace, us, t, topology }: Reading, card: Card): Note | undefined {
  const machine = card.kind === 'node' ? topology.machines.find(({ name }) => name === card.name) : undefined;
  if (machine) {
    const { word, fault, isHeard, isCordoned } = nodeStateAt(t, trace, us, machine);
    const text = [fault, word, isCordoned ? t('canvas.node.cordoned') : ''].filter(Boolean).join(' · ');
    return text === 'Ready' ? undefined : { text, tone: fault !== '' || !isHeard ? 'bad' : 'warning' };
  }
  const fault = faultOn(trace, us, card);
  if (fault !== null) return { text: t(`canvas.fault.${fault}`), tone: 'bad', icon: 'fault' };
  const role = viewStateDetailOf(trace.viewStateAt(card.id, us), 'etcd')?.role;
  return role?.endsWith('Candidate') ? { text: t('canvas.members.votes'), tone: 'warning' } : undefined;
}

/** The storyline's Pod is drawn as it was at the step, and reaches its node only with the watch event. */
function blockOf(reading: Reading, { id, pod }: Card, isOff: boolean): Pick<CardPose, 'block' | 'isAwaited'> {
  const { trace, t, steps, current } = reading;
  if (pod === undefined) return { block: undefined, isAwaited: false };
  const arrival = steps.findIndex(
    ({ record, stops }) => record === id && stops.at(-1)?.startsWith('kubelet/'),
  );
  const then =
    arrival >= 0 && current === arrival ? trace.objectAt(id, heldUsOf(reading, current)) : undefined;
  const colour = appColoursOf(trace)(pod.app);
  const now = namedPodOf(t, pod, colour, isOff);
  return {
    block: then
      ? { ...namedPodOf(t, podView(id, then.object, undefined, true), colour, isOff), words: now.words }
      : now,
    isAwaited: current < arrival,
  };
}

/** What a watcher in the control plane has received. */
function copyOf(reading: Reading, cards: readonly Card[], card: Card): SheetView | undefined {
  const { steps, current } = reading;
  const watched = steps.findIndex(
    ({ isWatch, record, stops }) => isWatch && record && findCard(cards, stops.at(-1) ?? '') === card,
  );
  const copy =
    card.node === '' && watched >= 0
      ? sheetOf(reading, steps[watched]?.record ?? '', Math.max(watched, current - 1))
      : undefined;
  return copy && { ...copy, isAwaited: current < watched };
}

function cardPoseOf(reading: Reading, cards: readonly Card[], card: Card, emphasis: Emphasis): CardPose {
  const { trace, us, t, topology, steps } = reading;
  const { pod: _pod, ...own } = card;
  const [title, note] = [nameOf(card, t), noteOf(reading, card)];
  const [role, pod] = [
    `architecture.role.${card.isAbsent ? 'absent' : card.kind}`,
    blockOf(reading, card, faultOn(trace, us, card) === 'power-off'),
  ];
  const wired = topology.cardOf(card.kind === 'node' ? `kubelet/${card.name}` : card.id);
  const name = card.isReplica ? `kube-apiserver ${title}` : title;
  return {
    ...own,
    ...pod,
    title,
    note,
    emphasis,
    role: t.has(role) ? t.say({ code: role }) : '',
    label:
      card.kind === 'app'
        ? (pod.block?.label ?? '')
        : [name, note?.text, card.kind !== 'node' && card.node.slice('nodes/'.length)]
            .filter(Boolean)
            .join(', '),
    keys: subjectsOfCard(card),
    isLeader: card.kind === 'etcd' && isLeader(trace, us, card.id),
    copy: copyOf(reading, cards, card),
    services: steps.flatMap(({ service, stops }) =>
      service && card.kind === 'kernel' && stops.includes(card.id) ? [service] : [],
    ),
    pairs: (card.node === '' || card.kind === 'node') && wired ? topology.pairsOf(wired) : [],
  };
}

export function architecturePoseOf(
  world: World,
  us: number,
  direction: Direction,
  t: Translate,
): ArchitecturePose {
  const { trace, roster, links, cluster } = world;
  const { layer, subjects = [], steps = [], current = steps.length, isLesson } = direction;
  const faulty = trace.faultsAt(us).flatMap(faultTarget);
  const hasMembers = layer === 'federation' || subjects.some((one) => /karmada|^cluster\//.test(one));
  const cards = cardsAt(world, us, [
    ...subjects.flatMap((subject) => subject.split('~')),
    ...faulty,
    ...steps.flatMap(({ stops, about = [] }) => [...stops, ...about]),
  ]).filter(({ kind, isAbsent }) => hasMembers || !(kind === 'member' || (isLesson && isAbsent)));
  const { wires, lit } = focusOf(cards, {
    layer,
    subjects,
    steps,
    seen: steps.length > 0 ? [] : seenPairsAt(trace, us),
    affected: direction.affected ? [...direction.affected, ...faulty] : null,
  });
  const reading = { trace, us, t, steps, current, topology: topologyOf(roster, links) };
  const idsAlong = (stops: readonly string[]) => cardsAlong(cards, stops).map(({ id }) => id);
  const planeTitle = t('scene.controlPlane');
  return {
    current,
    cards: cards.map((card) =>
      cardPoseOf(reading, cards, card, lit.size === 0 ? 'normal' : lit.has(card) ? 'subject' : 'muted'),
    ),
    planeTitle: cluster ? `${cluster} · ${planeTitle}` : planeTitle,
    records: [...new Set(steps.flatMap(({ record }) => record ?? []))].flatMap(
      (key) => sheetOf(reading, key, current) ?? [],
    ),
    responses: (clientsAt(trace, us)?.recent ?? []).slice(-RESPONSES_MAX).map((code) => /^[23]/.test(code)),
    trails: [
      ...steps.map(({ stops, label, isWatch = false, isFailure = false, record }, i) => ({
        label,
        isWatch,
        isFailure,
        stops: idsAlong(stops),
        colour: trailColourOf(layer ?? 'control', isFailure),
        sheet: record && sheetOf(reading, record, i)?.colour,
      })),
      ...wires.map(({ from, to, flow, layer: own, subjects: keys }) => ({
        label: '',
        isWatch: flow === 'watch',
        isFailure: false,
        stops: idsAlong([from.id, to.id]),
        colour: trailColourOf(own),
        sheet: undefined,
        subjects: keys,
      })),
    ],
  };
}
