/** Turns a story's writes into one numbered path: each component watches a record, and writes the next. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import { nodeNameOfPart } from '../../narration/captions/caption-names.ts';
import { compareNames } from '../../narration/decision/checks.ts';
import { TONES } from '../../shapes/basics.ts';
import type { Place } from '../../shapes/poses/pose.ts';
import { proxyMotions } from '../../story/motions/proxy.ts';
import { deliveriesOf, keysOf, placeOf, senderOf, verbOf } from '../../story/motions/sender.ts';
import { objectParams } from '../../story/motions/write.ts';
import { specOf } from '../../story/poses/fields.ts';
import { likenessOf, type Writes } from '../../story/writes/causal-groups.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import { isDown } from '../parts/places.ts';
import { isDeletion, type Result, type Trouble, type Verdict } from './verdict.ts';

export interface Hop {
  /** `local` is work on a node, which sends no request. */
  readonly kind: 'write' | 'watch' | 'local' | 'rejected';
  /** Its place in the path, from 0. */
  readonly index: number;
  readonly verb: string;
  readonly colour: string;
  /** What it writes, or the writes whose records it watches. */
  readonly writes: readonly Write[];
}

/** One component's turn. */
export interface Stage {
  /** `other` is a program in a Pod, or one outside the cluster. `folded` replaces several stages. */
  readonly place: Place | 'other' | 'folded';
  readonly name: string;
  readonly note: string;
  readonly hops: readonly Hop[];
  readonly nodes: readonly string[];
  /** The path stops here. */
  readonly isStop?: boolean;
}

export interface Path {
  readonly stages: readonly Stage[];
  readonly count: number;
  /** The first and the last step of a loop that is drawn once, from 1. */
  readonly loop: readonly [from: number, to: number] | undefined;
}

/** A command sends its requests in quick succession, whatever has begun to react. */
const SUCCESSION_IN_US = 500_000;
const NOTICEABLE_IN_US = 3_000_000;

const EFFECT_COLOURS: Readonly<Partial<Record<Write['effect'], string>>> = {
  ready: TONES.good,
  fail: TONES.bad,
  unschedulable: TONES.warning,
};

const unnumbered = (kind: Hop['kind'], verb: string, colour: string, writes: readonly Write[]): Hop => ({
  kind,
  index: 0,
  verb,
  colour,
  writes,
});

const isKubelet = ({ request }: Write): boolean => request.from.startsWith('kubelet/');
const times = (name: string, n: number): string => (n > 1 ? `${name} ×${n}` : name);
const sortedNodes = (parts: readonly string[]) =>
  [...new Set(parts.map(nodeNameOfPart))].toSorted(compareNames);

function siblingKeyOf(write: Write): string {
  if (write.isOwn) return `own ${isDeletion(write)}`;
  return isKubelet(write) ? `kubelet ${isDeletion(write)}` : likenessOf(write);
}

/** Siblings and repetitions are one group. A summary, such as a list of endpoints, counts when it is final. */
function groupsOf(writes: Writes): readonly Writes[] {
  const startUs = writes[0].event.atUs;
  const isBound = (key: string) => writes.some((write) => write.key === key && write.effect === 'bind');
  const orderOf = (group: Writes) => {
    const [{ isOwn, effect, event, key }] = group;
    const isAwaited = writes.some((one) => one.key === key && !one.isOwn && one.event.id < event.id);
    if (isOwn && !isAwaited && event.atUs - startUs < SUCCESSION_IN_US) return 0;
    return effect === 'endpoints' ? (group.at(-1) as Write).event.id : event.id;
  };
  // A Pod that waits only until its claim or its predecessor is there was never the point.
  const kept = writes.filter(({ effect, key }) => effect !== 'unschedulable' || !isBound(key));
  return ([...groupBy(kept, siblingKeyOf).values()] as unknown as Writes[]).toSorted(
    (a, b) => orderOf(a) - orderOf(b),
  );
}

