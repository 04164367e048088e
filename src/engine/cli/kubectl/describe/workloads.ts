/** Models `kubectl describe` of ReplicaSets, ReplicationControllers, DaemonSets, StatefulSets, Jobs and CronJobs. */
import { goText } from '../../../../kube/json/go-json.ts';
import { formatLabels, formatLabelSelector } from '../../../../kube/notation/labels.ts';
import { controllerOf } from '../../../../kube/api/owner-references.ts';
import { classOf } from '../../../../kube/printers/core.ts';
import { humanDuration } from '../../../../kube/notation/duration.ts';
import { parseTimeUs } from '../../../../kube/notation/time.ts';
import type { Pod, PodTemplateSpec } from '../../../../kube/types/pod.ts';
import type { Condition, KubeObject, LabelSelector } from '../../../../kube/json/value.ts';
import { podTemplateLines } from './deployment.ts';
import { listAt, nameRows, numberAt, row, rowAt, textAt, timeAt, valueAt } from './fields.ts';
import { annotationLines, labelLines } from './sections.ts';

const selectorRow = (object: unknown, path: string) =>
  row('Selector', formatLabelSelector(valueAt(object, path) as LabelSelector | undefined));

/** The selector as a query: nothing where the others say <none>. */
const queryRow = (object: unknown, path: string) => selectorRow(object, path).replace('<none>', '');

const metaLines = ({ metadata }: KubeObject) =>
  labelLines('Labels', metadata.labels) + annotationLines('Annotations', metadata.annotations);

function ownerRow(object: KubeObject): string {
  const owner = controllerOf(object);
  return owner ? row('Controlled By', `${owner.kind}/${owner.name}`) : '';
}

const templateLines = (object: unknown, path: string) => {
  const template = valueAt(object, path) as PodTemplateSpec | undefined;
  return template ? podTemplateLines(template) : 'Pod Template:\n  <unset>';
};

/** How the Pods are that an object controls. */
function podsRow(object: KubeObject, pods: readonly Pod[]): string {
  const own = pods.filter((pod) => controllerOf(pod)?.uid === object.metadata.uid);
  const count = (phase: string) => own.filter((pod) => pod.status?.phase === phase).length;
  return row(
    'Pods Status',
    `${count('Running')} Running / ${count('Pending')} Waiting / ${count('Succeeded')} Succeeded / ${count('Failed')} Failed`,
  );
}

function conditionLines(object: KubeObject): string {
  const conditions = listAt<Condition>(object, 'status.conditions');
  if (conditions.length === 0) return '';
  const rows = conditions.map((c) => `  ${c.type} \t${c.status}\t${c.reason ?? ''}\n`);
  return `Conditions:\n  Type\tStatus\tReason\n  ----\t------\t------\n${rows.join('')}`;
}

/** A ReplicaSet, or a ReplicationController, whose selector is a plain map. */
export function replicaSetBody(object: KubeObject, pods: readonly Pod[]): string {
  const isController = object.kind === 'ReplicationController';
  const labels = valueAt(object, 'spec.selector') as Readonly<Record<string, string>> | undefined;
  return [
    nameRows(object),
    isController ? row('Selector', formatLabels(labels)) : selectorRow(object, 'spec.selector'),
    metaLines(object),
    isController ? '' : ownerRow(object),
    row(
      'Replicas',
      `${numberAt(object, 'status.replicas')} current / ${numberAt(object, 'spec.replicas')} desired`,
    ),
    podsRow(object, pods),
    templateLines(object, 'spec.template'),
    conditionLines(object),
  ].join('');
}

export function daemonSetBody(object: KubeObject, pods: readonly Pod[]): string {
  const count = (title: string, field: string) => `${title}: ${numberAt(object, `status.${field}`)}\n`;
  const nodes = valueAt(object, 'spec.template.spec.nodeSelector') as Readonly<Record<string, string>>;
  return [
    nameRows(object),
    queryRow(object, 'spec.selector'),
    row('Node-Selector', formatLabels(nodes)),
    metaLines(object),
    count('Desired Number of Nodes Scheduled', 'desiredNumberScheduled'),
    count('Current Number of Nodes Scheduled', 'currentNumberScheduled'),
    count('Number of Nodes Scheduled with Up-to-date Pods', 'updatedNumberScheduled'),
    count('Number of Nodes Scheduled with Available Pods', 'numberAvailable'),
    count('Number of Nodes Misscheduled', 'numberMisscheduled'),
    podsRow(object, pods),
    templateLines(object, 'spec.template'),
  ].join('');
}

function claimTemplateLines(claims: readonly KubeObject[]): string {
  if (claims.length === 0) return row('Volume Claims', '<none>');
  const each = claims.map((claim) =>
    [
      row('Name', claim.metadata.name ?? '', '  '),
      row('StorageClass', classOf(claim), '  '),
      labelLines('  Labels', claim.metadata.labels),
      labelLines('  Annotations', claim.metadata.annotations),
      row('Capacity', textAt(claim, 'spec.resources.requests.storage', '<default>'), '  '),
      row('Access Modes', goText(valueAt(claim, 'spec.accessModes') ?? []), '  '),
    ].join(''),
  );
  return `Volume Claims:\n${each.join('')}`;
}

