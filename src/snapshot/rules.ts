/** The diagnosis of a real cluster. Many rules rely on logs or on what the simulator runs, so their findings are vetted. */
import type { Link } from '../diagnosis/chain.ts';
import { excerpt, linkTo, unknownCauseAt } from '../diagnosis/findings.ts';
import { eventsOf, quote, secondsSince, titleOf } from '../diagnosis/objects.ts';
import { podSourceOf } from '../diagnosis/pod-source.ts';
import { type Finding, objectRule, type Rule } from '../diagnosis/rule.ts';
import { refusalRules } from '../diagnosis/rules/admission/refused.ts';
import { nodeRules } from '../diagnosis/rules/cluster/nodes.ts';
import { crashRules } from '../diagnosis/rules/containers/crashes.ts';
import { imageRules } from '../diagnosis/rules/containers/images.ts';
import { referenceRules } from '../diagnosis/rules/references/pods.ts';
import { unscheduled } from '../diagnosis/rules/scheduling/pending.ts';
import { claimRules } from '../diagnosis/rules/storage/claims.ts';
import { replicaRules } from '../diagnosis/rules/workloads/replicas.ts';
import type { Snapshot } from '../diagnosis/snapshot.ts';
import { conditionOf, isPodActive, isPodReady } from '../kube/pods/pod-status.ts';
import type { Pod } from '../kube/types/pod.ts';
import { assess } from './pending.ts';
import { recordedMessageOf } from './recorded-message.ts';
import { text } from './texts.ts';

/** A real Pod may take minutes to pull its image and start. */
const STARTING_IN_SECONDS = 300;
/** These causes follow from an object's own status. */
const REPORTED_CAUSE =
  /\.cause\.(?:oom-limit|image-(?:tag|invalid|pull)|never-pull|registry|paused|quota|unknown-node)$/;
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
    [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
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

export const SNAPSHOT_RULES: readonly Rule[] = [
  ...replicaRules.filter(({ resource }) => resource !== 'pods').map(vetted(ifCountsHold)),
  vetted(ifReliable)(unscheduled),
  ...[...refusalRules, ...imageRules, ...crashRules, ...nodeRules].map(vetted(ifReported)),
  ...referenceRules.map(vetted(ifListed)),
  ...claimRules.map(vetted(ifStorageIsListed)),

  vetted(onlySymptom)({ ...unexplained, isFallback: true }),
];
