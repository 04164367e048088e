/** Adds the engine's Reasons to a story: why a controller wrote, why a kubelet failed, why an add-on acted, and what is still waited for. */
import type { Pod } from '../../../kube/types/pod.ts';
import { evidenceAt } from '../../trace/evidence-at.ts';
import { type Caption, citedCaption, factsOf } from '../../../protocol/cited-text.ts';
import { type Cited, type Evidence, observed, observedAll } from '../../../protocol/evidence.ts';
import type { Reason, RecordedReason } from '../../../protocol/reason.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { isRestart } from '../../cluster-model/objects/effect.ts';
import type { Translate } from '../../kit/i18n.ts';
import { INK } from '../../shapes/basics.ts';
import type { ReasonView } from '../../shapes/poses/reason-pose.ts';
import { statusTextOf } from '../poses/fields.ts';
import type { Motion } from '../poses/motion.ts';
import { paramsOf, prefixOf, reasonView } from '../poses/reason.ts';
import { withDistinctPods, withGain, withShownPods } from '../poses/endpoints-reason.ts';
import type { Episode } from '../episode.ts';
import { type JointReason, jointReasonOf, sumOf } from '../writes/joint-reason.ts';
import { versionAfter } from './write-facts.ts';
import { withDefinitionMotions } from './definitions.ts';
import { openExitOf, unprobedReasonOf } from './kubelet-waits.ts';
import type { PodMotion } from './pod-motion.ts';
import { abandonedContainersOf } from './retries.ts';
import { placeOf } from './sender.ts';
import { unwatchedMotions } from './unwatched.ts';

/** More would repeat one idea for several objects. */
const WAITS_MAX = 2;
/** The kubelet has found the failure just before it reports it. */
const BEFORE_REPORT_IN_US = 200;
/** Leaves time for the Outcome. */
const BEFORE_END_IN_US = 10_000;

/** Cites the request or the event that carries the Reason, or else the Pod that it was read from. */
interface CitedReason extends RecordedReason, Cited {}

/** The decisions without a request, in their order. */
export const reasonsOf = ({ trace, action, untilUs }: Episode): readonly CitedReason[] =>
  trace
    .eventsBetween(action.atUs, untilUs)
    .flatMap(({ id, reasons = [] }) => reasons.map((one) => ({ ...one, evidence: observed(id) })));

/** A decision that sent no request rests on the object that it is about. */
export function viewOf(
  { reason, parts = [] }: JointReason,
  cluster: Snapshot,
  t: Translate,
  evidence: Evidence = cluster.evidenceOf(reason.subject),
  changedPods: readonly string[] = [],
): ReasonView {
  const colourOf = ({ subject }: Reason) => {
    const object = cluster.get(subject);
    return object ? cluster.colourOf(object) : INK;
  };
  const shown = parts.map((part) => withShownPods(part, cluster, changedPods));
  return reasonView(
    shown.length > 0
      ? withDistinctPods(sumOf(reason, shown), shown)
      : withShownPods(reason, cluster, changedPods),
    evidence,
    colourOf(reason),
    t,
    shown.map((part) => [part, colourOf(part)]),
  );
}

const captionOf = (reason: Reason, evidence: Evidence): Caption =>
  citedCaption(`${prefixOf(reason)}.what`, `${prefixOf(reason)}.why`, factsOf(paramsOf(reason), evidence));

function withControllerReason(motion: Motion): Motion {
  const [first] = motion.writes;
  const joint = first && placeOf(first.request.from) === 'controllers' && jointReasonOf(motion.writes);
  if (!joint) return motion;
  const { reason } = joint;
  const carrier = motion.writes.find(({ request }) => request.reason === reason) ?? first;
  return {
    ...motion,
    show(cluster, t) {
      const shot = motion.show(cluster, t);
      // Slots and a rollout's limits are pictures of their Reasons.
      const hasPicture = shot.controllers?.inside !== undefined && reason.rule !== 'ordinals';
      if (!shot.controllers || hasPicture || (shot.followed ?? shot.picture)) return shot;
      const hasCaption = t.has(`reason.${reason.rule}.what`);
      return {
        ...shot,
        ...(hasCaption && {
          ...captionOf(reason, observed(carrier.request)),
          sources: [...(shot.sources ?? []), reason.subject],
        }),
        controllers: {
          ...shot.controllers,
          inside: {
            ...viewOf(
              { ...joint, reason: withGain(reason, motion.writes) },
              cluster,
              t,
              observedAll(motion.writes.map(({ request }) => request)),
              shot.changedPods,
            ),
            isBrief: joint.isBrief,
          },
        },
      };
    },
  };
}

/** An autoscaler notes in its own status that it has scaled. */
const isAfterword = ({ writes: [write] }: Motion): boolean =>
  write?.effect === 'status' && /^(?:usage|bounds)$/.test(write.request.reason?.rule ?? '');

