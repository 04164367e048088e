/** Desired against actual state for the workload controllers. */
import { controllerOf } from '../../../kube/api/owner-references.ts';
import { jsonEqual } from '../../../kube/json/value.ts';
import { formatLabelSelector, matchesLabelSelector } from '../../../kube/notation/labels.ts';
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import type { CronJob, Job } from '../../../kube/types/batch.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { DaemonSet, Deployment, ReplicaSet } from '../../../kube/types/workload.ts';
import { type Compare, counts, type Item, itemOf, ownedBy, plain, text } from './comparison.ts';

/** Also for a StatefulSet, which has the same fields. */
export const compareReplicaSet: Compare<ReplicaSet> = ({ metadata, spec }, snapshot) => {
  const items = snapshot.list<Pod>(`pods/${metadata.namespace}/`).flatMap((pod): Item[] => {
    const owner = controllerOf(pod.object);
    const isSelected = matchesLabelSelector(spec.selector, pod.object.metadata.labels);
    const item = itemOf(pod, isSelected && isPodActive(pod.object));
    if (owner === undefined) return isSelected ? [{ ...item, note: text('note.orphan') }] : [];
    if (owner.uid !== metadata.uid) return [];
    return [isSelected ? item : { ...item, note: text('note.unmatched') }];
  });
  const desired = spec.replicas ?? 1;
  const actual = items.filter(({ isCounted }) => isCounted).length;
  // The hash is the Deployment's doing; the user's own labels are what explains the count.
  const selector = formatLabelSelector(spec.selector).replace(/,pod-template-hash=\w+/, '');
  const numbers = counts(desired, text('replicas'), actual, text('matchingPods', { selector }));
  return { ...numbers, items, missing: Math.max(0, desired - actual) };
};

function hasTemplateOf({ spec: { template } }: Deployment, set: ReplicaSet): boolean {
  const { spec, metadata } = set.spec.template ?? {};
  const { 'pod-template-hash': _hash, ...labels } = metadata?.labels ?? {};
  return jsonEqual(
    [spec, labels, metadata?.annotations ?? {}],
    [template.spec, template.metadata?.labels, template.metadata?.annotations ?? {}],
  );
}

export const compareDeployment: Compare<Deployment> = (deployment, snapshot) => {
  const sets = ownedBy<ReplicaSet>(deployment, snapshot, 'replicasets.apps');
  const current = sets.find(({ object }) => hasTemplateOf(deployment, object));
  const rank = (set: (typeof sets)[number]) =>
    set === current ? 2 : Math.sign(set.object.spec.replicas ?? 0);
  const items = sets
    .toSorted((a, b) => rank(b) - rank(a))
    .map((set): Item => {
      const { spec, status } = set.object;
      const image = spec.template?.spec?.containers[0]?.image?.split('/').at(-1) ?? '';
      const params = { image, ready: status?.readyReplicas ?? 0, desired: spec.replicas ?? 0 };
      return { ...itemOf(set, rank(set) > 0), note: text(set === current ? 'note.new' : 'note.old', params) };
    });
  const available = current?.object.status?.availableReplicas ?? 0;
  const numbers = counts(deployment.spec.replicas ?? 1, text('replicas'), available, text('updated'));
  return { ...numbers, items, missing: current === undefined ? 1 : 0 };
};

export const compareDaemonSet: Compare<DaemonSet> = (set, snapshot, outcome) => {
  const items = ownedBy<Pod>(set, snapshot, 'pods').map((pod): Item => {
    const item = itemOf(pod, isPodActive(pod.object));
    const { nodeName } = pod.object.spec;
    return item.isCounted && nodeName ? { ...item, note: plain(nodeName) } : item;
  });
  const desired = outcome.status?.desiredNumberScheduled ?? 0;
  const actual = items.filter(({ isCounted }) => isCounted).length;
  const numbers = counts(desired, text('eligibleNodes'), actual, text('nodesWithPod'));
  return { ...numbers, items, missing: Math.max(0, desired - actual) };
};

export const compareJob: Compare<Job> = (job, snapshot) => {
  const pods = ownedBy<Pod>(job, snapshot, 'pods');
  // The status still counts Pods that have been deleted.
  const ended = (phase: string, recorded = 0) =>
    Math.max(recorded, pods.filter(({ object }) => object.status?.phase === phase).length);
  const params = { failed: ended('Failed', job.status?.failed), limit: job.spec.backoffLimit ?? 6 };
  const succeeded = ended('Succeeded', job.status?.succeeded);
  const numbers = counts(
    job.spec.completions ?? 1,
    text('completions'),
    succeeded,
    text('succeeded', params),
  );
  return { ...numbers, items: pods.map((pod) => itemOf(pod)) };
};

export const compareCronJob: Compare<CronJob> = (cronJob, snapshot) => ({
  desired: { value: cronJob.spec.schedule, label: text('schedule') },
  actual: { value: cronJob.status?.lastScheduleTime?.slice(11, 16) ?? '–', label: text('lastSchedule') },
  isMet: null,
  items: ownedBy(cronJob, snapshot, 'jobs.batch').map((job) => itemOf(job)),
  missing: 0,
});
