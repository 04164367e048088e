import { expect, test } from 'vitest';
import type { ClientsDetail } from '../../protocol/view-state.ts';
import type { TraceEvent } from '../../protocol/trace.ts';
import { TraceWindow } from '../../ui/trace/trace-window.ts';
import { serviceWithTraffic, tracesIn } from '../testing/service-with-traffic.ts';

/** Requests from outside with the number of their messages. */
function requestsIn(events: readonly TraceEvent[]): ReadonlyMap<number, number> {
  const sizes = new Map<number, number>();
  const openers = new Set(
    events.flatMap((event) =>
      event.kind === 'hop' && event.from === 'clients' && event.role === 'request' ? [event.id] : [],
    ),
  );
  for (const event of events)
    if (event.kind === 'hop' && openers.has(event.exchange))
      sizes.set(event.exchange, (sizes.get(event.exchange) ?? 0) + 1);
  return sizes;
}

test('of a thousand requests a second a sample is told, each whole, and all are counted', () => {
  const world = serviceWithTraffic();
  world.ask(1000);
  const told = world.pass(1);
  const requests = requestsIn(told.flatMap(({ events }) => events));
  expect(requests.size).toBeGreaterThan(25);
  expect(requests.size).toBeLessThan(65);
  // Those that were under way at either end may lack some. Where the Pod is on the node that was asked there are six, else four more between the nodes.
  const whole = [...requests.values()].slice(3, -3);
  expect(Math.min(...whole)).toBeGreaterThanOrEqual(6);

  const trace = new TraceWindow();
  for (const update of tracesIn(world.posted)) trace.apply(update);
  const counted = trace.viewStateAt('clients', world.nowUs())?.detail as ClientsDetail;
  expect(counted.sent).toBeGreaterThan(900);
  expect(counted.answers.find(({ code }) => code === '200')?.count).toBeGreaterThan(900);
  // What is told grows with the sample, not with the requests.
  const [events, viewStates] = [told.flatMap((one) => one.events), told.flatMap((one) => one.viewStates)];
  expect(events.length).toBeLessThan(900);
  expect(viewStates.length).toBeLessThan(700);
});

test('of forty requests a second every one is told', () => {
  const world = serviceWithTraffic();
  world.ask(40);
  const requests = requestsIn(world.pass(1).flatMap(({ events }) => events));
  expect(requests.size).toBeGreaterThan(34);
});

test('a branch that is shown again has the same sample', () => {
  const world = serviceWithTraffic();
  world.ask(1000);
  world.pass(0.5);
  const all = () => {
    const trace = new TraceWindow();
    for (const update of tracesIn(world.posted)) trace.apply(update);
    return trace.events.map(({ id }) => id);
  };
  const before = all();
  const atUs = world.nowUs();
  // Acting in the seen past makes another branch; this one is told whole when it is shown again.
  world.send({ kind: 'act', atUs: atUs - 200_000, playedToUs: atUs, action: { kind: 'heal-all' } });
  world.pass(0.1);
  world.send({ kind: 'switch-branch', branch: 'main', untilUs: atUs });
  expect(all()).toEqual(before);
});
