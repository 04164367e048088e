/** What a fault does to Nodes and Pods, read from their records. */
import { conditionOf, isConditionTrue, isPodReady } from '../../../kube/pods/pod-status.ts';
import { appOf, isSystemObject } from '../../../kube/relations/app.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Note, Tone } from '../../shapes/poses/pose.ts';
import { nodeId } from '../../shapes/things/node.ts';
import { wasSound } from './cards.ts';
import type { Incident } from './incident.ts';
import { podKeyOf } from './roles.ts';
import { caption, type Named } from './texts.ts';
import type { Shot } from './view.ts';

interface Change<T> {
  readonly key: string;
  readonly atUs: number;
  readonly before: T | undefined;
  readonly after: T | undefined;
}

/** A change that is worth a step. The kubelet reports it, unless a controller does. */
interface Rule<T> {
  readonly name: Named<'milestone'> & Named<'what'> & Named<'why'> & Named<'label'>;
  readonly tone: Tone;
  readonly holds: (object: T | undefined) => boolean;
  readonly isControllers?: boolean;
}

const readinessOf = (node: Node | undefined) => conditionOf(node?.status, 'Ready')?.status;

const NODE_RULES: readonly Rule<Node>[] = [
  { name: 'unknown', tone: 'bad', holds: (node) => readinessOf(node) === 'Unknown', isControllers: true },
  { name: 'not-ready', tone: 'bad', holds: (node) => readinessOf(node) === 'False' },
  { name: 'ready', tone: 'good', holds: (node) => readinessOf(node) === 'True' },
  { name: 'pressure', tone: 'warning', holds: (node) => isConditionTrue(node?.status, 'DiskPressure') },
];

const restartsOf = (pod: Pod | undefined): number =>
  (pod?.status?.containerStatuses ?? []).reduce((sum, { restartCount = 0 }) => sum + restartCount, 0);

const isReady = (pod: Pod | undefined): boolean => pod !== undefined && isPodReady(pod);

function changesOf<T>({ trace, action, endUs }: Incident, prefix: string): readonly Change<T>[] {
  return trace.objectWrites
    .filter(({ key, atUs }) => atUs > action.atUs && atUs <= endUs && key.startsWith(prefix))
    .map(({ key, atUs, object }) => ({
      key,
      atUs,
      before: trace.objectAt(key, atUs - 1)?.object as T | undefined,
      after: (object ?? undefined) as T | undefined,
    }));
}

const matching = <T>(changes: readonly Change<T>[], holds: Rule<T>['holds']): readonly Change<T>[] =>
  changes.filter(({ before, after }) => holds(after) && !holds(before));

/** The step shows the last of `changes`, and marks all of their Pods. */
function shotOf<T extends Node | Pod>(
  incident: Incident,
  { name, tone, isControllers }: Omit<Rule<T>, 'holds'>,
  changes: readonly Change<T>[],
  t: Translate,
): readonly Shot[] {
  const last = changes.at(-1);
  const object: Node | Pod | undefined = last?.after ?? last?.before;
  if (last === undefined || object === undefined) return [];
  const isPod = last.key.startsWith('pods/');
  const node = (isPod ? (object as Pod).spec.nodeName : object.metadata.name) ?? '';
  const keys = [...new Set(changes.map(({ key }) => key))];
  const note: Note = { text: t(`replay.fault.${name}.label`), tone };
  const params = { node, n: keys.length, after: last.atUs - incident.action.atUs };
  const trails = [
    {
      card: isControllers ? 'controllers' : nodeId(node),
      verb: last.after ? 'status' : 'delete',
      isInbound: true,
    },
    { card: 'etcd', verb: t('replay.fault.store') },
  ];
  return [
    {
      ...caption(
        name,
        name === 'unknown' && incident.fault.kind === 'clock-skew' ? 'clock-back' : name,
        params,
      ),
      atUs: last.atUs,
      chapter: tone === 'good' ? 'recovery' : 'detection',
      picture: {
        trails,
        stored: { kind: isPod ? 'Pod' : 'Node', name: isPod ? appOf(object).name : node, note },
        marks: new Map(isPod ? keys.map((key) => [key, note]) : []),
        sender: node,
      },
      milestone: t(`replay.fault.${name}.milestone`, params),
    },
  ];
}

function podShots(incident: Incident, t: Translate): readonly Shot[] {
  const { nodes, parts, isRepair, lostNode } = incident;
  const hit = new Set(parts.map(podKeyOf));
  const all = changesOf<Pod>(incident, 'pods/').filter(({ key, before, after }) => {
    const pod = after ?? before;
    return hit.has(key) || (pod !== undefined && !isSystemObject(pod) && wasSound(incident, key));
  });
  const here = all.filter(({ before }) => nodes.includes(before?.spec.nodeName ?? ''));
  const evicted = matching(here, (pod) => pod?.status?.reason === 'Evicted');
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
  const isNew = ({ key }: Change<Pod>) => incident.trace.objectAt(key, incident.action.atUs) === undefined;
  // A clock that is set back makes the node's Pods unready for a moment.
  const resumes = isRepair || incident.fault.kind === 'clock-skew';
  const replaced = evicted.length + deleted.length > 0 ? ready.filter(isNew) : [];
  return [
    ...shotOf(incident, { name: 'evicted', tone: 'bad' }, evicted, t),
    ...shotOf(incident, { name: 'evicted', tone: 'bad', isControllers: true }, deleted, t),
    ...shotOf(incident, { name: 'restarted', tone: 'good' }, restarted, t),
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
  const changes = changesOf<Node>(incident, 'nodes/').filter(({ key }) =>
    incident.nodes.includes(key.slice('nodes/'.length)),
  );
  return [
    ...NODE_RULES.flatMap((rule) => shotOf(incident, rule, matching(changes, rule.holds).slice(0, 1), t)),
    ...podShots(incident, t),
  ];
}