/** The earlier writes whose records the group's sender reacted to. */
function watchedBy(group: Writes, earlier: readonly Writes[]): readonly Write[] {
  const [first] = group;
  if (first.isOwn) return [];
  const isAboutPods = first.object.kind === 'Pod' && (isKubelet(first) || first.effect === 'bind');
  const uids = new Set(group.map(({ object }) => object.metadata.uid));
  const triggers = new Set(group.map(({ trigger }) => trigger?.subject));
  const find = (test: (write: Write) => boolean) =>
    earlier.map((writes) => writes.filter(test)).findLast(({ length }) => length > 0);
  const own = isAboutPods ? find(({ object }) => uids.has(object.metadata.uid)) : undefined;
  return own ?? find(({ key }) => triggers.has(key)) ?? [];
}

function writeHop(group: Writes, result: Result): Hop {
  const [{ before }, { effect }] = [group[0], group.at(-1) as Write];
  const verbs = new Set(
    group.map(({ request, before: old }) => (request.verb === 'PATCH' && !old ? 'apply' : verbOf(request))),
  );
  const isRepeated = group[0].isOwn || effect === 'update';
  const count = isRepeated
    ? new Set(group.map(({ request }) => request.id)).size
    : new Set(group.map((write) => write.object.metadata.uid)).size;
  const colour = before === undefined ? colourOf(group, result) : (EFFECT_COLOURS[effect] ?? 'var(--now)');
  return unnumbered('write', times(verbs.size > 1 ? 'write' : ([...verbs][0] ?? ''), count), colour, group);
}

function colourOf(writes: readonly Write[], { cluster }: Result): string {
  const [colour, other] = new Set(writes.map(({ object }) => cluster.colourOf(object)));
  return colour !== undefined && other === undefined ? colour : TONES.plain;
}

const watchHops = (watched: readonly Write[], result: Result): readonly Hop[] =>
  watched.length > 0 ? [unnumbered('watch', 'watch', colourOf(watched, result), watched)] : [];

function noteOf(group: Writes, t: Translate): string {
  const [{ effect, before, after, trigger, request }] = group;
  const params = objectParams(group, t);
  if (isDeletion(group[0])) return t('replay.outcome.does.delete', params);
  const waitInUs = request.atUs - (trigger ?? request).atUs;
  if (effect === 'create' && waitInUs > NOTICEABLE_IN_US)
    return t('replay.outcome.does.later', { seconds: Math.round(waitInUs / 1_000_000) });
  if (effect === 'update' && specOf(before).replicas !== specOf(after).replicas)
    return t('replay.outcome.does.scale');
  if (effect === 'update' && placeOf(request.from) === 'scheduler') return t('replay.outcome.does.volume');
  const code = `replay.outcome.does.${effect}`;
  return t.has(code) ? t.say({ code, params }) : t('replay.outcome.does.status');
}

function actorOf(write: Write, t: Translate): Pick<Stage, 'place' | 'name'> {
  const { client, controllers } = senderOf(write, t).opens;
  const place = placeOf(write.request.from);
  // In a real cluster, a provisioner is a Pod.
  if (controllers) return { place: controllers.name ? 'other' : place, name: controllers.title ?? '' };
  if (client) return { place: write.isOwn ? place : 'other', name: client.name ?? '' };
  return { place, name: place === 'nodes' ? 'kubelet' : (write.request.from.split('/')[0] ?? '') };
}

function stageOf(group: Writes, earlier: readonly Writes[], result: Result): Stage {
  const [[first], { t }] = [group, result];
  const watched = watchedBy(group, earlier);
  const verb = t(isDeletion(first) ? 'replay.outcome.stop' : 'replay.outcome.start');
  const hasStarted = group.some(({ effect }) => effect !== 'fail');
  const isAtWork = isKubelet(first) && first.object.kind === 'Pod' && watched.length > 0;
  return {
    ...actorOf(first, t),
    note: noteOf(group, t),
    nodes: isKubelet(first) ? sortedNodes(group.map(({ request }) => request.from)) : [],
    hops: [
      ...watchHops(watched, result),
      ...(isAtWork
        ? [unnumbered('local', verb, hasStarted ? colourOf(group, result) : TONES.bad, group)]
        : []),
      writeHop(group, result),
    ],
  };
}

