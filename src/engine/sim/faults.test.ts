import { describe, expect, test } from 'vitest';
import { ANYONE, type Fault } from '../../protocol/fault.ts';
import type { TraceEvent } from '../../protocol/trace.ts';
import { runUntil, scriptedPart, testSimulator } from './testing/harness.ts';
import type { Simulator } from './simulator.ts';
import type { Delivery, Part } from './part.ts';

const SECOND = 1_000_000;

/** Sends one request a millisecond after a line is typed. */
const client = scriptedPart('kubectl', (delivery, context) => {
  if (delivery.kind === 'action')
    context.send({ to: 'server', wire: 'http', verb: 'GET', label: '/', body: 'hello', role: 'request' });
});
const server = scriptedPart('server', (delivery, context) => {
  if (delivery.kind === 'message')
    context.send({
      to: 'kubectl',
      wire: 'http',
      verb: '200',
      label: '/',
      body: 'answer',
      role: 'answer',
      exchange: delivery.exchange,
    });
});

const rig = () => {
  const simulator = testSimulator([client, server] as unknown as Part[]);
  runUntil(simulator, 1_000);
  return simulator;
};
const fault = (simulator: Simulator, which: Fault) => {
  simulator.inject({ kind: 'fault', fault: which });
  runUntil(simulator, simulator.nowUs);
};
const type = (simulator: Simulator) => {
  simulator.inject({ kind: 'kubectl', session: 't1', line: 'x' });
  runUntil(simulator, simulator.nowUs);
};
const heard = (simulator: Simulator, part: number) =>
  (simulator.states[part] as readonly Delivery[]).map((d) => (d.kind === 'message' ? d.verb : d.kind));
const rootOf = (simulator: Simulator, code: string) => {
  let event = simulator.trace.events().find((e) => e.kind === 'note' && e.code === code) as TraceEvent;
  while (event.cause !== 0) event = simulator.trace.eventOf(event.cause);
  return event;
};