/** Replay draws it inside the Pod's node. */
export const kubeletMotion = ({ atUs, reason, evidence }: CitedReason): Motion => ({
  atUs,
  writes: [],
  reason,
  show: () => ({ chapter: 'run', ...captionOf(reason, evidence), subjects: [reason.subject] }),
});

const motionBefore = (request: HopEvent, reason: Reason): Motion =>
  kubeletMotion({ atUs: request.atUs - BEFORE_REPORT_IN_US, reason, evidence: observed(request) });

/** Before the first report of a container that does not run, unless a probe or a pull has a step that shows why. */
function withFailure(motions: readonly Motion[]): readonly Motion[] {
  const index = motions.findIndex(({ writes: [write] }) => write?.effect === 'fail' && !isRestart(write));
  const report = motions[index]?.writes[0];
  if (report === undefined) return motions;
  const { reason } = report.request;
  const previous: Partial<PodMotion> = motions[index - 1] ?? {};
  const isPullShown = previous.kind === 'pull' && /ImagePull/.test(statusTextOf(report.object));
  if (reason?.params === undefined || isPullShown || motions.some((motion) => motion.reason)) return motions;
  const isFinal = abandonedContainersOf(report.object as Pod).includes(String(reason.params['container']));
  const shown = isFinal ? { ...reason, params: { ...reason.params, stage: 'final' } } : reason;
  return motions.toSpliced(index, 0, motionBefore(report.request, shown));
}

function waitMotion(recorded: CitedReason): Motion {
  const { atUs, reason, evidence } = recorded;
  if (reason.rule === 'mount') return kubeletMotion(recorded);
  return {
    atUs,
    writes: [],
    show: (cluster, t) => ({
      chapter: 'wait',
      ...captionOf(reason, evidence),
      subjects: [reason.subject],
      aspect: 'relations',
      controllers: {
        title: t.say({ code: `reason.${reason.rule}.actor` }),
        inside: viewOf({ reason }, cluster, t),
      },
    }),
  };
}

/** A wait is over once its object is written again, and no news after the same rule has acted. */
function waitMotions(episode: Episode): readonly Motion[] {
  const { trace, writes, untilUs } = episode;
  const isOpen = ({ atUs, reason: { rule, subject } }: RecordedReason) =>
    rule !== 'probe' &&
    writes.some(({ key }) => key === subject) &&
    trace.objectAt(subject, untilUs)?.object &&
    !writes.some(
      ({ request: { reason, atUs: sentUs } }) =>
        reason?.subject === subject && (sentUs > atUs || rule.startsWith(`${reason.rule}.`)),
    );
  const latest = new Map(reasonsOf(episode).map((one) => [one.reason.subject, one]));
  const byRule = new Map([...latest.values()].filter(isOpen).map((one) => [one.reason.rule, one]));
  return [...byRule.values()].slice(0, WAITS_MAX).map(waitMotion);
}

/** Before an add-on's first write for each rule. Replay draws it inside the add-on's own Pod. */
function withAddOnReasons(motions: readonly Motion[]): readonly Motion[] {
  const told = new Set<Reason['rule']>();
  return motions.flatMap((motion) => {
    const request = motion.writes[0]?.request;
    if (request?.reason === undefined) return [motion];
    const { reason, from } = request;
    const [kind, , namespace, name] = from.split('/');
    if (kind !== 'process' || told.has(reason.rule)) return [motion];
    told.add(reason.rule);
    const params = { ...reason.params, author: `pods/${namespace}/${name}` };
    return [motionBefore(request, { ...reason, params }), motion];
  });
}

/** A Pod that is not Ready yet is drawn with the probe that it waits for, unless a later step shows that probe failing. */
function withProbeWait(motion: Motion, all: readonly Motion[]): Motion {
  const write = motion.writes.at(-1);
  if (write?.effect !== 'unready' || placeOf(write.request.from) !== 'nodes') return motion;
  const isShown = all.some(
    ({ reason }) => reason?.rule === 'probe' && reason.params?.['probe'] !== 'liveness',
  );
  const reason = isShown ? undefined : unprobedReasonOf(write);
  return reason
    ? {
        ...kubeletMotion({ atUs: motion.atUs, reason, evidence: versionAfter(write) }),
        writes: motion.writes,
      }
    : motion;
}

function exitMotions(episode: Episode): readonly Motion[] {
  const reason = openExitOf(episode);
  if (reason === undefined) return [];
  const atUs = episode.untilUs - BEFORE_END_IN_US;
  return [
    kubeletMotion({ atUs, reason, evidence: evidenceAt(episode.trace, reason.subject, episode.untilUs) }),
  ];
}

export function withReasons(episode: Episode, motions: readonly Motion[]): readonly Motion[] {
  const own = withFailure(motions.filter((motion) => !isAfterword(motion)).map(withControllerReason));
  return [
    ...withDefinitionMotions(episode, withAddOnReasons(own.map((motion) => withProbeWait(motion, own)))),
    ...waitMotions(episode),
    ...unwatchedMotions(episode),
    ...exitMotions(episode),
  ];
}
