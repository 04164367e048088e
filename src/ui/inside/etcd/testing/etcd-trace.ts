/** Test helper: runs actions in a world and returns its trace with the view states of the etcd members. */
import type { Action } from '../../../../protocol/action.ts';
import type { ViewStateChangeAt, ObjectAt } from '../../../../protocol/update.ts';
import { createTimeline, createWorld } from '../../../../engine/world/world.ts';
import { TraceWindow } from '../../../trace/trace-window.ts';

const SECOND = 1_000_000;
export const MEMBERS = ['etcd-1', 'etcd-2', 'etcd-3'];
export const kubectl = (line: string): Action => ({ kind: 'kubectl', session: 't1', line });

/** The page's trace of a world after these acts, each at its second; of its parts only the members of etcd have faces, one for each of `looks` (microseconds). */
export function etcdTraceOf(
  preset: string,
  acts: readonly (readonly [second: number, action: Action])[],
  looks: readonly number[],
): TraceWindow {
  const world = createWorld(preset, 1);
  const timeline = createTimeline(world);
  const viewStates: ViewStateChangeAt[] = [];
  const steps = [
    ...acts.map(([second, action]) => ({ atUs: second * SECOND, action })),
    ...looks.map((atUs) => ({ atUs, action: undefined })),
  ].sort((one, other) => one.atUs - other.atUs);
  for (const { atUs, action } of steps) {
    timeline.run(atUs);
    if (action !== undefined) timeline.act(atUs, action);
    const { simulator } = timeline;
    for (const part of action === undefined ? MEMBERS : []) {
      const at = simulator.indexOf(part);
      viewStates.push({
        atUs,
        part,
        json: JSON.stringify({ set: simulator.partAt(at).viewState(simulator.states[at], atUs) }),
      });
    }
  }
  const { trace } = timeline.simulator;
  const events = trace.events();
  const objects: ObjectAt[] = [
    ...world.objects.map(([key, object]) => ({ atUs: 0, key, object })),
    ...events.flatMap((event) =>
      event.kind === 'object'
        ? [
            {
              atUs: event.atUs,
              key: event.key,
              object: event.verb === 'DELETED' ? null : trace.payloadOf(event.id),
            },
          ]
        : [],
    ),
  ];
  const window = new TraceWindow();
  const rest = { faults: [], frontierUs: timeline.frontierUs, hash: '' };
  window.apply({
    kind: 'trace',
    branch: 'main',
    rewindToUs: -1,
    keptEvents: 0,
    events,
    viewStates,
    objects,
    ...rest,
  });
  return window;
}
