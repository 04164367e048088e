/** What a fault does to Nodes and Pods, read from their records. */
import { conditionOf, isConditionTrue, isPodReady, isRejected } from '../../../kube/pods/pod-status.ts';
import { isSystemObject } from '../../../kube/relations/app.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Tone } from '../../shapes/poses/pose.ts';
import { countOf, fact, type Fact } from '../../../protocol/cited-text.ts';
import { absent, deleted, type Evidence, observed, stored } from '../../../protocol/evidence.ts';
import { countOf as amountOf } from '../../../protocol/reason.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { isNewPod, isTaintEvicted, podNameOf, replacementsOf, restartsOf, wasSound } from './pods.ts';
import { citedNodeOf, type Focus, type Incident } from './incident.ts';
import { inTurns, writeFlows, writesOf } from './observed.ts';
import { podKeyOf } from '../parts/roles.ts';
import { caption, type Named } from './texts.ts';
import type { Uids } from './versions.ts';
import { citedTimingOf, type Shot, shotAbout, type View } from './view.ts';

const HEARTBEAT_IN_US = 10 * SECOND_IN_US;
/** By then, controllers have reacted to a status with taints and endpoints. */
const SETTLE_IN_US = SECOND_IN_US / 20;

export interface Change<T> {
  readonly key: string;
  readonly atUs: number;
  readonly before: T | undefined;
  readonly after: T | undefined;
}

/** A change that is worth a step. */
interface Rule<T> {
  readonly name: Named<'what'> & Named<'why'>;
  readonly tone: Tone;
  readonly holds: (object: T | undefined) => boolean;
  /** The rule of the controller's Reason. */
  readonly waitsFor?: 'heartbeat' | 'toleration';
  readonly settleInUs?: number;
}

const readinessOf = (node: Node | undefined) => conditionOf(node?.status, 'Ready')?.status;

const NODE_RULES: readonly Rule<Node>[] = [
  {
    name: 'unknown',
    tone: 'bad',
    holds: (node) => readinessOf(node) === 'Unknown',
    waitsFor: 'heartbeat',
    settleInUs: SETTLE_IN_US,
  },
  { name: 'not-ready', tone: 'bad', holds: (node) => readinessOf(node) === 'False' },
  { name: 'ready', tone: 'good', holds: (node) => readinessOf(node) === 'True' },
  {
    name: 'pressure',
    tone: 'warning',
    holds: (node) => isConditionTrue(node?.status, 'DiskPressure'),
    settleInUs: SETTLE_IN_US,
  },
];

const isReady = (pod: Pod | undefined): boolean => pod !== undefined && isPodReady(pod);

export function changesOf<T>({ trace, action, endUs }: Incident, prefix: string): readonly Change<T>[] {
  return trace.objectWrites
    .filter(({ key, atUs }) => atUs > action.atUs && atUs <= endUs && key.startsWith(prefix))
    .map(({ key, atUs, object }) => ({
      key,
      atUs,
      before: trace.objectAt(key, atUs - 1)?.object as T | undefined,
      after: (object ?? undefined) as T | undefined,
    }));
}

export const matching = <T>(changes: readonly Change<T>[], holds: Rule<T>['holds']): readonly Change<T>[] =>
  changes.filter(({ before, after }) => holds(after) && !holds(before));

/** The version that a change has written. */
export const versionOf = ({ key, before, after }: Change<Node | Pod>): Evidence =>
  after ? stored(key, after) : before ? deleted(key, before) : absent(key);

/** For each key, the object of its last change. */
export const changedUidsOf = (changes: readonly Change<Node | Pod>[]): Uids =>
  new Map(changes.map(({ key, before, after }) => [key, (after ?? before)?.metadata.uid]));

/** The number of objects that some changes have written. */
export function changedCountOf(changes: readonly Change<Node | Pod>[]): Fact<number> {
  const byUid = new Map(changes.map((change) => [(change.after ?? change.before)?.metadata.uid, change]));
  return countOf([...byUid.values()].map(versionOf));
}

