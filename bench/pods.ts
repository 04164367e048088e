import { runPods } from './pods-run.ts';
import { LONG_SIZES, RUNS, SIZES } from './pods-sizes.ts';
import { medianOf, ratioOf } from './statistics.ts';

/** Prints the row of a size and gives its figures. */
function row(nodes: number, pods: number, times: number) {
  // Only the figures are kept: a run that is over must not cost the next one memory.
  const runs = Array.from({ length: times }, () => {
    const { wallMs, events, virtualSeconds } = runPods(nodes, pods);
    return { wallMs, events, virtualSeconds };
  });
  const line = {
    bench: 'pods',
    nodes,
    pods,
    wall_ms: Math.round(medianOf(runs.map(({ wallMs }) => wallMs))),
    rss_mb: Math.round(process.memoryUsage().rss / 1024 ** 2),
    events: runs[0]?.events ?? 0,
    virtual_s: Number(runs[0]?.virtualSeconds.toFixed(2)),
  };
  process.stdout.write(`${JSON.stringify(line)}\n`);
  return line;
}

/** Median of several runs for each size, whole control plane, no page; last the growth over ten times the size. */
export function run(): void {
  const usual = SIZES.map(([nodes, pods]) => row(nodes, pods, RUNS)).at(-1);
  const largest = LONG_SIZES.map(([nodes, pods]) => row(nodes, pods, 1)).at(-1);
  if (usual === undefined || largest === undefined) return;
  const line = {
    bench: 'pods-growth',
    from_pods: usual.pods,
    to_pods: largest.pods,
    wall_ratio: ratioOf(largest.wall_ms, usual.wall_ms),
    events_ratio: ratioOf(largest.events, usual.events),
  };
  process.stdout.write(`${JSON.stringify(line)}\n`);
}