export function statefulSetBody(object: KubeObject, pods: readonly Pod[]): string {
  return [
    nameRows(object),
    row('CreationTimestamp', timeAt(object, 'metadata.creationTimestamp')),
    queryRow(object, 'spec.selector'),
    metaLines(object),
    row(
      'Replicas',
      `${numberAt(object, 'spec.replicas')} desired | ${numberAt(object, 'status.replicas')} total`,
    ),
    row('Update Strategy', textAt(object, 'spec.updateStrategy.type')),
    rowAt('Partition', object, 'spec.updateStrategy.rollingUpdate.partition', '  '),
    podsRow(object, pods),
    templateLines(object, 'spec.template'),
    claimTemplateLines(listAt<KubeObject>(object, 'spec.volumeClaimTemplates')),
  ].join('');
}

function durationRow(object: KubeObject): string {
  const [from, to] = ['status.startTime', 'status.completionTime'].map((path) =>
    parseTimeUs(textAt(object, path)),
  );
  return from === undefined || to === undefined
    ? ''
    : row('Duration', humanDuration(Math.floor((to - from) / 1_000_000)));
}

function jobPodsRow(object: KubeObject): string {
  const { active, ready, succeeded, failed } = Object.fromEntries(
    ['active', 'ready', 'succeeded', 'failed'].map((field) => [field, numberAt(object, `status.${field}`)]),
  );
  const told = valueAt(object, 'status.ready') === undefined ? '' : ` (${ready} Ready)`;
  return row('Pods Statuses', `${active} Active${told} / ${succeeded} Succeeded / ${failed} Failed`);
}

export function jobBody(object: KubeObject): string {
  const started = valueAt(object, 'status.startTime');
  const completed = valueAt(object, 'status.completionTime');
  return [
    nameRows(object),
    queryRow(object, 'spec.selector'),
    metaLines(object),
    ownerRow(object),
    rowAt('Parallelism', object, 'spec.parallelism'),
    row('Completions', textAt(object, 'spec.completions', '<unset>')),
    rowAt('Completion Mode', object, 'spec.completionMode'),
    rowAt('Suspend', object, 'spec.suspend'),
    rowAt('Backoff Limit', object, 'spec.backoffLimit'),
    rowAt('TTL Seconds After Finished', object, 'spec.ttlSecondsAfterFinished'),
    started ? row('Start Time', timeAt(object, 'status.startTime')) : '',
    completed ? row('Completed At', timeAt(object, 'status.completionTime')) : '',
    durationRow(object),
    secondsRow('Active Deadline Seconds', object, 'spec.activeDeadlineSeconds', ''),
    jobPodsRow(object),
    textAt(object, 'spec.completionMode') === 'Indexed'
      ? row('Completed Indexes', textAt(object, 'status.completedIndexes', '<none>'))
      : '',
    templateLines(object, 'spec.template'),
  ].join('');
}

function secondsRow(title: string, object: unknown, path: string, otherwise: string): string {
  const seconds = valueAt(object, path);
  return seconds === undefined ? otherwise : row(title, `${String(seconds)}s`);
}

const printedBool = (value: unknown) => (value === undefined ? '<unset>' : value ? 'True' : 'False');

export function cronJobBody(object: KubeObject): string {
  const template = valueAt(object, 'spec.jobTemplate.spec');
  const active = listAt<{ readonly name?: string }>(object, 'status.active').map(({ name }) => name);
  const last = valueAt(object, 'status.lastScheduleTime');
  const deadline = 'Starting Deadline Seconds';
  return [
    nameRows(object),
    metaLines(object),
    row('Schedule', textAt(object, 'spec.schedule')),
    row('Concurrency Policy', textAt(object, 'spec.concurrencyPolicy')),
    row('Suspend', printedBool(valueAt(object, 'spec.suspend'))),
    row('Time Zone', textAt(object, 'spec.timeZone', '<unset>')),
    row('Successful Job History Limit', textAt(object, 'spec.successfulJobsHistoryLimit', '<unset>')),
    row('Failed Job History Limit', textAt(object, 'spec.failedJobsHistoryLimit', '<unset>')),
    secondsRow(deadline, object, 'spec.startingDeadlineSeconds', row(deadline, '<unset>')),
    valueAt(template, 'selector') ? selectorRow(template, 'selector') : row('Selector', '<unset>'),
    row('Parallelism', textAt(template, 'parallelism', '<unset>')),
    row('Completions', textAt(template, 'completions', '<unset>')),
    secondsRow('Active Deadline Seconds', template, 'activeDeadlineSeconds', ''),
    templateLines(template, 'template'),
    row('Last Schedule Time', last ? timeAt(object, 'status.lastScheduleTime') : '<unset>'),
    row('Active Jobs', active.length === 0 ? '<none>' : active.join(', ')),
  ].join('');
}
