/** The diagnosis of a real cluster. Many rules rely on logs or on what the simulator runs, so their findings are vetted. */
import type { Link } from '../diagnosis/chain.ts';
import { excerpt, linkTo, unknownCauseAt } from '../diagnosis/findings.ts';
import { codeList, eventsOf, quote, secondsSince, titleOf } from '../diagnosis/objects.ts';
import { podSourceOf } from '../diagnosis/pod-source.ts';
import { type Finding, objectRule, type Rule } from '../diagnosis/rule.ts';
import { refusalRules } from '../diagnosis/rules/admission/refused.ts';
import { nodeRules } from '../diagnosis/rules/cluster/nodes.ts';
import { crashRules } from '../diagnosis/rules/containers/crashes.ts';
import { imageRules } from '../diagnosis/rules/containers/images.ts';
import { referenceRules } from '../diagnosis/rules/references/pods.ts';
import { unscheduled } from '../diagnosis/rules/scheduling/pending.ts';
import { claimRules } from '../diagnosis/rules/storage/claims.ts';
import { heldJobRule } from '../diagnosis/rules/workloads/held-jobs.ts';
import { replicaRules } from '../diagnosis/rules/workloads/replicas.ts';
import type { Snapshot } from '../diagnosis/snapshot.ts';
import { controllerOf } from '../kube/api/owner-references.ts';
import { conditionOf, isPodActive, isPodReady } from '../kube/pods/pod-status.ts';
import type { Pod } from '../kube/types/pod.ts';
import { assess } from './pending.ts';
import { recordedMessageOf } from './recorded-message.ts';
import { containerStatusesOf, isBackAfterRestart } from './restarts.ts';
import { text } from './texts.ts';

/** A real Pod may take minutes to pull its image and start. */
const STARTING_IN_SECONDS = 300;
/** These causes follow from an object's own status. */
const REPORTED_CAUSE =
  /\.cause\.(?:oom-limit|image-(?:tag|invalid|pull)|never-pull|registry|paused|quota|job-sidecar|unknown-node)$/;
const STORAGE_CAUSE = /\.cause\.(?:no-class|no-default-class|no-volume|no-such-volume|volume-released)$/;

type Vet = (finding: Finding, subject: string, snapshot: Snapshot) => Finding | undefined;

/** The rules do not quote names, which are always valid in the simulator. */
const withSafeCommand = (link: Link): Link =>
  /^[\w ./:=,-]*$/.test(link.command) ? link : { ...link, command: '' };

/** Untested fixes are left out. Why Pending has the tested ones. */
const vetted =
  (vet: Vet) =>
  (rule: Rule): Rule => ({
    ...rule,
    check: (subject, snapshot) =>
      [rule.check(subject, snapshot) ?? []].flat().flatMap((given) => {
        const { links, next, rootCause } = vet(given, subject, snapshot) ?? {};
        return links ? { links: links.map(withSafeCommand), next, rootCause } : [];
      }),
  });

/** Keeps the first link, which quotes the cluster. */
function onlySymptom({ links }: Finding, key: string, snapshot: Snapshot): Finding | undefined {
  const object = snapshot.objects.get(key);
  if (object === undefined) return undefined;
  const source = podSourceOf({ key, object }, snapshot);
  const message = excerpt(links[0]?.evidence.find((one) => 'quote' in one)?.quote ?? '', 200);
  const cause = text(message ? 'snapshot.cause.reported' : 'snapshot.cause.unknown', {
    object: source.title,
    message,
  });
  return { links: links.slice(0, 1), rootCause: unknownCauseAt(source.key, cause) };
}

const ifReported: Vet = (finding, ...rest) =>
  finding.rootCause === undefined || REPORTED_CAUSE.test(finding.rootCause.text.code)
    ? finding
    : onlySymptom(finding, ...rest);

/** A DaemonSet for another kind of node is common, and a snapshot may lack some of a workload's Pods. */
const ifCountsHold: Vet = (finding, subject, snapshot) => {
  const { rule, claim } = finding.links[0] as Link;
  const { readyReplicas, numberReady = 0 } = (snapshot.objects.get(subject)?.['status'] ?? {}) as Record<
    string,
    number
  >;
  const ready = claim.params?.['ready'];
  if (rule === 'daemon-set.no-nodes' || (ready !== undefined && ready !== (readyReplicas ?? numberReady)))
    return undefined;
  return ifReported(finding, subject, snapshot);
};