/** kube-proxy writes to the kernel, not to the API. */
function proxyStages(result: Result): readonly Stage[] {
  const { writes, cluster, t } = result;
  const slice = writes.findLast(({ effect }) => effect === 'endpoints');
  const hasService = writes.some(({ isOwn, object }) => isOwn && object.kind === 'Service');
  if (!slice || !hasService || proxyMotions(cluster.trace, slice, cluster.us).length === 0) return [];
  const rules = unnumbered('local', t('replay.outcome.sync'), colourOf([slice], result), []);
  return [
    {
      place: 'nodes',
      name: 'kube-proxy',
      note: t('replay.outcome.rules'),
      nodes: sortedNodes(deliveriesOf(cluster, [slice], 'kube-proxy').map(({ to }) => to)),
      hops: [...watchHops([slice], result), rules],
    },
  ];
}

function withRejection(stages: readonly Stage[], { request, code }: Call, t: Translate): readonly Stage[] {
  const isLater = ({ hops }: Stage) => (hops.at(-1)?.writes[0]?.request.atUs ?? 0) > request.atUs;
  const own = stages.findIndex(({ place }) => place !== 'client');
  const isPrompt = request.atUs - (stages[0]?.hops[0]?.writes[0]?.request.atUs ?? 0) < SUCCESSION_IN_US;
  const index = isPrompt ? own : stages.findIndex((stage, i) => i >= own && isLater(stage));
  return stages.toSpliced(index < 0 || own < 0 ? stages.length : index, 0, {
    place: 'other',
    name: stages[0]?.name ?? '',
    note: t('replay.outcome.does.rejected', { code: String(code) }),
    nodes: [],
    hops: [unnumbered('rejected', verbOf(request), TONES.bad, [])],
    isStop: true,
  });
}

/** The component whose turn it is. Undefined if no built-in one is responsible. */
function responsibleFor({ object, name }: Trouble, t: Translate): Omit<Stage, 'hops' | 'note'> | undefined {
  const controller = (kind: string) =>
    ({ place: 'controllers', name: t('stage.controller', { kind }), nodes: [] }) as const;
  if (name === 'finalizer') return undefined;
  if (object.kind === 'Pod') {
    const { nodeName, schedulerName = 'default-scheduler' } = (object as Pod).spec;
    if (nodeName) return { place: 'nodes', name: 'kubelet', nodes: [nodeName] };
    return { place: 'scheduler', name: schedulerName.replace('default-', 'kube-'), nodes: [] };
  }
  if (name === 'endpoints') return controller('EndpointSlice');
  if (object.kind === 'HorizontalPodAutoscaler') return controller('HPA');
  if (object.kind === 'PersistentVolumeClaim') return controller('PersistentVolume');
  if (object.kind === 'Deployment' && name === 'broken') return controller('ReplicaSet');
  return /^(?:Deployment|\w+Set|Job)$/.test(object.kind) ? controller(object.kind) : undefined;
}

/** Marks the responsible component's turn, or adds one if it has written nothing. */
function withStop(stages: readonly Stage[], trouble: Trouble, result: Result): readonly Stage[] {
  const { cluster, t } = result;
  const actor = responsibleFor(trouble, t);
  if (actor === undefined) return stages;
  const isPod = trouble.object.kind === 'Pod';
  const index = stages.findLastIndex(({ name, place, hops }) =>
    isPod
      ? place === actor.place && hops.at(-1)?.writes.some(({ key, after }) => after && key === trouble.key)
      : name === actor.name,
  );
  const found = stages[index];
  if (found) return stages.with(index, { ...found, isStop: true });
  // A Job that is still running waits for its Pod, not for a component.
  if (trouble.name === 'ongoing' && !isPod && stages.some(({ place }) => place === 'nodes')) return stages;
  const part =
    actor.place === 'controllers' ? 'kube-controller-manager' : [actor.name, ...actor.nodes].join('/');
  const note = t(isDown(cluster, part) ? 'replay.down' : 'replay.outcome.does.nothing');
  return [...stages, { ...actor, note, hops: [], isStop: true }];
}

const writtenBy = ({ hops }: Stage): readonly Write[] =>
  hops.flatMap(({ kind, writes }) => (kind === 'write' ? writes : []));

