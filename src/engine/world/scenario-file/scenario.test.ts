import { describe, expect, test } from 'vitest';
import { bootstrapObjects } from '../bootstrap/bootstrap.ts';
import { parseDurationInUs, parseScenario } from './scenario.ts';
import { presetOf } from '../presets.ts';

describe('a scenario file', () => {
  test.each([
    ['1500ms', 1_500_000],
    ['2s', 2_000_000],
    ['1m30s', 90_000_000],
    ['250', 250],
    ['0.5s', 500_000],
    [' 1.s250us ', 1_000_250],
    ['3000000h', 10_800_000_000_000_000],
  ])('reads the time %s', (text, us) => expect(parseDurationInUs(text)).toBe(us));

  test.each(['', 'soon', '3 weeks', '5x', '-'])('knows that %j is no time', (text) =>
    expect(parseDurationInUs(text)).toBeNaN(),
  );

  test('names the place of what it cannot read', () => {
    expect(() => parseScenario('steps:\n  - at: 1s\n   kubectl: x')).toThrow(/line \d+, column \d+/);
    expect(() => parseScenario('steps:\n  - at: 1s')).toThrow(
      'steps[0] says neither kubectl, fault, heal, traffic, dashboard, add-machine nor remove-machine',
    );
    expect(() => parseScenario('steps:\n  - at: 1s\n    dashboard: press pods')).toThrow(
      'steps[0].dashboard is "press pods"',
    );
    expect(() => parseScenario('steps:\n  - at: later\n    heal: all')).toThrow('steps[0].at is "later"');
  });

  test.each([
    ['{kind: cut, from: kernel/node-2, to: kernel/node-1}', { from: 'kernel/node-2', to: 'kernel/node-1' }],
    ['{kind: cut, a: etcd-1, b: etcd-2}', { a: 'etcd-1', b: 'etcd-2' }],
    ['{kind: delay, from: kernel/node-2, to: "*", delay: 200ms}', { to: '*', delayInUs: 200_000 }],
    ['{kind: loss, a: clients, b: kernel/node-1, share: 0.3}', { share: 0.3 }],
  ])('lets a fault lie on a link or on one direction: %s', (text, fault) => {
    const [step] = parseScenario(`steps:\n  - at: 1s\n    fault: ${text}`).steps;
    expect(step?.action).toMatchObject({ kind: 'fault', fault });
  });

  test.each([
    [
      '{kind: cut, from: kernel/node-2}',
      'steps[0].fault needs a name as "to": a link has the ends a and b, or a direction',
    ],
    ['{kind: cut}', 'steps[0].fault needs a name as "a"'],
    ['{kind: loss, a: x, b: y}', 'steps[0].fault needs a number as "share"'],
    ['{kind: delay, a: x, b: y, delay: soon}', 'steps[0].fault.delay is "soon"'],
    ['{kind: crash, part: etcd-1, at: 3}', 'has "at", which a fault of the kind crash does not know'],
    ['{kind: explode}', 'steps[0].fault.kind is "explode"; use one of stop, crash'],
    ['crash', 'steps[0].fault must be a list of fields'],
  ])('says what is wrong with the fault %s', (text, why) => {
    expect(() => parseScenario(`steps:\n  - at: 1s\n    fault: ${text}`)).toThrow(why);
  });

  test('gives actions with their instants', () => {
    const { steps, preset } = parseScenario(
      'steps:\n  - at: 2s\n    kubectl: kubectl get pods\n  - at: 3s\n    fault: {kind: crash, part: etcd-1}\n',
    );
    expect(preset).toBe('standard');
    expect(steps).toEqual([
      { atUs: 2_000_000, action: { kind: 'kubectl', session: 't1', line: 'kubectl get pods' } },
      { atUs: 3_000_000, action: { kind: 'fault', fault: { kind: 'crash', part: 'etcd-1' } } },
    ]);
  });
});

describe('the start of the world', () => {
  test('an unknown preset is refused with what would do', () => {
    expect(() => presetOf('nodes-0')).toThrow(
      'there is no preset "nodes-0"; use "standard", "ha", "kubeadm", "federation", or "nodes-N"',
    );
  });

  test('bootstrap objects stand under sorted keys, with UIDs that only the seed changes', () => {
    const of = (seed: number) => bootstrapObjects(presetOf('standard'), seed);
    expect(of(1)).toEqual(of(1));
    expect(of(1)[0]?.[1].metadata.uid).not.toBe(of(2)[0]?.[1].metadata.uid);
    const keys = of(1).map(([key]) => key);
    expect(keys).toEqual([...keys].sort());
    expect(keys.filter((key) => key.startsWith('/registry/minions/'))).toHaveLength(3);
    expect(new Set(of(1).map(([, object]) => object.metadata.uid)).size).toBe(keys.length);
  });
});
