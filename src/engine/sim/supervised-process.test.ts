import { describe, expect, test } from 'vitest';
import type { Action } from '../../protocol/action.ts';
import type { Fault } from '../../protocol/fault.ts';
import { runUntil, scriptedPart } from './testing/harness.ts';
import { Simulator } from './simulator.ts';
import type { Context, Delivery, Part } from './part.ts';

const SECOND = 1_000_000;

/** A part that starts `kept` a second after it began itself, and again a second after it has ended; what it was told is its state. */
function keeper(): Part {
  const start = (context: Context) => context.timer({ name: 'start', afterInUs: SECOND });
  const part = scriptedPart('keeper', (delivery, context) => {
    if (delivery.kind === 'ended') start(context);
    if (delivery.kind !== 'timer') return;
    if (delivery.name === 'start') context.startProcess('kept');
    else context.signalProcess('kept', delivery.name as 'SIGTERM');
  });
  return {
    ...part,
    machine: 'm-1',
    start: (_: unknown, context: Context) => {
      if (context.exitCodeOf('kept') !== null) start(context);
      return [];
    },
  } as Part as Part<unknown>;
}

function rig() {
  const kept = { ...scriptedPart('kept'), machine: 'm-1', keeper: 'keeper' } as Part as Part<unknown>;
  const parts = [keeper(), kept];
  const simulator = new Simulator({ seed: 7, parts, links: [], latency: () => 100, epochSeconds: 0 });
  simulator.boot();
  const wait = (seconds: number) => runUntil(simulator, simulator.nowUs + seconds * SECOND);
  const act = (action: Action) => {
    simulator.inject(action);
    wait(0);
  };
  const fault = (which: Fault) => act({ kind: 'fault', fault: which });
  const isUp = () => simulator.running[1]?.status === 'running';
  const codes = () =>
    (simulator.states[0] as readonly Delivery[]).flatMap((d) => (d.kind === 'ended' ? [d.exitCode] : []));
  return { simulator, wait, act, fault, isUp, codes };
}

describe('a process that another part keeps', () => {
  test('begins when its keeper says so, not with its machine', () => {
    const { wait, isUp } = rig();
    wait(0.9);
    expect(isUp()).toBe(false);
    wait(0.2);
    expect(isUp()).toBe(true);
  });

  test('is started again by its keeper, whoever ended it; the fault is over with that', () => {
    const { simulator, wait, fault, isUp, codes } = rig();
    wait(2);
    fault({ kind: 'crash', part: 'kept' });
    expect([isUp(), codes()]).toEqual([false, [137]]);
    expect(simulator.faults.active).toHaveLength(1);
    wait(1.1);
    expect(isUp()).toBe(true);
    expect(simulator.faults.active).toEqual([]);
    fault({ kind: 'stop', part: 'kept' });
    wait(1.1);
    fault({ kind: 'restart', part: 'kept' });
    expect(isUp()).toBe(false);
    wait(1.1);
    expect([isUp(), codes()]).toEqual([true, [137, 0, 0]]);
  });

  test('stays down when only the fault is healed: its keeper is not there yet', () => {
    const { wait, act, fault, isUp } = rig();
    wait(2);
    fault({ kind: 'crash', part: 'kept' });
    act({ kind: 'heal-all' });
    expect(isUp()).toBe(false);
    wait(1.1);
    expect(isUp()).toBe(true);
  });

  test('ends on the signals of its keeper', () => {
    const { simulator, wait, isUp, codes } = rig();
    wait(2);
    for (const name of ['SIGTERM', 'SIGKILL']) {
      simulator.setTimer({
        kind: 'timer',
        dueUs: simulator.nowUs,
        sequence: simulator.nextSequence(),
        part: 0,
        name,
        data: undefined,
        cause: 0,
        background: false,
        periodic: false,
      });
      wait(0.1);
      expect(isUp()).toBe(false);
      wait(1);
    }
    expect(codes()).toEqual([0, 137]);
  });

  test('a keeper that was paused or down learns of the end when it is back', () => {
    const { wait, act, fault, isUp, codes } = rig();
    wait(2);
    fault({ kind: 'pause', part: 'keeper' });
    fault({ kind: 'crash', part: 'kept' });
    wait(5);
    expect([isUp(), codes()]).toEqual([false, []]);
    act({ kind: 'heal-all' });
    expect(codes()).toEqual([137]);
    wait(1.1);
    expect(isUp()).toBe(true);
    fault({ kind: 'crash', part: 'keeper' });
    expect(isUp()).toBe(true);
    fault({ kind: 'crash', part: 'kept' });
    act({ kind: 'heal-all' });
    wait(1.1);
    expect([isUp(), codes()]).toEqual([true, []]);
  });

  test('a machine that has power again starts the keeper, and the keeper its process', () => {
    const { simulator, wait, act, fault, isUp } = rig();
    wait(2);
    fault({ kind: 'power-off', machine: 'm-1' });
    wait(5);
    act({ kind: 'heal-all' });
    expect([simulator.running[0]?.status, isUp()]).toEqual(['running', false]);
    wait(1.1);
    expect(isUp()).toBe(true);
  });
});
