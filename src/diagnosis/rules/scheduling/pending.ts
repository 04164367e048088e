/** Why a Pod has no node. */
import { conditionOf, isPodActive } from '../../../kube/pods/pod-status.ts';
import { claimKeysOf } from '../../../kube/pods/volumes.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { PersistentVolumeClaim } from '../../../kube/types/storage.ts';
import { extensionOf, fileNameOf } from '../../../protocol/addons/extensions.ts';
import { reasonForFalse } from '../../../protocol/addons/scheduler-plugins.ts';
import { BY_HAND_SCHEDULER, DEFAULT_SCHEDULER } from '../../../protocol/scheduler-names.ts';
import { canBePlaced } from '../../../scheduling/capacity.ts';
import { holdOf } from '../../../scheduling/cluster.ts';
import { notesOn } from '../../../scheduling/facts.ts';
import { obstaclesOf, signatureOf } from '../../../scheduling/obstacles.ts';
import type { Evidence } from '../../chain.ts';
import { causeAt, linkTo, unknownCauseAt } from '../../findings.ts';
import { controllerOf, lastEvent, quote, secondsSince } from '../../objects.ts';
import { SCHEDULER } from '../../outages.ts';
import { type PodCase, podRule, specField, templateFix } from '../../pod-rule.ts';
import { isRolloutAdvancing } from '../../revisions.ts';
import type { Finding, Rule } from '../../rule.ts';
import { perSnapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';
import { blockageOf } from './blockage.ts';
import { currentCluster, settledCluster } from './cluster.ts';
import { evictionLoopRules } from './eviction-loop.ts';
import { obstacleSentences } from './evidence.ts';
import { explainNoFit } from './no-fit.ts';
import { remedySearch } from './remedies.ts';
import { bypassedClaim, isAboutClaim } from './volumes.ts';

const NO_NODES = 'no nodes available to schedule pods';
const LACK_OF_ROOM = /Insufficient|Too many pods|anti-affinity|free ports|topology spread/;

/** How long another scheduler, or the controller that removes a gate, may take. */
const PATIENCE_IN_SECONDS = 2;

function beforeScheduling(pod: PodCase): Finding | undefined {
  const { spec, metadata, status } = pod.object;
  const { schedulingGates = [], schedulerName = DEFAULT_SCHEDULER } = spec;
  const links = [
    linkTo(
      pod,
      text('pod.not-considered', { object: pod.title }),
      quote(conditionOf(status, 'PodScheduled')),
    ),
  ];
  const isLate = secondsSince(metadata.creationTimestamp, pod.snapshot) >= PATIENCE_IN_SECONDS;
  if (isLate && schedulingGates.length > 0) {
    const gates = schedulingGates.map(({ name }) => name).join(', ');
    return {
      links,
      rootCause: causeAt(
        pod.source.key,
        text('cause.gates', specField(pod.source, 'schedulingGates', gates)),
      ),
      searchFixes: remedySearch(pod),
    };
  }
  if (schedulerName === DEFAULT_SCHEDULER || currentCluster(pod.snapshot).profiles?.has(schedulerName))
    return { links, next: [SCHEDULER] };
  if (!isLate) return undefined;
  const params = specField(pod.source, 'schedulerName', schedulerName);
  return {
    links,
    rootCause: causeAt(
      pod.source.key,
      text(schedulerName === BY_HAND_SCHEDULER ? 'cause.by-hand' : 'cause.scheduler-name', params),
    ),
    searchFixes: remedySearch(pod),
  };
}

function waitingForClaims(pod: PodCase, evidence: readonly Evidence[] = []): Finding {
  const isUsable = (key: string) => {
    const claim = pod.snapshot.objects.get<PersistentVolumeClaim>(key);
    return claim?.status?.phase === 'Bound' && !claim.metadata.deletionTimestamp;
  };
  const claims = claimKeysOf(pod.object).map((key) => `persistentvolumeclaims/${key}`);
  return {
    links: [linkTo(pod, text('pod.waits-for-volume', { object: pod.title }), evidence)],
    next: claims.filter((key) => !isUsable(key)),
  };
}

/** The user's scheduler plugins. */
const pluginsIn = ({ snapshot }: PodCase) =>
  snapshot.objects.list('configmaps').flatMap(({ key, object }) => {
    const extension = extensionOf(object);
    return extension?.kind === 'plugin' ? [{ key, ...extension }] : [];
  });

function pluginError(pod: PodCase, message: string): Finding | undefined {
  const plugin = pluginsIn(pod).find(({ name }) => message.includes(`"${name}"`));
  if (plugin === undefined) return undefined;
  const evidence = quote({ reason: 'SchedulerError', message });
  return {
    links: [linkTo(pod, text('pod.scheduler-error', { object: pod.title }), evidence)],
    rootCause: causeAt(plugin.key, text('cause.plugin-error', { file: fileNameOf(plugin.name) })),
  };
}

/** The built-in filters find a node, although the scheduler did not. */
function despiteFit(pod: PodCase, reasons: string): Finding | undefined {
  const { object, source, snapshot } = pod;
  // It waits for a Pod to terminate.
  if (reasons !== NO_NODES && !canBePlaced(currentCluster(snapshot), object)) return undefined;
  const plugins = pluginsIn(pod);
  const plugin =
    plugins.find(({ name }) => reasons.includes(reasonForFalse(name))) ??
    plugins.find((one) => one.source.includes('filter'));
  if (plugin !== undefined)
    return {
      links: [],
      rootCause: causeAt(plugin.key, text('cause.plugin', { file: fileNameOf(plugin.name) })),
    };
  // The simulated scheduler has no other filters, so it will try again unless it is down.
  const isSimulated = snapshot.trace !== undefined && holdOf(currentCluster(snapshot), object) === null;
  if (isSimulated && reasons !== NO_NODES) return { links: [], next: [SCHEDULER] };
  return {
    links: [],
    rootCause: unknownCauseAt(source.key, text('cause.unschedulable', { object: source.title, reasons })),
  };
}

const memoOf = perSnapshot(() => new Map<string, unknown>());

/** Thousands of replicas cost no more than one. */
function shared<T>({ snapshot }: PodCase, key: string, compute: () => T): T {
  const known = memoOf(snapshot);
  if (!known.has(key)) known.set(key, compute());
  return known.get(key) as T;
}

function judge({ object, snapshot }: PodCase) {
  const nodes = obstaclesOf(settledCluster(snapshot), object);
  return { nodes, blockage: blockageOf(nodes), sentences: obstacleSentences(nodes) };
}

function unschedulable(pod: PodCase, message: string): Finding | undefined {
  const { object, snapshot } = pod;
  // The scheduler has preempted other Pods and waits for them to terminate.
  if (object.status?.nominatedNodeName) return undefined;
  const recorded = quote({
    reason: lastEvent(object, snapshot, 'FailedScheduling')?.reason ?? 'Unschedulable',
    message,
  });
  const cluster = settledCluster(snapshot);
  const signature = signatureOf(cluster, object);
  const { nodes, blockage, sentences } = shared(pod, signature, () => judge(pod));
  if (blockage?.first.obstacles.some(({ reason }) => isAboutClaim(reason)))
    return waitingForClaims(pod, recorded);
  const owner = controllerOf(object, snapshot);
  const rest = shared(pod, `${(owner ?? pod).key} ${signature}`, () => {
    const reasons = message.replace(/ preemption: .*/s, '');
    if (LACK_OF_ROOM.test(reasons) && isRolloutAdvancing(owner?.object, snapshot)) return undefined;
    const finding = blockage
      ? { ...explainNoFit(pod, blockage, nodes), searchFixes: remedySearch(pod) }
      : despiteFit(pod, reasons);
    return finding && { finding, notes: blockage ? notesOn(cluster, object, nodes) : [] };
  });
  if (rest === undefined) return undefined;
  const evidence = [...recorded, ...[...sentences, ...rest.notes].map((one) => ({ text: one }))];
  const link = linkTo(pod, text('pod.unschedulable', { object: pod.title }), evidence);
  return { ...rest.finding, links: [link, ...rest.finding.links] };
}

export const unscheduled: Rule = podRule(
  (pod) => !pod.spec.nodeName && isPodActive(pod),
  (pod) => {
    const scheduled = conditionOf(pod.object.status, 'PodScheduled');
    if (scheduled?.reason === 'Unschedulable') return unschedulable(pod, scheduled.message ?? '');
    const error = scheduled?.reason === 'SchedulerError' && pluginError(pod, scheduled.message ?? '');
    if (error) return error;
    // While a volume is being provisioned, the scheduler holds the Pod and reports nothing.
    return [beforeScheduling(pod) ?? [], waitingForClaims(pod)].flat();
  },
);

const isUnstarted = (pod: Pod) => pod.spec.nodeName !== undefined && pod.status?.startTime === undefined;

const onMissingNode = podRule(isUnstarted, (pod) => {
  const { nodeName = '' } = pod.object.spec;
  const isByScheduler = conditionOf(pod.object.status, 'PodScheduled') !== undefined;
  if (isByScheduler || pod.snapshot.objects.get(`nodes/${nodeName}`) !== undefined) return undefined;
  return {
    links: [
      linkTo(pod, text('pod.no-such-node', { object: pod.title, node: nodeName }), [], 'kubectl get nodes'),
    ],
    rootCause: causeAt(pod.source.key, text('cause.node-name', specField(pod.source, 'nodeName', nodeName))),
    ...templateFix(pod, text('fix.node-name'), { op: 'remove', path: '/nodeName' }),
  };
});

export const pendingRules: readonly Rule[] = [
  unscheduled,
  onMissingNode,
  bypassedClaim,
  ...evictionLoopRules,
];
