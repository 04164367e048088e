/** The lanes of a time strip for runs that may overlap. */
import type { Lane, Span, Tick } from '../../../cluster-model/history/strip.ts';
import type { Reading } from './declaration.ts';

interface Interval {
  readonly fromUs: number;
  /** Undefined while it runs. */
  readonly toUs: number | undefined;
  readonly isOk: boolean;
}

/** Each run takes the first lane that is free. */
export function runLanesOf({ us, t }: Reading, name: string, runs: readonly Interval[]): readonly Lane[] {
  const lanes: { name: string; spans: Span[]; ticks: Tick[] }[] = [{ name, spans: [], ticks: [] }];
  for (const { isOk, fromUs, toUs } of runs) {
    const free = lanes.find(({ spans }) => (spans.at(-1)?.toUs ?? 0) <= fromUs);
    const lane = free ?? { name: '', spans: [], ticks: [] };
    if (free === undefined) lanes.push(lane);
    lane.spans.push({ kind: 'run', fromUs, toUs: toUs ?? us, texts: toUs ? [] : [t('form.pod.running')] });
    if (toUs) lane.ticks.push({ kind: isOk ? 'success' : 'failure', atUs: toUs });
  }
  return lanes;
}
