import { describe, expect, test } from 'vitest';
import type { Fault } from '../../protocol/fault.ts';
import type { LinkEntry } from '../../protocol/update.ts';
import { runUntil, scriptedPart } from './testing/harness.ts';
import { Simulator } from './simulator.ts';
import type { Delivery, Part } from './part.ts';
import { Timeline } from './timeline.ts';

const SECOND = 1_000_000;
const OFF: Fault = { kind: 'power-off', machine: 'm-1' };

/** Asks `to` once every 10 ms, and answers whoever asks it. */
function talker(id: string, machine: string, to: string): Part {
  const part = scriptedPart(id, (delivery, context) => {
    if (delivery.kind === 'timer') {
      context.send({ to, wire: 'http', verb: 'GET', label: id, body: id, role: 'request' });
      context.timer({ name: 'ask', afterInUs: 10_000 });
    } else if (delivery.kind === 'message' && delivery.verb === 'GET') {
      const { exchange, from } = delivery;
      context.send({ to: from, wire: 'http', verb: '200', label: id, body: id, role: 'answer', exchange });
    }
  });
  return {
    ...part,
    machine,
    start: (disk, context) => {
      context.timer({ name: 'ask', afterInUs: 10_000 });
      return (disk ?? []) as readonly Delivery[];
    },
    survive: () => [],
    afterPowerCut: (disk) => [...(disk as readonly unknown[]), { kind: 'timer', name: 'lost', data: null }],
  } as Part<readonly Delivery[]> as unknown as Part;
}

const PARTS = [talker('a', 'm-1', 'c'), talker('b', 'm-1', 'a'), talker('c', 'm-2', 'a')];
const LINKS: readonly LinkEntry[] = [
  { a: 'a', b: 'b', wire: 'http' },
  { a: 'a', b: 'c', wire: 'http' },
];
const config = { seed: 7, parts: PARTS, links: LINKS, latency: () => 100, epochSeconds: 0 };

function rig(): Simulator {
  const simulator = new Simulator(config);
  simulator.boot();
  runUntil(simulator, 5_000);
  return simulator;
}
const fault = (simulator: Simulator, which: Fault) => {
  simulator.inject({ kind: 'fault', fault: which });
  runUntil(simulator, simulator.nowUs);
};
const statuses = (simulator: Simulator) => simulator.running.map(({ status }) => status);
const heard = (simulator: Simulator, part: number) =>
  (simulator.states[part] as readonly Delivery[]).filter((d) => d.kind !== 'timer');
const codes = (simulator: Simulator) =>
  simulator.trace.events().flatMap((e) => (e.kind === 'note' ? [e.code] : []));
const resets = (simulator: Simulator) =>
  simulator.trace
    .events()
    .flatMap((e) => (e.kind === 'hop' && e.verb === 'RST' ? [`${e.from}>${e.to}`] : []));

describe('a machine without power', () => {
  test('takes all that runs on it along, and says goodbye to nobody', () => {
    const simulator = rig();
    fault(simulator, OFF);
    expect(statuses(simulator)).toEqual(['stopped', 'stopped', 'running']);
    runUntil(simulator, 30 * SECOND);
    expect(resets(simulator)).toEqual([]);
    expect(heard(simulator, 2)).toEqual([]);
    expect(codes(simulator)).toContain('fault.unheard');
    expect(simulator.faults.active).toHaveLength(1);
    expect(simulator.faults.active[0]?.lost).toBeGreaterThan(1000);
  });

  test('lets what had left it arrive', () => {
    const simulator = rig();
    runUntil(simulator, 10_050);
    fault(simulator, OFF);
    runUntil(simulator, 12_000);
    expect(heard(simulator, 2)).toMatchObject([{ kind: 'message', verb: 'GET', from: 'a' }]);
  });

  test('is given up after 45 s of silence, as the doing of whoever switched it off', () => {
    const simulator = rig();
    fault(simulator, OFF);
    runUntil(simulator, 44 * SECOND);
    expect(heard(simulator, 2)).toEqual([]);
    runUntil(simulator, 46 * SECOND);
    expect(heard(simulator, 2)).toMatchObject([{ kind: 'reset', peer: 'a', silent: true }]);
    const gaveUp = simulator.trace.events().find((e) => e.kind === 'note' && e.code === 'fault.gave-up');
    expect(simulator.trace.eventOf(gaveUp?.cause ?? 0)).toMatchObject({
      code: 'root.fault',
      params: { fault: 'power-off', part: 'm-1' },
    });
  });

  test('switched on early it answers what was sent on old connections with a reset, and starts everything', () => {
    const simulator = rig();
    fault(simulator, OFF);
    runUntil(simulator, SECOND);
    simulator.inject({ kind: 'heal', fault: 1 });
    runUntil(simulator, SECOND + 5_000);
    expect(statuses(simulator)).toEqual(['running', 'running', 'running']);
    expect(resets(simulator)).toEqual(['a>c']);
    expect(heard(simulator, 2)).toMatchObject([{ kind: 'reset', silent: false }]);
    // Requests of before belonged to those connections: the new process never sees them.
    expect(heard(simulator, 0)).toEqual([]);
    runUntil(simulator, SECOND + 30_000);
    expect(heard(simulator, 0).length).toBeGreaterThan(0);
  });

  test('switched off twice, it still answers old connections with a reset once all is healed', () => {
    const simulator = rig();
    fault(simulator, OFF);
    fault(simulator, OFF);
    simulator.inject({ kind: 'heal', fault: 1 });
    runUntil(simulator, SECOND);
    expect(statuses(simulator)).toEqual(['stopped', 'stopped', 'running']);
    simulator.inject({ kind: 'heal-all' });
    runUntil(simulator, SECOND + 5_000);
    expect(resets(simulator)).toEqual(['a>c']);
  });

  test('switched on late it takes the attempts to connect again', () => {
    const simulator = rig();
    fault(simulator, OFF);
    runUntil(simulator, 50 * SECOND);
    simulator.inject({ kind: 'heal', fault: 1 });
    runUntil(simulator, 50 * SECOND + 5_000);
    expect(resets(simulator)).toEqual([]);
    expect(heard(simulator, 0).length).toBeGreaterThan(1);
  });

  test('leaves of a disk what a power cut leaves, also of a part that was down before', () => {
    const simulator = rig();
    fault(simulator, { kind: 'crash', part: 'b' });
    fault(simulator, OFF);
    expect(simulator.running.map(({ disk }) => (disk as readonly unknown[] | undefined)?.length)).toEqual([
      1,
      1,
      undefined,
    ]);
  });
});

