/** The probes that decide when a Pod is Ready, and the first restart that a probe causes. */
import type { ContainerRow } from '../../../protocol/view-state.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { callMotions, statusMotions, stopMotions } from './kubelet-motions.ts';
import { hasProblem, isFatal, type Motion } from './motion.ts';
import { nodeOf, type PodLife } from './pod-lives.ts';
import { podRecordOf } from './pod-record.ts';

export const waitsForProbes = ({ writes: [{ pod }] }: PodLife): boolean =>
  pod.spec.containers.some(({ startupProbe, readinessProbe }) => startupProbe ?? readinessProbe);

function containersAt(
  trace: TraceWindow,
  kubelet: string,
  podUid: string | undefined,
  us: number,
): readonly ContainerRow[] {
  const detail = trace.viewStateAt(kubelet, us)?.detail;
  return detail?.kind === 'kubelet' ? (detail.pods.find(({ uid }) => uid === podUid)?.containers ?? []) : [];
}

/** The first failure, the first success and the fatal failure of each probe, up to the first fatal one. */
function resultsOf(trace: TraceWindow, life: PodLife): readonly Motion<'probe'>[] {
  const { metadata, spec } = life.writes[0].pod;
  if (!waitsForProbes(life) && !spec.containers.some(({ livenessProbe }) => livenessProbe)) return [];
  const kubelet = `kubelet/${nodeOf(life)}`;
  const results = new Map<string, Motion<'probe'>>();
  // The kubelet sends an Event or a status for each result that matters, so only those instants are read.
  const { event } = life.writes[0];
  const reports = trace.hops.filter(
    ({ from, atUs, subject, label }) =>
      from === kubelet &&
      atUs > event.atUs &&
      atUs <= life.untilUs &&
      (subject === event.key || label.includes('/events')),
  );
  for (const { atUs, id } of reports) {
    for (const { name: container, probes = [] } of containersAt(trace, kubelet, metadata.uid, atUs))
      for (const { kind: probe, last, streak, failureThreshold } of probes) {
        const facts = { container, probe, failures: last ? 0 : streak, failureThreshold };
        const result: Motion<'probe'> = { kind: 'probe', fromUs: atUs, untilUs: atUs, event: id, ...facts };
        if (isFatal(result)) return [...results.values(), result];
        const key = `${container} ${probe} ${last}`;
        if (last !== null && probe !== 'liveness' && !results.has(key)) results.set(key, result);
      }
  }
  return [...results.values()];
}

function restartMotions(trace: TraceWindow, life: PodLife, cause: Motion<'probe'>): readonly Motion[] {
  const hops = life.hops.filter(
    ({ atUs, label }) => atUs >= cause.fromUs && label.endsWith(`/${cause.container}`),
  );
  const [stop] = stopMotions(trace, life, hops);
  if (stop === undefined) return [cause];
  const result = life.writes.find(({ event }) => event.atUs > stop.untilUs);
  const start = hops.find(
    ({ verb, atUs }) => verb === 'StartContainer' && atUs < (result?.event.atUs ?? Infinity),
  );
  return [
    cause,
    stop,
    ...(start ? callMotions(trace, life, start) : []),
    ...statusMotions(trace, life, result),
  ];
}

/** `readiness` ends with the status that says Ready, or that reports a problem instead. */
export function probeMotions(
  trace: TraceWindow,
  life: PodLife,
): { readonly readiness: readonly Motion[]; readonly restart: readonly Motion[] } {
  const results = resultsOf(trace, life);
  if (results.length === 0) return { readiness: [], restart: [] };
  const outcome = life.writes.find(({ pod }) => {
    const record = podRecordOf(pod);
    return record.glyph === 'ready' || hasProblem(record);
  });
  const early = results.filter((one) => !isFatal(one) && one.fromUs < (outcome?.event.atUs ?? Infinity));
  const fatal = results.find(isFatal);
  return {
    readiness: early.length === 0 ? [] : [...early, ...statusMotions(trace, life, outcome)],
    restart: fatal === undefined ? [] : restartMotions(trace, life, fatal),
  };
}
