import { describe, expect, test } from 'vitest';
import type { Action } from '../../protocol/action.ts';
import type { NoteEvent } from '../../protocol/trace.ts';
import type { SimulatorConfig } from './simulator-core.ts';
import { scriptedPart } from './testing/harness.ts';
import type { DynamicComponent, Part } from './part.ts';
import { Timeline } from './timeline.ts';

const SECOND = 1_000_000;

/** A child that asks its parent at its start, draws a number, and is over with it two seconds later. */
function child({ id }: DynamicComponent): Part {
  return {
    ...scriptedPart(id),
    kind: 'process',
    machine: 'm-1',
    keeper: 'parent',
    start: (_disk: unknown, context) => {
      context.send({ to: 'parent', wire: 'syscall', verb: 'hello', label: id, body: id, role: 'event' });
      context.timer({ name: 'over', afterInUs: 2 * SECOND });
      return context.random.next();
    },
    handle: (state, delivery, context) => {
      if (delivery.kind === 'timer') context.exit(3, state);
      return state;
    },
  };
}

/** Every second another child; two names are used in turn. What it was told is its state. */
function parent(): Part {
  return {
    ...scriptedPart('parent'),
    machine: 'm-1',
    start: (_disk: unknown, context) => {
      context.timer({ name: 'next', afterInUs: SECOND, data: 0 });
      return [];
    },
    handle: (state, delivery, context) => {
      if (delivery.kind === 'timer') {
        const count = delivery.data as number;
        const links = [{ peer: 'parent', wire: 'syscall' as const }];
        context.launch({ id: `child-${count % 4}`, kind: 'process', config: null, links });
        context.timer({ name: 'next', afterInUs: SECOND, data: count + 1 });
        return state;
      }
      if (delivery.kind === 'ended') context.dismiss(delivery.process);
      return [...(state as readonly unknown[]), delivery];
    },
  };
}

const config: SimulatorConfig = {
  seed: 11,
  parts: [parent()],
  links: [],
  latency: () => 100,
  epochSeconds: 0,
  dynamicComponents: { process: child },
};

const ids = ({ simulator }: Timeline) => simulator.present().map(([, { id }]) => id);
const tellings = ({ simulator }: Timeline) =>
  simulator.trace
    .events()
    .filter((event): event is NoteEvent => event.kind === 'note' && event.code.startsWith('part.'))
    .map(({ part, code, atUs }) => `${atUs / SECOND} ${part} ${code}`);

describe('parts that come while the world runs', () => {
  test('begin, talk, end with a result, and leave; the trace tells of it', () => {
    const timeline = Timeline.start(config);
    timeline.run(1.5 * SECOND);
    expect(ids(timeline)).toEqual(['parent', 'child-0']);
    timeline.run(3.5 * SECOND);
    expect(ids(timeline)).toEqual(['parent', 'child-1', 'child-2']);
    expect(tellings(timeline)).toEqual([
      '1 child-0 part.joined',
      '2 child-1 part.joined',
      '3 child-2 part.joined',
      '3 child-0 part.left',
    ]);
    const told = timeline.simulator.states[0] as readonly { readonly kind: string }[];
    expect(told.find(({ kind }) => kind === 'ended')).toMatchObject({ process: 'child-0', exitCode: 3 });
    const hops = timeline.simulator.trace.events().filter((event) => event.kind === 'hop');
    expect(hops.map((hop) => [hop.from, hop.to, hop.verb]).slice(0, 2)).toEqual([
      ['child-0', 'parent', 'hello'],
      ['child-1', 'parent', 'hello'],
    ]);
  });

  test('one that comes again has its old number and new luck', () => {
    const timeline = Timeline.start(config);
    timeline.run(30 * SECOND);
    expect(timeline.simulator.states).toHaveLength(5);
    const told = timeline.simulator.states[0] as readonly { kind: string; process: string; result: number }[];
    const results = told.filter((d) => d.kind === 'ended' && d.process === 'child-0').map((d) => d.result);
    expect(results.length).toBeGreaterThan(4);
    expect(new Set(results).size).toBe(results.length);
  });

  test('an instant is the same however it was reached, and on every branch', () => {
    const straight = Timeline.start(config);
    straight.run(7.2 * SECOND);
    const hash = straight.simulator.stateHash();
    const wandering = Timeline.start(config);
    wandering.run(40 * SECOND);
    expect(wandering.at(1.5 * SECOND, (simulator) => simulator.present().length)).toBe(2);
    expect(wandering.at(7.2 * SECOND, (simulator) => simulator.stateHash())).toBe(hash);
    const fork = wandering.fork(1.5 * SECOND);
    fork.run(7.2 * SECOND);
    expect(fork.simulator.stateHash()).toBe(hash);
    expect(fork.simulator.trace.hashText()).toBe(straight.simulator.trace.hashText());
    wandering.rewind(0.5 * SECOND);
    expect(ids(wandering)).toEqual(['parent']);
    wandering.run(7.2 * SECOND);
    expect(wandering.simulator.stateHash()).toBe(hash);
  });

  test('a person can end one: its keeper hears of it; a machine without power loses all', () => {
    const timeline = Timeline.start(config);
    timeline.run(1.5 * SECOND);
    const act = (fault: Extract<Action, { kind: 'fault' }>['fault']) =>
      timeline.act(timeline.frontierUs, { kind: 'fault', fault });
    act({ kind: 'crash', part: 'child-0' });
    timeline.run(1.6 * SECOND);
    expect(ids(timeline)).toEqual(['parent']);
    timeline.run(2.5 * SECOND);
    act({ kind: 'power-off', machine: 'm-1' });
    timeline.run(9 * SECOND);
    expect(ids(timeline)).toEqual(['parent']);
  });
});