describe('power and other faults', () => {
  test('a part that crashed by itself stays down when its machine comes back', () => {
    const simulator = rig();
    fault(simulator, { kind: 'crash', part: 'b' });
    fault(simulator, OFF);
    simulator.inject({ kind: 'heal', fault: 2 });
    runUntil(simulator, 10_000);
    expect(statuses(simulator)).toEqual(['running', 'stopped', 'running']);
  });

  test('a part healed while its machine is off starts with the machine', () => {
    const simulator = rig();
    fault(simulator, { kind: 'crash', part: 'b' });
    fault(simulator, OFF);
    simulator.inject({ kind: 'heal', fault: 1 });
    runUntil(simulator, 10_000);
    expect(statuses(simulator)).toEqual(['stopped', 'stopped', 'running']);
    simulator.inject({ kind: 'heal-all' });
    runUntil(simulator, 11_000);
    expect(statuses(simulator)).toEqual(['running', 'running', 'running']);
  });

  test('switched off twice it needs two hands to come back; a pause and a restart end with it', () => {
    const simulator = rig();
    fault(simulator, { kind: 'pause', part: 'b' });
    fault(simulator, { kind: 'restart', part: 'a' });
    fault(simulator, OFF);
    fault(simulator, OFF);
    expect(simulator.faults.active.map((a) => a.fault.kind)).toEqual(['power-off', 'power-off']);
    runUntil(simulator, SECOND);
    expect(statuses(simulator)).toEqual(['stopped', 'stopped', 'running']);
    simulator.inject({ kind: 'heal', fault: 2 });
    runUntil(simulator, 2 * SECOND);
    expect(statuses(simulator)).toEqual(['stopped', 'stopped', 'running']);
    simulator.inject({ kind: 'heal-all' });
    runUntil(simulator, 3 * SECOND);
    expect(statuses(simulator)).toEqual(['running', 'running', 'running']);
  });

  test('a machine that is not there, or none at all, is refused with its name', () => {
    for (const machine of ['m-9', '']) {
      const simulator = rig();
      simulator.inject({ kind: 'fault', fault: { kind: 'power-off', machine } });
      expect(() => simulator.step()).toThrow(`a machine with the name ${machine} is in the roster`);
    }
  });
});

test('undone, it leaves the world as it was; done again, it leads to the same future', () => {
  const timeline = Timeline.start(config);
  timeline.run(SECOND);
  const plain = timeline.fork(SECOND);
  plain.run(3 * SECOND);
  const switchOff = () => {
    timeline.act(SECOND, { kind: 'fault', fault: OFF });
    timeline.run(2 * SECOND);
    timeline.act(2 * SECOND, { kind: 'heal-all' });
    timeline.run(3 * SECOND);
    return [timeline.simulator.stateHash(), timeline.simulator.trace.hashText()];
  };
  const first = switchOff();
  const between = timeline.at(1_500_000, (simulator) => simulator.stateHash());
  expect(timeline.at(3 * SECOND, (simulator) => simulator.stateHash())).toBe(first[0]);
  timeline.undo();
  timeline.undo();
  timeline.run(3 * SECOND);
  expect(timeline.simulator.stateHash()).toBe(plain.simulator.stateHash());
  expect(timeline.simulator.trace.hashText()).toBe(plain.simulator.trace.hashText());
  timeline.rewind(SECOND);
  expect(switchOff()).toEqual(first);
  expect(timeline.at(1_500_000, (simulator) => simulator.stateHash())).toBe(between);
});
