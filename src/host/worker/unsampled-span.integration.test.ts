import { expect, test } from 'vitest';
import type { HopEvent } from '../../protocol/trace.ts';
import type { UnsampledSpan, Update } from '../../protocol/update.ts';
import { TraceWindow } from '../../ui/trace/trace-window.ts';
import { serviceWithTraffic, tracesIn } from '../testing/service-with-traffic.ts';

const closeUpIn = (updates: readonly Update[]): UnsampledSpan | null =>
  updates.flatMap((update) => (update.kind === 'close-up' ? [update.closeUp] : []))[0] ?? null;

test('a short span comes in full, with every face as it was, and changes nothing', () => {
  const world = serviceWithTraffic();
  world.ask(1000);
  world.pass(0.6);
  const untilUs = world.nowUs();
  const hash = () => {
    const [answer] = world.send({ kind: 'state-hash', atUs: untilUs });
    return answer?.kind === 'state-hash' ? [answer.stateHash, answer.traceHash] : [];
  };
  const before = hash();
  const fromUs = untilUs - 300_000;
  const toUs = fromUs + 60_000;
  const closeUp = closeUpIn(world.send({ kind: 'look-closely', fromUs, toUs, about: 0 }));
  expect(closeUp).toMatchObject({ fromUs, toUs });
  expect(hash()).toEqual(before);

  const trace = new TraceWindow();
  for (const update of tracesIn(world.posted)) trace.apply(update);
  const told = new Set(trace.events.map(({ id }) => id));
  expect(trace.isSampledAt(fromUs)).toBe(true);
  expect(closeUp?.events.some(({ id }) => told.has(id))).toBe(false);
  trace.lookClosely(closeUp);

  // The clients count what they send: each of these requests is there.
  const sentAt = (us: number): number => {
    const detail = trace.viewStateAt('clients', us)?.detail;
    return detail?.kind === 'clients' ? detail.sent : -1;
  };
  const all = [...trace.hops, ...trace.closeHops].filter(
    ({ from, role, atUs }) => from === 'clients' && role === 'request' && atUs > fromUs && atUs <= toUs,
  );
  expect(all.length).toBeGreaterThan(40);
  expect(sentAt(toUs) - sentAt(fromUs)).toBe(all.length);
  const [first] = all as [HopEvent];
  expect(sentAt(first.atUs) - sentAt(first.atUs - 1)).toBe(1);

  // One that is opened is there from its beginning to its end, wherever time stands.
  const far = closeUpIn(
    world.send({ kind: 'look-closely', fromUs: fromUs + 200_000, toUs: toUs + 200_000, about: first.id }),
  );
  trace.lookClosely(far);
  expect(trace.byExchange(first.exchange).at(-1)?.to).toBe('clients');
  expect(trace.causesOf(first.id).at(-1)).toMatchObject({ kind: 'note', code: 'root.timer' });
  expect(
    closeUpIn(world.send({ kind: 'look-closely', fromUs: untilUs + 1, toUs: untilUs + 2, about: 0 })),
  ).toBe(null);
});
