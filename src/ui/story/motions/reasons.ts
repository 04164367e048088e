/** Adds the engine's Reasons to a story: why a controller wrote, why a kubelet failed, and what is still waited for. */
import { kindOf } from '../../../kube/kinds/kinds.ts';
import type { Reason, RecordedReason } from '../../../protocol/reason.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { isRestart } from '../../cluster-model/objects/effect.ts';
import type { Translate } from '../../kit/i18n.ts';
import { INK } from '../../shapes/basics.ts';
import type { ReasonView } from '../../shapes/poses/reason-pose.ts';
import type { Motion, Shot } from '../poses/motion.ts';
import { paramsOf, prefixOf, reasonView } from '../poses/reason.ts';
import type { Episode } from '../episode.ts';
import { jointReasonOf } from '../writes/joint-reason.ts';
import { deliveriesOf, placeOf } from './sender.ts';

/** More would repeat one idea for several objects. */
const WAITS_MAX = 2;
/** The kubelet has found the failure just before it reports it. */
const BEFORE_REPORT_IN_US = 200;

/** The decisions without a request, in their order. */
export const reasonsOf = ({ trace, action, untilUs }: Episode): readonly RecordedReason[] =>
  trace.eventsBetween(action.atUs, untilUs).flatMap(({ reasons = [] }) => reasons);

export function viewOf(reason: Reason, cluster: Snapshot, t: Translate): ReasonView {
  const object = cluster.get(reason.subject);
  return reasonView(reason, object ? cluster.colourOf(object) : INK, t);
}

export const captionOf = (reason: Reason): Pick<Shot, 'what' | 'why'> => ({
  what: { code: `${prefixOf(reason)}.what`, params: paramsOf(reason) },
  why: { code: `${prefixOf(reason)}.why`, params: paramsOf(reason) },
});

function withControllerReason(motion: Motion): Motion {
  const [first] = motion.writes;
  const reason = first && placeOf(first.request.from) === 'controllers' && jointReasonOf(motion.writes);
  if (!reason) return motion;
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
        controllers: { ...shot.controllers, inside: viewOf(reason, cluster, t) },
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

/** Before the first report of a container that does not run, unless a probe has ended it. */
function withFailure(motions: readonly Motion[]): readonly Motion[] {
  const index = motions.findIndex(({ writes: [write] }) => write?.effect === 'fail' && !isRestart(write));
  const { reason, atUs = 0 } = motions[index]?.writes[0]?.request ?? {};
  return reason?.params === undefined || motions.some((motion) => motion.reason)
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
        inside: viewOf(reason, cluster, t),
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

/** No component makes this comparison. The garbage collector watches every kind, but only its metadata. */
function unwatchedMotions({ trace, writes }: Episode): readonly Motion[] {
  const [write, ...others] = writes;
  const isCustom = ({ object, after }: Write) =>
    after && !kindOf(object.apiVersion ?? '', object.kind.split('.')[0] ?? '');
  if (write === undefined || !writes.every(isCustom)) return [];
  const watchers = trace.parts().filter((part) => placeOf(part) === 'client' && part !== 'kubectl');
  const programs = new Set(watchers.map((part) => part.split('/')[0] ?? ''));
  if ([...programs].some((program) => deliveriesOf({ trace }, [write, ...others], program).length > 0))
    return [];
  const params = { kind: write.object.kind };
  const listOf = (names: readonly string[], rest: string) =>
    ({ kind: 'list', entries: names.map((name) => ({ name })), rest }) as const;
  const show: Motion['show'] = (cluster, t) => ({
    chapter: 'reconcile',
    what: { code: 'reason.unwatched.what', params },
    why: { code: 'reason.unwatched.why', params },
    subjects: [write.key],
    aspect: 'relations',
    controllers: {
      inside: {
        kind: 'reason',
        colour: cluster.colourOf(write.object),
        desired: {
          title: t('reason.unwatched.needed'),
          source: t('reason.unwatched.wanted'),
          operand: listOf([params.kind], ''),
        },
        actual: {
          title: t('reason.unwatched.running'),
          source: t('reason.unwatched.saw'),
          operand: listOf(['Deployment', 'Job'], t('reason.unwatched.others')),
        },
        verdict: {
          symbol: '≠',
          tone: 'warning',
          finding: t('reason.unwatched.finding'),
          action: t('reason.unwatched.action'),
        },
      },
    },
  });
  return [{ atUs: write.event.atUs, writes: [], show }];
}

export const withReasons = (episode: Episode, motions: readonly Motion[]): readonly Motion[] => [
  ...withFailure(motions.filter((motion) => !isAfterword(motion)).map(withControllerReason)),
  ...waitMotions(episode),
  ...unwatchedMotions(episode),
];
