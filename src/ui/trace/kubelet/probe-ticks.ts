import type { ProbeRow } from '../../../protocol/view-state.ts';
import type { PodSample } from './pod-history.ts';

export interface ProbeTick {
  readonly atUs: number;
  readonly isOk: boolean;
  /** How many results of this kind in a row. */
  readonly streak: number;
}

export const probeIn = (sample: PodSample, container: string, kind: string): ProbeRow | undefined =>
  sample.row.containers.find(({ name }) => name === container)?.probes?.find((probe) => probe.kind === kind);

const hasRun = (probe: ProbeRow, before: ProbeRow | undefined): boolean =>
  probe.last !== before?.last || probe.streak !== before.streak;

function* scheduled({ sinceUs, periodInUs }: ProbeRow, afterUs: number, untilUs: number): Generator<number> {
  const first = sinceUs + (Math.floor((afterUs - sinceUs) / periodInUs) + 1) * periodInUs;
  for (let atUs = first; atUs <= untilUs; atUs += periodInUs) yield atUs;
}

/**
 * The runs of one probe within a span. The simulator records only runs that change the probe's state, so the
 * successes in between are filled in from its period.
 */
export function probeTicks(
  samples: readonly PodSample[],
  container: string,
  kind: string,
  span: { readonly fromUs: number; readonly toUs: number },
): readonly ProbeTick[] {
  const ticks: ProbeTick[] = [];
  let before: ProbeRow | undefined;
  for (const [i, sample] of samples.entries()) {
    const probe = sample.presence === 'present' ? probeIn(sample, container, kind) : undefined;
    if (probe && probe.last !== null && hasRun(probe, before) && sample.atUs >= span.fromUs)
      ticks.push({ atUs: sample.atUs, isOk: probe.last, streak: probe.streak });
    if (probe?.isSteady === true)
      for (const atUs of scheduled(
        probe,
        Math.max(sample.atUs, span.fromUs),
        samples[i + 1]?.atUs ?? span.toUs,
      ))
        ticks.push({ atUs, isOk: true, streak: probe.streak });
    before = probe;
  }
  return ticks;
}
