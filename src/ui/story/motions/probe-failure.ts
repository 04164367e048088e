/** A probe of one of a story's Pods fails: its results, and the kill that follows at its threshold. */
import { isPodReady } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { isRestart } from '../../cluster-model/objects/effect.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { showForm } from '../../narration/direction.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Motion } from '../poses/motion.ts';
import { nameOf } from '../poses/names.ts';
import { caption } from '../texts.ts';
import { podLivesOf } from '../writes/pod-lives.ts';
import {
  containersAt,
  isFatal,
  probedContainersOf,
  probeMotion,
  type ProbeResult,
  restartMotions,
} from './probe.ts';

/** Leaves room for the steps that follow a probe which is still failing when the story ends. */
const BEFORE_END_IN_US = 10_000;

function failuresAt(trace: TraceWindow, pod: Pod, atUs: number): readonly ProbeResult[] {
  return containersAt(trace, pod, atUs).flatMap(({ name: container, probes = [] }) =>
    probes
      .filter(({ last }) => last === false)
      .map(({ kind: probe, streak: failures, failureThreshold }) => ({
        report: { atUs, id: 0 },
        container,
        probe,
        failures,
        failureThreshold,
      })),
  );
}

/** `end` reports that a container has stopped. The kubelet asks for that as soon as the probe reaches its threshold. */
function causeOf(trace: TraceWindow, end: Write, fromUs: number): ProbeResult | undefined {
  return trace
    .eventsBetween(fromUs, end.event.atUs)
    .filter((event) => event.kind === 'hop' && event.verb === 'StopContainer' && event.subject === end.key)
    .flatMap(({ atUs }) => failuresAt(trace, end.object as Pod, atUs))
    .find(isFatal);
}

function openFailureOf(trace: TraceWindow, { key }: Write, us: number): ProbeResult | undefined {
  const pod = trace.objectAt(key, us)?.object as Pod | undefined;
  if (pod === undefined || pod.metadata.deletionTimestamp) return undefined;
  return failuresAt(trace, pod, us).find(({ probe }) => probe !== 'readiness' || !isPodReady(pod));
}

function motionsOf(trace: TraceWindow, { key, object }: Write, result: ProbeResult): readonly Motion[] {
  const { report, probe, container, failures, failureThreshold } = result;
  const life = podLivesOf(trace, key).find(({ pod }) => pod.metadata.uid === object.metadata.uid);
  const why = probe === 'readiness' ? 'probe.readiness' : isFatal(result) ? 'probe.fatal' : 'probe.counting';
  const results: Motion = {
    atUs: report.atUs,
    writes: [],
    show: () => ({
      chapter: 'run',
      ...caption(`probe.${probe}`, why, { name: nameOf(object), failures, failureThreshold }),
      subjects: [key],
      picture: showForm('probes', key),
    }),
  };
  if (life === undefined) return [results];
  // The form draws only the probes of the first container.
  const isDrawn = life.pod.spec.containers[0]?.name === container;
  const kill = isFatal(result) ? restartMotions(life, result).slice(0, 1) : [];
  return [isDrawn ? results : probeMotion(life, result), ...kill];
}

/** The first probe that ends a container, or else one that is still failing at `untilUs`. The restart is a write. */
export function probeFailureMotions(
  trace: TraceWindow,
  writes: readonly Write[],
  untilUs: number,
): readonly Motion[] {
  const reports = writes.filter(
    ({ object, request }) =>
      object.kind === 'Pod' &&
      request.from.startsWith('kubelet/') &&
      probedContainersOf(object as Pod).length > 0,
  );
  const ends = reports.filter(({ effect }) => effect === 'fail' || effect === 'finish');
  for (const end of [...ends.filter(isRestart), ...ends]) {
    const cause = causeOf(trace, end, writes[0]?.event.atUs ?? 0);
    if (cause) return motionsOf(trace, end, cause);
  }
  for (const report of reports.filter(({ key }) => !ends.some((end) => end.key === key))) {
    const failure = openFailureOf(trace, report, untilUs - BEFORE_END_IN_US);
    if (failure) return motionsOf(trace, report, failure);
  }
  return [];
}
