/** Puts what a motion shows into the whole cluster. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { appOf, isSystemObject, isWorkload } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { counted } from '../../../protocol/evidence.ts';
import { citePod } from '../../cluster-model/pods/pod-evidence.ts';
import type { Translate } from '../../kit/i18n.ts';
import { partFaultOn } from '../../cluster-model/components/part-fault.ts';
import type { Staging } from './motion.ts';
import { type AppView, type Component, flatten, type RecordView } from '../../shapes/poses/pose.ts';
import type { Pose } from '../../shapes/poses/step-pose.ts';
import { isFailing, isUnschedulable } from '../../cluster-model/objects/effect.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { closeUpOf, followedRecord } from './close-up.ts';
import { nodeViews } from './nodes.ts';
import { areMany, RecordTrees } from './records.ts';

export function appsOf(cluster: Snapshot): readonly AppView[] {
  const pods = cluster.index.list<Pod>('pods').filter(({ object }) => !isSystemObject(object));
  return [
    ...groupBy(
      pods.map(({ object }) => object),
      (pod) => appOf(pod).id,
    ).values(),
  ].map((own) => ({
    ...appOf(own[0] as Pod),
    colour: cluster.colourOf(own[0] as Pod),
    evidence: counted(own.map(citePod)),
    podCount: own.length,
    failingCount: own.filter((pod) => isFailing(pod) || isUnschedulable(pod)).length,
  }));
}

/** Every namespace has these, so they say nothing about its contents. */
const BUILT_IN = /^(?:events|endpoints)[./]|^serviceaccounts\/.*\/default$|\/kube-root-ca\.crt$/;

const piled = (records: readonly RecordView[]): Pick<Pose, 'records' | 'isPiled'> => ({
  isPiled: true,
  records: flatten(records).flatMap((record) =>
    record.role === 'context' ? [] : { ...record, children: [] },
  ),
});

/** A namespace is a boundary around what it gets when it is new, and around what is left while it is deleted. */
function recordsOf(
  cluster: Snapshot,
  shot: Staging,
  t: Translate,
): Pick<Pose, 'records' | 'boundary' | 'isPiled'> {
  const { followed } = shot;
  const trees = new RecordTrees(cluster, shot, t);
  if (followed) return { records: trees.leaves().map((record) => followedRecord(record, followed)) };
  if (shot.aspect === 'kinds') return piled(trees.leaves());
  const [key = '', ...others] = cluster.written.filter((one) => one.startsWith('namespaces/'));
  const { name, deletionTimestamp } = cluster.index.get(key)?.metadata ?? {};
  const subjects = shot.subjects.filter((one) => one !== key);
  const isFurnished = subjects.length > 0 && subjects.every((one) => BUILT_IN.test(one));
  const isInside = others.length === 0 && subjects.every((one) => one.includes(`/${name}/`));
  // If the command names its contents too, they go for that reason.
  const isEmptied = deletionTimestamp && cluster.own.length < 2;
  if (!(isEmptied || isFurnished) || !isInside) return { records: trees.roots() };
  const contents = cluster.index.all.filter(
    ({ key: own, object: { metadata } }) =>
      metadata.namespace === name &&
      (deletionTimestamp
        ? subjects.length === 0 && !metadata.ownerReferences && !BUILT_IN.test(own)
        : cluster.written.includes(own)),
  );
  const sources = [key, ...(shot.sources ?? []), ...contents.map((one) => one.key)];
  const all = new RecordTrees(cluster, { ...shot, sources }, t).roots();
  const records = all.filter((one) => one.key !== key);
  if (records.length === 0) return { records: all };
  return {
    ...(areMany(contents) ? piled(records) : { records }),
    boundary: all.find((one) => one.key === key),
  };
}

/** Without a shot, the cluster is at rest. */
export function poseOf(cluster: Snapshot, shot: Staging | undefined, t: Translate): Pose {
  const { trace, us } = cluster;
  const parts = trace.parts();
  // Replicas are drawn as one component.
  const component = (name: string, own?: Partial<Component>): Component => {
    const replicas = parts.filter((part) => part.startsWith(name));
    const faults = replicas.flatMap((part) => partFaultOn(trace, us, part) ?? []);
    const share = replicas.length > 1 ? ` ${faults.length}/${replicas.length}` : '';
    return {
      name,
      part: replicas[0] ?? name,
      fault: faults[0] && t(`canvas.fault.${faults[0]}`) + share,
      ...own,
    };
  };
  const stored = shot && !shot.logs ? recordsOf(cluster, shot, t) : { records: [] };
  const appIdsOf = (keys: readonly string[]) =>
    new Set(
      keys
        .flatMap((key) => cluster.get(key) ?? [])
        .filter(isWorkload)
        .map((object) => appOf(object).id),
    );
  const ownApps = appIdsOf(flatten(stored.records).map(({ key }) => key));
  // What the story writes in another step is not another app.
  const written = appIdsOf(stored.records.length > 0 ? cluster.written : []);
  const apps = appsOf(cluster).filter(({ id }) => !ownApps.has(id) && !written.has(id));
  const nodes = nodeViews(cluster, shot, ownApps, t);
  return {
    client: component('kubectl', shot?.client),
    etcd: component('etcd'),
    apiserver: component('kube-apiserver'),
    controllers: component('kube-controller-manager', shot?.controllers),
    scheduler: component('kube-scheduler', shot?.scheduler),
    ...stored,
    linkLabels: { owns: t('stage.owns'), selects: t('stage.selects'), refers: t('stage.refers') },
    apps,
    appsLabel: t('stage.otherApps', { count: apps.length }),
    nodes,
    closeUp: shot?.followed && closeUpOf(cluster, shot.followed, nodes, t),
    trails: shot?.trails ?? [],
    logs: shot?.logs,
    passage: shot?.passage,
  };
}