describe('faults meet each other', () => {
  test('a connection given up is the doing of the fault that cut it', () => {
    const simulator = rig();
    fault(simulator, { kind: 'cut', a: 'kubectl', b: 'server' });
    runUntil(simulator, 60 * SECOND);
    expect(heard(simulator, 0)).toEqual(['reset']);
    expect(rootOf(simulator, 'fault.gave-up')).toMatchObject({
      code: 'root.fault',
      params: { fault: 'cut' },
    });
  });

  test('a pause ends with the process that is paused', () => {
    const simulator = rig();
    fault(simulator, { kind: 'pause', part: 'server' });
    fault(simulator, { kind: 'crash', part: 'server' });
    expect(simulator.faults.active.map((a) => a.fault.kind)).toEqual(['crash']);
    simulator.inject({ kind: 'heal-all' });
    runUntil(simulator, 2_000);
    expect(simulator.runningOf(1).status).toBe('running');
  });

  test('several faults at once are one act: they have one root, and one act ends them', () => {
    const simulator = rig();
    const begin: readonly Fault[] = [
      { kind: 'stop', part: 'kubectl' },
      { kind: 'stop', part: 'server' },
    ];
    simulator.inject({ kind: 'faults', begin, heal: [] });
    runUntil(simulator, 2_000);
    expect(simulator.faults.active.map((a) => a.fault)).toEqual(begin);
    const notes = simulator.trace.events().filter((e) => e.kind === 'note' && e.code === 'root.fault');
    expect(notes.map((e) => e.cause)).toEqual([0, notes[0]?.id]);
    expect(notes[0]).toMatchObject({ params: { part: 'kubectl', count: 2 } });
    simulator.inject({ kind: 'faults', begin: [], heal: simulator.faults.active.map((a) => a.id) });
    runUntil(simulator, 5_000);
    expect(simulator.faults.active).toEqual([]);
    expect([0, 1].map((part) => simulator.runningOf(part).status)).toEqual(['running', 'running']);
  });

  test('a part paused while it was down is paused when it comes up', () => {
    const simulator = rig();
    fault(simulator, { kind: 'crash', part: 'server' });
    fault(simulator, { kind: 'pause', part: 'server' });
    simulator.inject({ kind: 'heal', fault: 1 });
    runUntil(simulator, 2_000);
    expect(simulator.runningOf(1).status).toBe('paused');
  });

  test('what is typed while the terminal is paused waits, and is begun once', () => {
    const simulator = rig();
    fault(simulator, { kind: 'pause', part: 'kubectl' });
    type(simulator);
    runUntil(simulator, 5_000);
    expect(heard(simulator, 1)).toEqual([]);
    simulator.inject({ kind: 'heal-all' });
    runUntil(simulator, 10_000);
    expect(heard(simulator, 1)).toEqual(['GET']);
    expect(heard(simulator, 0)).toEqual(['action', '200']);
  });

  test('a line for a kubectl that is not there harms nobody', () => {
    const simulator = rig();
    fault(simulator, { kind: 'crash', part: 'kubectl' });
    type(simulator);
    expect(simulator.trace.events().at(-1)).toMatchObject({ code: 'root.action' });
  });

  test('a request on its way to a process that ends is not done by the next one', () => {
    const simulator = rig();
    type(simulator);
    fault(simulator, { kind: 'crash', part: 'server' });
    simulator.inject({ kind: 'heal-all' });
    runUntil(simulator, 10_000);
    expect(heard(simulator, 1)).toEqual([]);
    expect(heard(simulator, 0)).toEqual(['action', 'reset']);
  });

  test('what a process had sent comes before the news of its end, on a slow link too', () => {
    const simulator = rig();
    fault(simulator, { kind: 'delay', a: 'kubectl', b: 'server', delayInUs: 5_000 });
    type(simulator);
    runUntil(simulator, 7_000);
    fault(simulator, { kind: 'crash', part: 'server' });
    runUntil(simulator, 30_000);
    expect(heard(simulator, 0)).toEqual(['action', '200', 'reset']);
  });
});

/** Needs a second to put things in order; `stubborn` never comes to an end. */
function orderly(stubborn: boolean): Part<string> {
  return {
    ...(scriptedPart('server') as unknown as Part<string>),
    start: () => 'works',
    handle: (state, delivery) => (delivery.kind === 'timer' && !stubborn ? 'done' : state),
    retire: (_state, context) => {
      context.timer({ name: 'tidy', afterInUs: SECOND, data: null });
      return 'tidies';
    },
    hasRetired: (state) => state === 'done',
  };
}