/** The limit in seconds, from the Reason that the controller recorded with its write. */
export function limitOf(
  { trace, action }: Focus,
  rule: 'heartbeat' | 'toleration',
  { key, atUs }: Change<unknown>,
): Fact<number> | undefined {
  const hop = trace.hops.findLast(
    (one) =>
      one.reason?.rule === rule && one.reason.subject === key && one.atUs > action.atUs && one.atUs <= atUs,
  );
  return hop?.reason && fact(amountOf(hop.reason.wanted), observed(hop));
}

/** The deletions that a toleration has caused, if it is as long as that of the last one. */
export function evictionsIn(focus: Focus, deletions: readonly Change<Pod>[]): readonly Change<Pod>[] {
  const limits = deletions.map((change) => limitOf(focus, 'toleration', change)?.value);
  const last = limits.findLast((seconds) => seconds !== undefined);
  return deletions.filter((_, i) => last !== undefined && limits[i] === last);
}

export const leaseKeyOf = (node: string): string => `leases.coordination.k8s.io/kube-node-lease/${node}`;

/** The time since the node's last heartbeat. */
export const silenceInUsOf = ({ trace }: Focus, node: string, us: number): number =>
  us - (trace.objectHistory(leaseKeyOf(node)).findLast(({ atUs }) => atUs <= us)?.atUs ?? us);

function waitOf(
  incident: Incident,
  rule: Rule<Node>['waitsFor'],
  node: string,
  change: Change<unknown>,
  t: Translate,
): View {
  const limit = rule && limitOf(incident, rule, change);
  if (rule === undefined || limit === undefined) return {};
  const { value: seconds, evidence } = limit;
  const isHeartbeat = rule === 'heartbeat';
  return {
    controller: { name: t(`replay.node.${isHeartbeat ? 'node-controller' : 'evictor'}.label`) },
    wait: {
      label: t(`replay.node.${isHeartbeat ? 'grace' : 'toleration'}.label`, { seconds }),
      inUs: seconds * SECOND_IN_US,
      evidence,
      result: t(`replay.fault.${rule}.wait`),
      ...(isHeartbeat &&
        incident.fault.kind !== 'clock-skew' && { passedInUs: silenceInUsOf(incident, node, change.atUs) }),
    },
  };
}

/** The step shows the last of `changes`, and the requests that made them. */
function shotOf<T extends Node | Pod>(
  incident: Incident,
  { name, tone, waitsFor, settleInUs = 0 }: Omit<Rule<T>, 'holds'>,
  changes: readonly Change<T>[],
  t: Translate,
): readonly Shot[] {
  const last = changes.at(-1);
  const object: Node | Pod | undefined = last?.after ?? last?.before;
  if (last === undefined || object === undefined) return [];
  const node = (last.key.startsWith('pods/') ? (object as Pod).spec.nodeName : object.metadata.name) ?? '';
  const uids = changedUidsOf(changes);
  const keys = [...uids.keys()];
  const params = {
    node: fact(node, versionOf(last)),
    n: changedCountOf(changes),
    ...(name === 'resumed' && { name: fact(podNameOf(object), versionOf(last)) }),
    ...citedTimingOf(incident.action, last.atUs, versionOf(last)),
  };
  const writes = writesOf(incident, keys, last.atUs, uids).filter(
    ({ key, atUs }) =>
      name === 'replaced' || changes.some((change) => change.key === key && change.atUs === atUs),
  );
  const why = name === 'unknown' && incident.fault.kind === 'clock-skew' ? 'clock-back' : name;
  return [
    {
      ...caption(name, why, params),
      atUs: last.atUs + settleInUs,
      chapter: tone === 'good' ? 'recovery' : 'detection',
      picture: {
        flows: inTurns(writeFlows(writes, keys, t).slice(0, 3)),
        records: [...new Set([`nodes/${node}`, ...keys])],
        uids,
        written: keys,
        ...waitOf(incident, waitsFor, node, last, t),
      },
    },
  ];
}

/** The first heartbeat that is missing. */
function silenceShots({ trace, action, endUs, lostNode: node }: Incident): readonly Shot[] {
  const atUs = action.atUs + HEARTBEAT_IN_US;
  const record = trace.objectAt(`nodes/${node}`, atUs)?.object as Node | undefined;
  if (node === undefined || atUs > endUs || readinessOf(record) !== 'True') return [];
  return [
    {
      ...caption('silence', 'silence', { node: citedNodeOf(trace, node, atUs) }),
      atUs,
      chapter: 'impact',
      picture: { records: [`nodes/${node}`, leaseKeyOf(node)] },
    },
  ];
}

