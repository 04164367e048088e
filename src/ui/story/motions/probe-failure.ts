/** A probe of one of a story's Pods fails: its results, and the kill that follows at its threshold. */
import { isPodReady } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { AmountReason, RecordedReason } from '../../../protocol/reason.ts';
import type { Motion } from '../poses/motion.ts';
import type { Episode } from '../episode.ts';
import { podLivesOf } from '../writes/pod-lives.ts';
import { isFatal, type ProbeResult, restartMotions } from './probe.ts';
import { kubeletMotion, reasonsOf } from './reasons.ts';

/** The default period of a probe, with a margin. An older failure has been followed by a success. */
const RECENT_IN_US = 11_000_000;

function resultOf({ atUs, reason }: RecordedReason): ProbeResult {
  const { wanted, saw, params } = reason as AmountReason;
  const { container, probe } = params as Pick<ProbeResult, 'container' | 'probe'>;
  return { report: { atUs, id: 0 }, container, probe, failures: saw, failureThreshold: wanted };
}

/** The first probe that ends a container, or else one that is still failing when the story ends. The restart is a write. */
export function probeFailureMotions(episode: Episode): readonly Motion[] {
  const { trace, writes, untilUs } = episode;
  const reported = new Map(
    writes.filter(({ request }) => request.from.startsWith('kubelet/')).map((one) => [one.key, one.object]),
  );
  const failures = reasonsOf(episode).filter(
    ({ reason }) => reason.rule === 'probe' && reported.has(reason.subject),
  );
  const fatal = failures.find((one) => isFatal(resultOf(one)));
  if (fatal) {
    const { subject } = fatal.reason;
    const life = podLivesOf(trace, subject).find(
      ({ pod }) => pod.metadata.uid === reported.get(subject)?.metadata.uid,
    );
    return [kubeletMotion(fatal), ...(life ? restartMotions(life, resultOf(fatal)).slice(0, 1) : [])];
  }
  const open = failures.findLast((one) => {
    const pod = trace.objectAt(one.reason.subject, untilUs)?.object as Pod | undefined;
    if (!pod || pod.metadata.deletionTimestamp) return false;
    return resultOf(one).probe === 'liveness' ? untilUs - one.atUs < RECENT_IN_US : !isPodReady(pod);
  });
  return open ? [kubeletMotion(open)] : [];
}