/** A restart of the node is one event, and no crash of each of its containers. */
const ifCrashed: Vet = (finding, subject, snapshot) => {
  const pod = snapshot.objects.get(subject) as Pod;
  const [first, ...rest] = finding.links as [Link, ...Link[]];
  const status = containerStatusesOf(pod).find(({ name }) => name === first.claim.params?.['container']);
  if (status && isBackAfterRestart(pod, status, snapshot)) return undefined;
  const n = status?.restartCount ?? 0;
  const evidence = [...first.evidence, ...(n > 0 ? [{ text: text('snapshot.restartCount', { n }) }] : [])];
  return ifReported({ ...finding, links: [{ ...first, evidence }, ...rest] }, subject, snapshot);
};

const ifListed: Vet = (finding, _, { objects }) => {
  const [resource = '', namespace] = finding.links.at(-1)?.subject.split('/') ?? [];
  return objects.covers(resource, namespace) ? finding : undefined;
};

/** Without its class, a claim that only waits for its first Pod looks broken. */
const ifStorageIsListed: Vet = (finding, subject, snapshot) => {
  const { objects } = snapshot;
  if (!objects.covers('storageclasses.storage.k8s.io') || finding.rootCause === undefined) return undefined;
  return objects.covers('persistentvolumes') && STORAGE_CAUSE.test(finding.rootCause.text.code)
    ? finding
    : onlySymptom(finding, subject, snapshot);
};

const ifReliable: Vet = (finding, subject, snapshot) =>
  assess(snapshot, snapshot.objects.get(subject) as Pod).isReliable ? finding : undefined;

const unexplained = objectRule<Pod>('pods', (subject, snapshot) => {
  const { object } = subject;
  const { status, spec, metadata } = object;
  if (!isPodActive(object) || isPodReady(object)) return undefined;
  const params = { object: titleOf(object) };
  if (!spec.nodeName)
    return {
      links: [
        linkTo(
          subject,
          text('snapshot.pod.unscheduled', params),
          quote({ reason: 'PodScheduled', message: recordedMessageOf(object, snapshot) }),
        ),
      ],
    };
  const ready = conditionOf(status, 'Ready');
  const report =
    containerStatusesOf(object)
      .map(({ state }) => state?.waiting)
      .find((one) => one?.message) ??
    eventsOf(object, snapshot).findLast(
      ({ type, reason }) => type === 'Warning' && reason !== 'FailedScheduling',
    );
  const isStarting =
    ready === undefined || secondsSince(metadata.creationTimestamp, snapshot) < STARTING_IN_SECONDS;
  if (report === undefined && isStarting) return undefined;
  return { links: [linkTo(subject, text('snapshot.pod.notReady', params), quote(report ?? ready))] };
});

/** The kubelet's reasons for the Pods that it ends when its node shuts down. */
const SHUTDOWN = /^(?:Terminated|Shutdown|NodeShutdown)$/;

/** A Pod that the kubelet has evicted or rejected. Its containers may never have had a status. */
const failed = objectRule<Pod>('pods', (subject) => {
  const { object } = subject;
  const { phase, reason, message } = object.status ?? {};
  if (phase !== 'Failed' || object.metadata.deletionTimestamp) return undefined;
  if (controllerOf(object) !== undefined && (reason === undefined || SHUTDOWN.test(reason))) return undefined;
  const claim = text('snapshot.pod.failed', { object: titleOf(object) });
  return { links: [linkTo(subject, claim, quote({ reason, message: message ?? reason }))] };
});

/** `deletionTimestamp` is the end of the grace period. */
const TERMINATING_IN_SECONDS = 300;

const terminating = objectRule<Pod>('pods', (subject, snapshot) => {
  const { deletionTimestamp, finalizers = [] } = subject.object.metadata;
  if (secondsSince(deletionTimestamp, snapshot) < TERMINATING_IN_SECONDS) return undefined;
  const evidence = [
    ...quote(eventsOf(subject.object, snapshot).findLast(({ reason }) => reason === 'FailedKillPod')),
    ...(finalizers.length > 0
      ? [{ text: text('snapshot.finalizers', { names: codeList(finalizers) }) }]
      : []),
  ];
  const claim = text('snapshot.pod.terminating', { object: titleOf(subject.object) });
  return { links: [linkTo(subject, claim, evidence)] };
});

export const SNAPSHOT_RULES: readonly Rule[] = [
  ...replicaRules.filter(({ resource }) => resource !== 'pods').map(vetted(ifCountsHold)),
  vetted(ifReliable)(unscheduled),
  ...[...refusalRules, ...imageRules, heldJobRule].map(vetted(ifReported)),
  ...crashRules.map(vetted(ifCrashed)),
  ...nodeRules.map(vetted(ifReported)),
  ...referenceRules.map(vetted(ifListed)),
  ...claimRules.map(vetted(ifStorageIsListed)),
  ...[unexplained, failed, terminating].map((rule) => vetted(onlySymptom)({ ...rule, isFallback: true })),
];