describe('a part that is stopped', () => {
  const started = (stubborn = false) => {
    const simulator = testSimulator([client, orderly(stubborn)] as unknown as Part[]);
    runUntil(simulator, 1_000);
    return simulator;
  };

  test('does its last things, then ends', () => {
    const simulator = started();
    fault(simulator, { kind: 'stop', part: 'server' });
    expect(simulator.states[1]).toBe('tidies');
    runUntil(simulator, 2 * SECOND);
    expect(simulator.runningOf(1).status).toBe('stopped');
    expect(heard(simulator, 0)).toEqual(['reset']);
  });

  test('is killed after 30 s', () => {
    const simulator = started(true);
    fault(simulator, { kind: 'stop', part: 'server' });
    runUntil(simulator, 29 * SECOND);
    expect(simulator.runningOf(1).status).toBe('running');
    runUntil(simulator, 31 * SECOND);
    expect(simulator.runningOf(1).status).toBe('stopped');
  });

  test('is started again when that was asked for', () => {
    const simulator = started();
    fault(simulator, { kind: 'pause', part: 'server' });
    fault(simulator, { kind: 'restart', part: 'server' });
    expect(simulator.faults.active).toEqual([]);
    expect(simulator.runningOf(1).status).toBe('stopped');
    runUntil(simulator, SECOND);
    expect(simulator.states[1]).toBe('works');
    fault(simulator, { kind: 'restart', part: 'server' });
    expect(simulator.states[1]).toBe('tidies');
    runUntil(simulator, 3 * SECOND);
    expect([simulator.states[1], simulator.runningOf(1).incarnation]).toEqual(['works', 5]);
    expect(simulator.faults.restarting.size).toBe(0);
  });

  test('stays down when it crashes while it is restarted', () => {
    const simulator = started();
    fault(simulator, { kind: 'restart', part: 'server' });
    fault(simulator, { kind: 'crash', part: 'server' });
    runUntil(simulator, 3 * SECOND);
    expect(simulator.runningOf(1).status).toBe('stopped');
    simulator.inject({ kind: 'heal-all' });
    runUntil(simulator, 4 * SECOND);
    expect(simulator.states[1]).toBe('works');
  });

  test('does nothing more once it crashes, and healed in between it begins anew', () => {
    for (const next of ['crash', 'heal'] as const) {
      const simulator = started(true);
      fault(simulator, { kind: 'stop', part: 'server' });
      if (next === 'crash') fault(simulator, { kind: 'crash', part: 'server' });
      else simulator.inject({ kind: 'heal-all' });
      runUntil(simulator, 2_000);
      expect(simulator.states[1]).toBe(next === 'crash' ? undefined : 'works');
      runUntil(simulator, 60 * SECOND);
      expect(simulator.runningOf(1).status).toBe(next === 'crash' ? 'stopped' : 'running');
    }
  });
});

describe('a fault on one direction of a link', () => {
  const oneWay = (from: string, to: string): Fault => ({ kind: 'cut', from, to });

  test('the request arrives and is served, the answer waits until the link is whole', () => {
    const simulator = rig();
    fault(simulator, oneWay('server', 'kubectl'));
    type(simulator);
    runUntil(simulator, 5_000);
    expect([heard(simulator, 0), heard(simulator, 1)]).toEqual([['action'], ['GET']]);
    simulator.inject({ kind: 'heal-all' });
    runUntil(simulator, 10_000);
    expect(heard(simulator, 0)).toEqual(['action', '200']);
  });

  test('or the request waits', () => {
    const simulator = rig();
    fault(simulator, oneWay('kubectl', 'server'));
    type(simulator);
    runUntil(simulator, 5_000);
    expect(heard(simulator, 1)).toEqual([]);
  });

  test('both ends give the connection up, and without both directions there is no other', () => {
    const simulator = rig();
    fault(simulator, oneWay('server', 'kubectl'));
    runUntil(simulator, 46 * SECOND);
    expect([heard(simulator, 0), heard(simulator, 1)]).toEqual([['reset'], ['reset']]);
    type(simulator);
    runUntil(simulator, 50 * SECOND);
    expect(heard(simulator, 1)).toEqual(['reset']);
    simulator.inject({ kind: 'heal-all' });
    runUntil(simulator, 51 * SECOND);
    expect(heard(simulator, 1)).toEqual(['reset', 'GET']);
    expect(simulator.faults.unconnected.size).toBe(0);
  });

  test('takes longer there only, to everyone where no other end is named', () => {
    const simulator = rig();
    fault(simulator, { kind: 'delay', from: 'server', to: ANYONE, delayInUs: 5_000 });
    type(simulator);
    runUntil(simulator, 1_200);
    expect(heard(simulator, 1)).toEqual(['GET']);
    runUntil(simulator, 6_100);
    expect(heard(simulator, 0)).toEqual(['action']);
    runUntil(simulator, 6_300);
    expect(heard(simulator, 0)).toEqual(['action', '200']);
  });

  test.each([
    [{ kind: 'cut', a: ANYONE, b: ANYONE }, 'names one of its ends'],
    [{ kind: 'cut', from: 'nobody', to: 'server' }, 'nobody'],
  ] as const)('that names nobody is refused: %j', (which, why) => {
    expect(() => fault(rig(), which)).toThrow(why);
  });
});