/** A component that writes twice in a row has one turn. */
function joined(stages: readonly Stage[], t: Translate): readonly Stage[] {
  const turns: Stage[] = [];
  for (const stage of stages) {
    const last = turns.at(-1);
    if (last?.name !== stage.name || last.place !== stage.place || stage.place === 'nodes') turns.push(stage);
    else {
      const watched = new Set(
        last.hops.flatMap(({ kind, writes }) => (kind === 'watch' ? keysOf(writes) : [])),
      );
      const isNew = ({ kind, writes }: Hop) =>
        kind !== 'watch' || writes.some(({ key }) => !watched.has(key));
      const [first, ...rest] = [last, stage].flatMap(writtenBy);
      const isAlike = first !== undefined && [first, ...rest].every(isDeletion);
      const turn = last.isStop ? last : { ...stage, ...(isAlike && { note: noteOf([first, ...rest], t) }) };
      turns[turns.length - 1] = { ...turn, hops: [...last.hops, ...stage.hops.filter(isNew)] };
    }
  }
  return turns;
}

/** A write that follows from a later stage belongs to another round. */
function loopOf(stages: readonly Stage[]): Path['loop'] {
  const indexOf = new Map(stages.flatMap((stage, i) => writtenBy(stage).map((write) => [write, i] as const)));
  const ends = [...indexOf].flatMap(([{ cause, isOwn, effect }, i]) => {
    const from = (cause && indexOf.get(cause)) ?? 0;
    return from > i && !isOwn && effect === 'create' ? [i, from] : [];
  });
  const first = stages[Math.min(...ends)];
  if (first === undefined) return undefined;
  // Later stages take part too if they have written both before and after the last round began.
  const lastId = Math.max(...writtenBy(first).map(({ event }) => event.id));
  const isWithin = (stage: Stage, i: number) =>
    ends.includes(i) || new Set(writtenBy(stage).map(({ event }) => event.id < lastId)).size > 1;
  const hops = [first, stages.findLast(isWithin) ?? first].flatMap((stage) =>
    stage.hops.map(({ index }) => index + 1),
  );
  return [Math.min(...hops), Math.max(...hops)];
}

export function pathOf(result: Result, { trouble, rejected }: Verdict): Path {
  const groups = groupsOf(result.writes);
  const all = [
    ...groups.map((group, i) => stageOf(group, groups.slice(0, i), result)),
    ...proxyStages(result),
  ];
  const stopped = trouble ? withStop(all, trouble, result) : all;
  let count = 0;
  const stages = joined(rejected ? withRejection(all, rejected, result.t) : stopped, result.t).map(
    (stage) => ({
      ...stage,
      hops: stage.hops.map((hop) => {
        count += 1;
        return { ...hop, index: count - 1 };
      }),
    }),
  );
  return { stages, count, loop: loopOf(stages) };
}

/** The path, and then ever shorter versions of it. Its ends and the stage where it stops never fold. */
export function foldingsOf(stages: readonly Stage[], t: Translate): readonly (readonly Stage[])[] {
  const middle = (stages.length - 1) / 2;
  const foldable = stages
    .flatMap((stage, i) => (i === 0 || i === stages.length - 1 || stage.isStop ? [] : { stage, i }))
    .toSorted((a, b) => Math.abs(a.i - middle) - Math.abs(b.i - middle))
    .map(({ stage }) => stage);
  const summaryOf = (run: readonly Stage[]): Stage => {
    const numbers = run.flatMap(({ hops }) => hops.map(({ index }) => index + 1));
    return {
      place: 'folded',
      name: t('replay.outcome.steps', { from: Math.min(...numbers), to: Math.max(...numbers) }),
      note: t('replay.outcome.folded', {
        name: run[0]?.name ?? '',
        n: new Set(run.map(({ name }) => name)).size - 1,
      }),
      hops: [],
      nodes: [],
    };
  };
  const without = (hidden: readonly Stage[]) =>
    stages.flatMap((stage, i) => {
      if (!hidden.includes(stage)) return stage;
      if (hidden.includes(stages[i - 1] as Stage)) return [];
      const end = stages.findIndex((one, j) => j > i && !hidden.includes(one));
      return summaryOf(stages.slice(i, end));
    });
  return [stages, ...foldable.slice(1).map((_, i) => without(foldable.slice(0, i + 2)))];
}

export const titleOf = ({ name, nodes }: Stage): string => times(name, nodes.length);
