/** Adds the engine's Reasons to a story: why a controller wrote, why a kubelet failed, why an add-on acted, and what is still waited for. */
import type { Reason, RecordedReason } from '../../../protocol/reason.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { isRestart } from '../../cluster-model/objects/effect.ts';
import type { Translate } from '../../kit/i18n.ts';
import { INK } from '../../shapes/basics.ts';
import type { ReasonView } from '../../shapes/poses/reason-pose.ts';
import type { Motion, Shot } from '../poses/motion.ts';
import { paramsOf, prefixOf, reasonView } from '../poses/reason.ts';
import type { Episode } from '../episode.ts';
import { type JointReason, jointReasonOf } from '../writes/joint-reason.ts';
import type { PodMotion } from './pod-motion.ts';
import { placeOf } from './sender.ts';
import { unwatchedMotions } from './unwatched.ts';

/** More would repeat one idea for several objects. */
const WAITS_MAX = 2;
/** The kubelet has found the failure just before it reports it. */
const BEFORE_REPORT_IN_US = 200;

/** The decisions without a request, in their order. */
export const reasonsOf = ({ trace, action, untilUs }: Episode): readonly RecordedReason[] =>
  trace.eventsBetween(action.atUs, untilUs).flatMap(({ reasons = [] }) => reasons);

export function viewOf({ reason, parts }: JointReason, cluster: Snapshot, t: Translate): ReasonView {
  const object = cluster.get(reason.subject);
  return reasonView(reason, object ? cluster.colourOf(object) : INK, t, parts);
}

export const captionOf = (reason: Reason): Pick<Shot, 'what' | 'why'> => ({
  what: { code: `${prefixOf(reason)}.what`, params: paramsOf(reason) },
  why: { code: `${prefixOf(reason)}.why`, params: paramsOf(reason) },
});

function withControllerReason(motion: Motion): Motion {
  const [first] = motion.writes;
  const joint = first && placeOf(first.request.from) === 'controllers' && jointReasonOf(motion.writes);
  if (!joint) return motion;
  const { reason } = joint;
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
        ...(hasCaption && { ...captionOf(reason), sources: [...(shot.sources ?? []), reason.subject] }),
        controllers: { ...shot.controllers, inside: viewOf(joint, cluster, t) },
      };
    },
  };
}

/** An autoscaler notes in its own status that it has scaled. */
const isAfterword = ({ writes: [write] }: Motion): boolean =>
  write?.effect === 'status' && /^(?:usage|bounds)$/.test(write.request.reason?.rule ?? '');

/** Replay draws it inside the Pod's node. */
export const kubeletMotion = ({ atUs, reason }: RecordedReason): Motion => ({
  atUs,
  writes: [],
  reason,
  show: () => ({ chapter: 'run', ...captionOf(reason), subjects: [reason.subject] }),
});

/** Before the first report of a container that does not run, unless a probe or a pull has a step that shows why. */
function withFailure(motions: readonly Motion[]): readonly Motion[] {
  const index = motions.findIndex(({ writes: [write] }) => write?.effect === 'fail' && !isRestart(write));
  const { reason, atUs = 0 } = motions[index]?.writes[0]?.request ?? {};
  const previous: Partial<PodMotion> = motions[index - 1] ?? {};
  return reason?.params === undefined || previous.kind === 'pull' || motions.some((motion) => motion.reason)
    ? motions
    : motions.toSpliced(index, 0, kubeletMotion({ atUs: atUs - BEFORE_REPORT_IN_US, reason }));
}

function waitMotion(recorded: RecordedReason): Motion {
  const { atUs, reason } = recorded;
  if (reason.rule === 'mount') return kubeletMotion(recorded);
  return {
    atUs,
    writes: [],
    show: (cluster, t) => ({
      chapter: 'wait',
      ...captionOf(reason),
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
    const { reason, from = '', atUs = 0 } = motion.writes[0]?.request ?? {};
    const [kind, , namespace, name] = from.split('/');
    if (reason === undefined || kind !== 'process' || told.has(reason.rule)) return [motion];
    told.add(reason.rule);
    const params = { ...reason.params, author: `pods/${namespace}/${name}` };
    return [kubeletMotion({ atUs: atUs - BEFORE_REPORT_IN_US, reason: { ...reason, params } }), motion];
  });
}

export const withReasons = (episode: Episode, motions: readonly Motion[]): readonly Motion[] => [
  ...withAddOnReasons(
    withFailure(motions.filter((motion) => !isAfterword(motion)).map(withControllerReason)),
  ),
  ...waitMotions(episode),
  ...unwatchedMotions(episode),
];
