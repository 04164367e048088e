/** A test fixture: the trace of three web servers behind a Service that receives client requests. */
import type { Action } from '../../../../protocol/action.ts';
import type { RuleTraversal } from '../../../../protocol/view-state.ts';
import type { EventId } from '../../../../protocol/ids.ts';
import type { TraceEvent } from '../../../../protocol/trace.ts';
import { describeEvent } from '../../../../engine/inspect/event-detail.ts';
import { bootedCluster } from '../../../../engine/world/testing/booted-cluster.ts';
import { TraceWindow } from '../../../trace/trace-window.ts';

const SECOND = 1_000_000;

/** A trace as the page has it. */
export function traceWindowOf(events: readonly TraceEvent[], frontierUs = 0): TraceWindow {
  const trace = new TraceWindow();
  const rest = { viewStates: [], objects: [], faults: [], frontierUs, hash: '' };
  trace.apply({ kind: 'trace', branch: 'main', rewindToUs: -1, keptEvents: 0, events, ...rest });
  return trace;
}

/** What the page knows of three web servers behind a Service, and of people who send them requests by a port of node-1. */
export function trafficFixture(preset = 'standard') {
  const { timeline } = bootedCluster(preset, 5, 5 * SECOND);
  const act = (action: Action, seconds: number) => {
    timeline.act(timeline.frontierUs, action);
    timeline.run(timeline.frontierUs + seconds * SECOND);
  };
  act(
    { kind: 'kubectl', session: 't1', line: 'kubectl create deployment web --image=nginx --replicas=3' },
    25,
  );
  act({ kind: 'kubectl', session: 't1', line: 'kubectl expose deployment web --port=80 --type=NodePort' }, 4);
  const { simulator } = timeline;
  const stored = simulator.trace
    .events()
    .findLast((event) => event.kind === 'object' && event.key === 'services/default/web');
  const { spec } = simulator.trace.payloadOf(stored?.id ?? 0) as {
    readonly spec: { readonly ports: readonly { readonly nodePort: number }[] };
  };
  const place = `192.0.2.10:${spec.ports[0]?.nodePort}`;
  const send = (url: string) =>
    act({ kind: 'traffic', traffic: { url, perSecond: 20, keptConnections: 0, headers: [] } }, 2);
  send(`http://${place}/`);
  // Nobody listens there.
  send('http://192.0.2.10:9/');
  const trace = traceWindowOf(simulator.trace.events(), timeline.frontierUs);
  const passageOf = (event: EventId) =>
    (describeEvent(simulator, event) as { readonly passage?: RuleTraversal } | null)?.passage;
  const requests = trace.hops.filter(({ wire, role }) => wire === 'packet' && role === 'request');
  return { trace, requests, passageOf, place };
}
