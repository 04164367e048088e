import { describe, expect, test } from 'vitest';
import { PASTES } from '../../../base/testing/encodings.ts';
import { bootstrapObjects } from '../bootstrap/bootstrap.ts';
import { presetOf } from '../presets.ts';
import { parseScenario } from './scenario.ts';
import { parseDurationInUs } from './scenario-time.ts';

const withStep = (action: string) => `steps:\n  - at: 1s\n    ${action}\n`;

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

  test.each(['', 'soon', '3 weeks', '5x', '-'])('rejects the time %j', (text) =>
    expect(parseDurationInUs(text)).toBeNaN(),
  );

  test.each([
    ['', 'line 1: the file is empty'],
    ['# later\n---\n', 'line 1: the file is empty'],
    ['# web\napiVersion: v1\nkind: Pod\n---\nkind: Service\n', 'line 2: this is a Kubernetes manifest'],
    ['- at: 1s\n', 'line 1: the scenario is a list; expected a mapping'],
    ['until: 1s\n---\nuntil: 2s\n', 'line 2: a scenario is one YAML document'],
    ['steps:\n  - at: 1s\n   kubectl: x', 'line 3: invalid YAML'],
    ['until: 1s\nsteps: *all\n', 'line 2: there is no anchor for the alias "*all"'],
    [`steps: ${'['.repeat(20_000)}`, 'line 1: the file is nested too deeply'],
    ['untill: 5m\nstep: []\n', /line 1: unknown key "untill". Did you mean "until"\?\nline 2: .*"steps"\?/],
    ['seed: 7\n', 'line 1: unknown key "seed"; expected preset, until, steps'],
    ['until: 1s\npreset: hq\n', 'line 2: there is no preset "hq"'],
    ['preset: "{"\n', 'line 1: preset is "{"; expected a preset name'],
    ['until: [5]\n', 'line 1: until is a list; expected a time'],
    ['steps:\n  at: 4s\n', 'line 1: steps is a mapping; expected a list'],
    ['steps:\n  -\n', 'line 2: steps[0] is empty'],
    ['steps:\n  - at: 1s', 'line 2: steps[0] needs one of the keys kubectl, fault'],
    ['steps:\n  - heal: all', 'line 2: steps[0].at is missing'],
    ['steps:\n  - at: later\n    heal: all', 'line 2: steps[0].at is "later"'],
  ])('names the line and cause of bad input %#', (text, message) => {
    expect(() => parseScenario(text)).toThrow(message);
  });

  test.each([
    ['kubectl:', 'steps[0].kubectl is empty'],
    ['kubeclt: x', 'unknown key "kubeclt" in steps[0]. Did you mean "kubectl"?'],
    ['at: 2s', 'the key "at" appears twice; start each step with "- "'],
    [
      'files: { a.yaml: { kind: Pod } }\n    kubectl: x',
      'steps[0].files[a.yaml] is a mapping; expected text',
    ],
    ['session: t2\n    heal: all', 'unknown key "session" in steps[0]; expected at, heal'],
    ['heal: everything', 'steps[0].heal is "everything"'],
    ['dashboard: press pods', 'steps[0].dashboard is "press pods"'],
    ['traffic: { url: x, perSecond: -1 }', 'steps[0].traffic.perSecond is -1'],
    ['traffic: { url: x, headers: { Host: a } }', 'steps[0].traffic.headers is a mapping'],
    ['fault: crash', 'steps[0].fault is "crash"; expected a mapping'],
    ['fault: { kind: explode }', 'steps[0].fault.kind is "explode"; expected one of stop, crash'],
    ['fault: { kind: cut, from: x }', 'steps[0].fault.to is missing; expected a part name: a link has'],
    ['fault: { kind: cut, a: "*", b: "*" }', 'steps[0].fault.b is "*"'],
    ['fault: { kind: loss, a: x, b: y, share: 30 }', 'steps[0].fault.share is 30'],
    ['fault: { kind: delay, a: x, b: y, delay: soon }', 'steps[0].fault.delay is "soon"'],
    ['fault: { kind: crash, machine: x }', 'unknown key "machine" in steps[0].fault; expected kind, part'],
  ])('rejects the step %j', (action, message) => {
    expect(() => parseScenario(withStep(action))).toThrow(`line 3: ${message}`);
  });

  test('rejects a step with two actions', () => {
    expect(() => parseScenario(withStep('heal: all\n    kubectl: x'))).toThrow(
      'line 4: steps[0].kubectl cannot be combined with "heal"',
    );
  });

  test.each([
    ['{kind: cut, from: kernel/node-2, to: kernel/node-1}', { from: 'kernel/node-2', to: 'kernel/node-1' }],
    ['{kind: cut, a: etcd-1, b: etcd-2}', { a: 'etcd-1', b: 'etcd-2' }],
    ['{kind: delay, from: kernel/node-2, to: "*", delay: 200ms}', { to: '*', delayInUs: 200_000 }],
    ['{kind: delay, a: etcd-1, b: etcd-2, delayInUs: 5000}', { delayInUs: 5000 }],
    ['{kind: clock-skew, machine: cp-1, offsetInSeconds: -5}', { offsetInSeconds: -5 }],
    ['{kind: loss, a: clients, b: kernel/node-1, share: 0.3}', { share: 0.3 }],
  ])('reads the fault %s', (text, fault) => {
    expect(parseScenario(withStep(`fault: ${text}`)).steps[0]?.action).toMatchObject({
      kind: 'fault',
      fault,
    });
  });

  const text =
    'steps:\n  - at: 2s\n    kubectl: kubectl get pods\n  - at: 3s\n    fault: {kind: crash, part: etcd-1}\n';

  test('gives actions with their times and lines', () => {
    expect(parseScenario(text)).toEqual({
      preset: 'standard',
      untilUs: 30_000_000,
      steps: [
        { atUs: 2_000_000, line: 3, action: { kind: 'kubectl', session: 't1', line: 'kubectl get pods' } },
        { atUs: 3_000_000, line: 5, action: { kind: 'fault', fault: { kind: 'crash', part: 'etcd-1' } } },
      ],
    });
  });

  test.each(PASTES)('is the same with %s', (_name, change) => {
    expect(parseScenario(change(text))).toEqual(parseScenario(text));
  });

  test('may have extra keys that hold anchors', () => {
    const { steps } = parseScenario(`outage: &off { kind: stop, part: etcd-1 }\n${withStep('fault: *off')}`);
    expect(steps[0]?.action).toEqual({ kind: 'fault', fault: { kind: 'stop', part: 'etcd-1' } });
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
