/** The nodes and their Pods in one step. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { isPodReady, isPodTerminal } from '../../../kube/pods/pod-status.ts';
import { claimKeysOf } from '../../../kube/pods/volumes.ts';
import { appOf, isSystemObject } from '../../../kube/relations/app.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { EPOCH_SECONDS } from '../../../protocol/epoch.ts';
import type { Translate } from '../../kit/i18n.ts';
import { compareNames } from '../../narration/decision/checks.ts';
import { nodeStateAt } from '../../cluster-model/nodes/node-state.ts';
import { isKubeletUnreachable, partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { nodeView } from '../../cluster-model/pods/pod-view.ts';
import { barrierOf, IMPLIED_TAINT } from './marks.ts';
import type { Staging } from './motion.ts';
import type { NodeView, Note, PodState, PodView } from '../../shapes/poses/pose.ts';
import { isFailing } from '../../cluster-model/objects/effect.ts';
import { taintsOf } from '../../cluster-model/objects/field-changes.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { isOutdated, statusField } from './fields.ts';
import { fullNameOf, nameOf } from './names.ts';

export function podStateOf(pod: Pod): PodState {
  if (pod.metadata.deletionTimestamp) return 'terminating';
  if (isFailing(pod)) return 'failing';
  return isPodTerminal(pod) ? 'finished' : isPodReady(pod) ? 'ready' : 'starting';
}

/** Its cordon and its taints. */
export const barriersOf = (node: KubeObject, t: Translate): readonly Note[] =>
  [
    ...(nodeView(node).unschedulable ? [t('scene.out.cordon')] : []),
    ...taintsOf(node).filter((taint) => !IMPLIED_TAINT.test(taint)),
  ].map((text) => ({
    text,
    tone: 'warning',
    ...(!text.endsWith(':PreferNoSchedule') && { icon: 'barrier' }),
  }));

function notesOf(node: KubeObject, cluster: Snapshot, t: Translate): readonly Note[] {
  const { trace, us } = cluster;
  const { name = '' } = node.metadata;
  const { fault } = nodeStateAt(t, trace, us, {
    name,
    kubelet: `kubelet/${name}`,
    runtime: `containerd/${name}`,
    proxy: `kube-proxy/${name}`,
  });
  if (fault === '' && cluster.isGone(`nodes/${name}`))
    return [
      { text: t('stage.unregistered'), tone: 'warning' },
      { text: t('stage.stillRuns'), tone: 'good' },
    ];
  const { word } = nodeView(node);
  return [
    ...(fault === '' ? [] : [{ text: fault, tone: 'bad', icon: 'fault' } as const]),
    ...(word === 'Ready' ? [] : [{ text: word, tone: 'bad' } as const]),
    ...barriersOf(node, t),
  ];
}

/** Nothing counts down on a node whose kubelet has not heard of the deletion. */
function graceOf({ metadata, spec, status }: Pod, { trace, us }: Snapshot, t: Translate): string | undefined {
  if (
    !metadata.deletionTimestamp ||
    status?.phase !== 'Running' ||
    isKubeletUnreachable(trace, us, `kubelet/${spec.nodeName}`)
  )
    return undefined;
  const seconds = Math.ceil(Date.parse(metadata.deletionTimestamp) / 1000 - EPOCH_SECONDS - us / 1_000_000);
  return seconds > 0 ? t('stage.graceLeft', { seconds }) : undefined;
}

/** `apps` are the ids of the apps whose records are open in etcd. */
export function nodeViews(
  cluster: Snapshot,
  shot: Staging | undefined,
  apps: ReadonlySet<string>,
  t: Translate,
): readonly NodeView[] {
  const { openPod, trails = [], rules } = shot ?? {};
  const subjects = new Set([...(shot?.subjects ?? []), openPod?.key]);
  const [isNarrowed, written] = [cluster.spansApps(shot?.subjects ?? []), new Set(cluster.written)];
  const hasSeveralApps = cluster.spansApps(cluster.written);
  const podView = ({ key, object }: KeyedObject<Pod>): PodView => ({
    key,
    // A suffix alone would not say which app it is.
    name:
      hasSeveralApps && fullNameOf(object) !== nameOf(object)
        ? `${appOf(object).name.slice(0, 8)}…${nameOf(object)}`
        : nameOf(object),
    grace: graceOf(object, cluster, t),
    disks: claimKeysOf(object).map((claim) => claim.slice(claim.indexOf('/') + 1)),
    app: appOf(object).name,
    status: statusField(object)?.value ?? '',
    colour: cluster.colourOf(object),
    state: podStateOf(object),
    isOutdated: shot?.aspect === 'template' && apps.has(appOf(object).id) && isOutdated(object, cluster),
    role: subjects.has(key)
      ? 'subject'
      : written.has(key) ||
          (!isNarrowed && apps.has(appOf(object).id)) ||
          subjects.has(`nodes/${object.spec.nodeName}`)
        ? 'related'
        : 'other',
    inside: openPod?.key === key ? openPod.inside : undefined,
  });
  const shown = cluster.index
    .list<Pod>('pods')
    .filter(
      ({ key, object }) =>
        written.has(key) ||
        (!isNarrowed && apps.has(appOf(object).id)) ||
        isFailing(object) ||
        !isSystemObject(object),
    );
  const byNode = groupBy(shown, ({ object }) => object.spec.nodeName);
  const places = new Map(cluster.written.map((key, i) => [key, i]));
  const reached = new Set(trails.flatMap(({ nodes }) => nodes));
  const nodes = cluster.machines().map(({ key, object }): NodeView => {
    const { name = '' } = object.metadata;
    const isOff = partFaultOn(cluster.trace, cluster.us, `kubelet/${name}`) === 'power-off';
    const pods = (byNode.get(name) ?? []).map(
      (entry): PodView => ({ ...podView(entry), ...(isOff && { state: 'off' }) }),
    );
    const isActing = reached.has(name) || pods.some(({ inside }) => inside);
    return {
      name,
      pods,
      order: Math.min(places.size, ...pods.flatMap((pod) => places.get(pod.key) ?? [])),
      isSubject: isActing || subjects.has(key) || pods.some(({ role }) => role === 'subject'),
      notes: notesOf(object, cluster, t),
      barrier:
        written.has(key) &&
        !cluster.isGone(key) &&
        !isKubeletUnreachable(cluster.trace, cluster.us, `kubelet/${name}`)
          ? barrierOf(object as Node)
          : undefined,
      ...(isActing && { agent: rules ? 'kube-proxy' : 'kubelet', rules }),
    };
  });
  return nodes.toSorted((a, b) => compareNames(a.name, b.name));
}
