/** The probes that decide when a Pod is Ready, and the first restart that a probe causes. */

import { isPodReady } from '../../../kube/pods/pod-status.ts';
import type { Container, Pod } from '../../../kube/types/pod.ts';
import { factsOf } from '../../../protocol/cited-text.ts';
import { resourceOf } from '../../trace/request-resource.ts';
import { stateOf } from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { ContainerRow, ProbeRow } from '../../../protocol/view-state.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { isFailing } from '../../cluster-model/objects/effect.ts';
import type { PodLife } from '../writes/pod-lives.ts';
import { statusMotions } from './pod-messages.ts';
import { instantOf, type PodMotion, podMotion, worded, type Wording } from './pod-motion.ts';
import { callMotions, sandboxAt } from './runtime.ts';

export interface ProbeResult {
  readonly report: Pick<HopEvent, 'atUs' | 'id'>;
  readonly container: string;
  readonly probe: ProbeRow['kind'];
  /** In a row. 0 if the probe has passed. */
  readonly failures: number;
  readonly failureThreshold: number;
}

export const waitsForProbes = ({ spec }: Pod): boolean =>
  spec.containers.some(({ startupProbe, readinessProbe }) => startupProbe ?? readinessProbe);

/** A startup or liveness probe that reaches its threshold ends the container. */
export const isFatal = ({ probe, failures, failureThreshold }: ProbeResult): boolean =>
  probe !== 'readiness' && failures >= failureThreshold;

export const probedContainersOf = ({
  spec: { initContainers = [], containers },
}: Pod): readonly Container[] =>
  [...initContainers, ...containers].filter(
    ({ startupProbe, readinessProbe, livenessProbe }) => startupProbe ?? readinessProbe ?? livenessProbe,
  );

/** A Pod's containers as its kubelet sees them. */
export function containersAt(
  trace: TraceWindow,
  { spec, metadata }: Pod,
  us: number,
): readonly ContainerRow[] {
  const detail = trace.viewStateAt(`kubelet/${spec.nodeName}`, us)?.detail;
  return detail?.kind === 'kubelet'
    ? (detail.pods.find(({ uid }) => uid === metadata.uid)?.containers ?? [])
    : [];
}

/** The first failure, the first success and the fatal failure of each probe, up to the first fatal one. */
function resultsOf({ trace, pod, writes: [{ event }], untilUs }: PodLife): readonly ProbeResult[] {
  if (!waitsForProbes(pod) && !pod.spec.containers.some(({ livenessProbe }) => livenessProbe)) return [];
  const kubelet = `kubelet/${pod.spec.nodeName}`;
  const results = new Map<string, ProbeResult>();
  // The kubelet sends an Event or a status for each result that matters, so only those instants are read.
  const reports = trace.hops.filter(
    ({ from, atUs, subject, label }) =>
      from === kubelet &&
      atUs > event.atUs &&
      atUs <= untilUs &&
      (subject === event.key || resourceOf(label) === 'events'),
  );
  for (const report of reports)
    for (const { name: container, probes = [] } of containersAt(trace, pod, report.atUs))
      for (const { kind: probe, last, streak, failureThreshold } of probes) {
        const result = { report, container, probe, failures: last ? 0 : streak, failureThreshold };
        if (isFatal(result)) return [...results.values(), result];
        const key = `${container} ${probe} ${last}`;
        if (last !== null && probe !== 'liveness' && !results.has(key)) results.set(key, result);
      }
  return [...results.values()];
}

export function probeMotion(life: PodLife, result: ProbeResult): PodMotion {
  const { report, probe, ...params } = result;
  const hasFailed = params.failures > 0;
  const outcome = hasFailed ? 'failed' : 'passed';
  const evidence = stateOf(`kubelet/${life.pod.spec.nodeName}`, report.atUs);
  const facts = factsOf(params, evidence);
  const wording: Wording = isFatal(result)
    ? [`restart.${probe}`, 'restart.probe.why', facts]
    : worded(`run.${probe}.${outcome}`, facts);
  return podMotion('probe', life, instantOf(report), wording, (_, t) => {
    const text = `${probe}Probe: ${t(`scene.probe.${hasFailed && probe !== 'readiness' ? 'failures' : outcome}`, params)}`;
    const note = hasFailed && probe === 'readiness' ? t('scene.notReady') : '';
    return {
      followed: {
        runtime: {
          action: 'probe',
          evidence,
          hasFailed,
          calls: [{ text, tone: hasFailed ? 'bad' : 'good' }],
          image: undefined,
          ...sandboxAt(life, report.atUs - 1, params.container, note, t),
        },
      },
    };
  });
}

export function restartMotions(life: PodLife, cause: ProbeResult): readonly PodMotion[] {
  const hops = life.hops.filter(
    ({ atUs, label }) => atUs >= cause.report.atUs && label.endsWith(`/${cause.container}`),
  );
  const [stop] = callMotions(
    life,
    hops.find(({ verb }) => verb === 'StopContainer'),
    'restart',
  );
  if (stop === undefined) return [];
  const result = life.writes.find(({ event }) => event.atUs > stop.atUs);
  const start = hops.find(
    ({ verb, atUs }) => verb === 'StartContainer' && atUs < (result?.event.atUs ?? Infinity),
  );
  return [stop, ...callMotions(life, start, 'restart'), ...statusMotions(life, result, 'restart')];
}

/** `readiness` ends with the status that says Ready, or that reports a problem instead. */
export function probeMotions(life: PodLife): Readonly<Record<'readiness' | 'restart', readonly PodMotion[]>> {
  const results = resultsOf(life);
  const outcome = life.writes.find(({ object }) => isPodReady(object as Pod) || isFailing(object));
  const early = results.filter((one) => !isFatal(one) && one.report.atUs < (outcome?.event.atUs ?? Infinity));
  const fatal = results.find(isFatal);
  return {
    readiness:
      early.length === 0
        ? []
        : [...early.map((one) => probeMotion(life, one)), ...statusMotions(life, outcome, 'ready')],
    restart: fatal === undefined ? [] : [probeMotion(life, fatal), ...restartMotions(life, fatal)],
  };
}
