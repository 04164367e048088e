import { memoizeRecent } from '../../../base/collections/memo.ts';
import { createTimeline, createWorld, type Timeline, type World } from '../world.ts';

interface BootedCluster {
  readonly world: World;
  readonly timeline: Timeline;
}

const CACHED_MAX = 48;

const bootOnce = memoizeRecent(CACHED_MAX, (key: string): BootedCluster => {
  const [preset, seed, untilUs] = JSON.parse(key) as [string, number, number];
  const world = createWorld(preset, seed);
  const timeline = createTimeline(world);
  timeline.run(untilUs);
  return { world, timeline };
});

/** A cluster that has run until `untilUs`. It boots once in each process, and every caller gets a fork. */
export function bootedCluster(preset: string, seed: number, untilUs: number): BootedCluster {
  const { world, timeline } = bootOnce(JSON.stringify([preset, seed, untilUs]));
  return { world, timeline: timeline.fork(untilUs) };
}