/** For a caption that names one node. */
function onLastNode(changes: readonly Change<Pod>[]): readonly Change<Pod>[] {
  const node = changes.at(-1)?.before?.spec.nodeName;
  return changes.filter(({ before }) => before?.spec.nodeName === node);
}

function podShots(incident: Incident, t: Translate): readonly Shot[] {
  const { nodes, parts, isRepair, lostNode } = incident;
  const hit = new Set(parts.map(podKeyOf));
  const all = changesOf<Pod>(incident, 'pods/').filter(({ key, before, after }) => {
    const pod = after ?? before;
    return hit.has(key) || (pod !== undefined && !isSystemObject(pod) && wasSound(incident, key));
  });
  const here = all.filter(({ before }) => nodes.includes(before?.spec.nodeName ?? ''));
  const evicted = matching(here, (pod) => pod?.status?.reason === 'Evicted' && !isRejected(pod));
  const deleted =
    lostNode === undefined ? [] : matching(here, (pod) => pod?.metadata.deletionTimestamp !== undefined);
  const stays = ({ after }: Change<Pod>) => after !== undefined && !after.metadata.deletionTimestamp;
  const restarted = here.filter(
    (change) => stays(change) && restartsOf(change.after) > restartsOf(change.before),
  );
  const removed = isRepair ? matching(here, (pod) => pod === undefined) : [];
  const unready = matching(
    here.filter(({ key }) => hit.has(key) && restarted.length === 0),
    (pod) => !isReady(pod),
  );
  const ready = matching(all.filter(stays), isReady).filter(({ key }) =>
    restarted.every((one) => one.key !== key),
  );
  const isNew = ({ key, after }: Change<Pod>) => after !== undefined && isNewPod(incident, key, after);
  // A clock that is set back makes the node's Pods unready for a moment.
  const resumes = isRepair || incident.fault.kind === 'clock-skew';
  const replaced = replacementsOf(
    incident,
    [...evicted, ...deleted.filter(({ after }) => isTaintEvicted(after))],
    ready.filter((change) => isNew(change) && !here.includes(change)),
  );
  return [
    ...shotOf(incident, { name: 'evicted', tone: 'bad', settleInUs: SETTLE_IN_US }, onLastNode(evicted), t),
    ...shotOf(
      incident,
      { name: 'deleted', tone: 'bad', waitsFor: 'toleration' },
      onLastNode(evictionsIn(incident, deleted)),
      t,
    ),
    ...shotOf(incident, { name: 'rejected', tone: 'bad' }, onLastNode(matching(here, isRejected)), t),
    ...shotOf(incident, { name: 'restarted', tone: 'good', settleInUs: SETTLE_IN_US }, restarted, t),
    ...shotOf(incident, { name: 'removed', tone: 'plain' }, removed, t),
    ...shotOf(incident, { name: 'unready', tone: 'warning' }, unready.slice(0, 1), t),
    ...shotOf(
      incident,
      { name: resumes ? 'resumed' : 'replaced', tone: 'good' },
      resumes ? ready : replaced,
      t,
    ),
  ];
}

export function nodeReactions(incident: Incident, t: Translate): readonly Shot[] {
  const { nodes } = incident;
  // A fault in the control plane can make any node look lost.
  const changes = changesOf<Node>(incident, 'nodes/').filter(
    ({ key, before }) =>
      before !== undefined && (nodes.length === 0 || nodes.includes(key.slice('nodes/'.length))),
  );
  const shots = [
    ...silenceShots(incident),
    ...NODE_RULES.flatMap((rule) => shotOf(incident, rule, matching(changes, rule.holds).slice(0, 1), t)),
    ...podShots(incident, t),
  ];
  // The last rejected Pod may still be on its way when the report ends the rejections.
  const [rejected, pressure] = [shotAbout(shots, 'rejected'), shotAbout(shots, 'pressure')];
  return shots.map((shot) =>
    shot === rejected && pressure ? { ...shot, atUs: Math.min(shot.atUs, pressure.atUs - 1) } : shot,
  );
}
