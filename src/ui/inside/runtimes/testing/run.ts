import type { Fault } from '../../../../protocol/fault.ts';
import { createTimeline, createWorld, type Timeline } from '../../../../engine/world/world.ts';
import { TraceWindow } from '../../../trace/trace-window.ts';
import { runtimeChainsOf } from '../runtime-chains.ts';

export const rosterOf = (preset: string) => createWorld(preset, 3).roster;

const WEB = `apiVersion: apps/v1
kind: DaemonSet
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: "nginx:1.27" }] }
`;

const world = createWorld('standard+runtimes', 3);
export const runtimeChains = runtimeChainsOf(world.roster);

/** What the page knows of a run. */
function traceOf({ simulator, frontierUs }: Timeline): TraceWindow {
  const trace = new TraceWindow();
  const events = simulator.trace.events();
  const objects = events.flatMap((event) =>
    event.kind === 'object'
      ? [{ key: event.key, atUs: event.atUs, object: simulator.trace.payloadOf(event.id) ?? null }]
      : [],
  );
  const rest = { viewStates: [], faults: [], frontierUs, hash: '' };
  trace.apply({ kind: 'trace', branch: 'main', rewindToUs: -1, keptEvents: 0, events, objects, ...rest });
  return trace;
}

/** One web server a node, and what is done to their daemons when all run. */
export function run(...faults: readonly Fault[]): TraceWindow {
  const timeline = createTimeline(world);
  timeline.run(4_000_000);
  const line = 'kubectl apply -f web.yaml';
  timeline.act(4_000_000, { kind: 'kubectl', session: 't1', line, files: { 'web.yaml': WEB } });
  timeline.run(14_000_000);
  if (faults.length > 0) timeline.act(14_000_000, { kind: 'faults', begin: faults, heal: [] });
  timeline.run(40_000_000);
  return traceOf(timeline);
}
