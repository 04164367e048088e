/** A Job's Pods in the order of their creation, and their time strip. */
import { isPodTerminal } from '../../../../kube/pods/pod-status.ts';
import type { Job } from '../../../../kube/types/batch.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { createdAtUs } from '../../parts/sources.ts';
import { jobHistory } from '../../../cluster-model/history/job-history.ts';
import { fittedStrip } from '../../../cluster-model/history/read-strip.ts';
import type { History, TimeStrip } from '../../../cluster-model/history/strip.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { podKeyOf } from '../../parts/pods.ts';
import type { Reading } from './declaration.ts';
import { runLanesOf } from './run-lanes.ts';

/** The axis rests during the first retries. */
const AXIS_MIN_IN_US = 38 * SECOND_IN_US;
const LANES_MAX = 6;

export interface Attempt {
  readonly pod: Pod;
  readonly key: string;
  readonly atUs: number;
  /** Its number, or 0 if it does not follow a failure. */
  readonly retry: number;
}

export interface Run {
  readonly key: string;
  readonly job: Job;
  readonly colour: string;
  readonly attempts: readonly Attempt[];
  readonly history: History | undefined;
}

export const hasFailed = ({ status }: Pod): boolean => status?.phase === 'Failed';

export function runOf(reading: Reading, key: string): readonly Run[] {
  const { cluster } = reading;
  const job = key.startsWith('jobs.batch/') ? cluster.index.get<Job>(key) : undefined;
  if (job === undefined) return [];
  const pods = cluster
    .podsOf(job)
    .map((pod) => ({ pod, key: podKeyOf(pod), atUs: createdAtUs(reading, podKeyOf(pod)) }))
    .toSorted((a, b) => a.atUs - b.atUs);
  const history = jobHistory(reading, key);
  const attempts = pods.map((one, i) => ({
    ...one,
    retry:
      history && i > 0 && hasFailed(pods[i - 1]?.pod as Pod)
        ? pods.slice(0, i).filter(({ pod }) => hasFailed(pod)).length
        : 0,
  }));
  return [{ key, job, colour: cluster.colourOf(job), attempts, history }];
}

/** A lane for each Pod that runs at the same time. Undefined if they are too many. */
function parallelStripOf(reading: Reading, { key, colour, attempts }: Run): TimeStrip | undefined {
  const { trace, us, sinceUs, t } = reading;
  const runs = attempts.map(({ pod, key: own, atUs: fromUs }) => ({
    fromUs,
    toUs: trace
      .objectHistory(own)
      .find(({ atUs, object }) => atUs <= us && object && isPodTerminal(object as Pod))?.atUs,
    isOk: !hasFailed(pod),
  }));
  const lanes = runLanesOf(reading, t('stage.time.pods'), runs);
  if (runs.length === 0 || lanes.length > LANES_MAX) return undefined;
  const [startUs, nowUs] = [createdAtUs(reading, key), Math.max(...runs.map(({ toUs }) => toUs ?? us))];
  return {
    ...fittedStrip({ startUs, zeroUs: startUs, colour, lanes }, `time:${key}`, nowUs, nowUs),
    sinceUs,
  };
}

/** Further Jobs share the first one's lane of Pods. The clock stops once all have finished. */
export function stripOfRuns(reading: Reading, runs: readonly Run[]): TimeStrip | undefined {
  const [history] = runs.map((run) => run.history);
  const [pods, waits] = history?.lanes ?? [];
  if (!history || !pods || !waits) return runs[0] && parallelStripOf(reading, runs[0]);
  const all = runs.flatMap(({ history: own, colour }) => (own?.lanes[0] ? { ...own.lanes[0], colour } : []));
  const lanes = [
    {
      ...pods,
      spans: all.flatMap(({ spans, colour }) => spans.map((span) => ({ ...span, texts: [], colour }))),
      ticks: all.flatMap(({ ticks }) => ticks),
    },
    {
      ...waits,
      spans: reading.has('hide:retries') ? [] : waits.spans,
      // Beside another Job, the result would seem to be that one's.
      ticks: runs.length > 1 ? [] : waits.ticks,
    },
  ];
  const nowUs = Math.max(...runs.map((run) => run.history?.lanes[1]?.ticks[0]?.atUs ?? reading.us));
  const lastUs = Math.max(nowUs, history.startUs + AXIS_MIN_IN_US, ...waits.spans.map(({ toUs }) => toUs));
  return {
    ...fittedStrip({ ...history, lanes }, `time:${reading.key}`, nowUs, lastUs),
    sinceUs: reading.sinceUs,
  };
}
