import { createTimeline, createWorld } from '../../../engine/world/world.ts';
import { Recorder } from '../../../host/worker/recorder.ts';
import type { Action } from '../../../protocol/action.ts';
import { TraceWindow } from '../../trace/trace-window.ts';

export const SECOND = 1_000_000;

/** The page's trace, with all view states, of a run with these actions. */
export function record(
  preset: string,
  actions: readonly (readonly [second: number, action: Action])[],
  seconds: number,
): TraceWindow {
  const world = createWorld(preset, 1);
  const timeline = createTimeline(world);
  const recorder = new Recorder(world.objects);
  const runTo = (second: number) =>
    timeline.run(second * SECOND, Infinity, () => recorder.look(timeline.simulator));
  for (const [second, action] of actions) {
    runTo(second);
    timeline.act(second * SECOND, action);
  }
  runTo(seconds);
  recorder.settle(timeline.simulator);
  const trace = new TraceWindow();
  const { frontierUs } = timeline;
  trace.apply({
    kind: 'trace',
    branch: 'main',
    rewindToUs: -1,
    frontierUs,
    hash: '',
    ...recorder.take(timeline.simulator),
  });
  return trace;
}
