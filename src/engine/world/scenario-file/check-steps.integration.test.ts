import { describe, expect, test } from 'vitest';
import { createWorld } from '../world.ts';
import { checkSteps } from './check-steps.ts';
import { parseScenario } from './scenario.ts';

describe('the check against the cluster', () => {
  const check = (preset: string, ...actions: readonly string[]) => {
    const lines = actions.map((action, i) => `  - { at: ${10 * i + 10}s, ${action} }`);
    const { steps, untilUs } = parseScenario(`steps:\n${lines.join('\n')}`);
    const { errors, warnings } = checkSteps(steps, createWorld(preset, 1), untilUs);
    return [
      ...errors.map((one) => `${one.line} ${one.message}`),
      ...warnings.map((one) => `${one.line}? ${one.message}`),
    ];
  };
  const stop = (part: string) => `fault: { kind: stop, part: "${part}" }`;

  test.each([
    ['standard', [stop('etcd1')], '2 there is no part "etcd1". Did you mean "etcd-1"?'],
    ['standard', [stop('kubelet')], '2 there is no part "kubelet"; expected one of kubelet/node-1,'],
    ['standard', ['fault: { kind: cut, a: "*", b: etcd-7 }'], '2 there is no part "etcd-7"'],
    ['standard', ['fault: { kind: power-off, machine: node1 }'], '2 there is no machine "node1". Did you'],
    ['standard', ['add-machine: node-3'], '2 the machine "node-3" already exists'],
    ['standard', ['add-machine: gpu'], '2 cannot add the machine "gpu"; the next free name is node-4'],
    ['standard', ['remove-machine: node-9'], '2 there is no machine "node-9"'],
    ['standard', ['remove-machine: node-3', stop('kubelet/node-3')], '3 there is no part "kubelet/node-3"'],
    ['standard', ['dashboard: list pods'], '2? step skipped: it needs the dashboard add-on'],
    ['federation', ['add-machine: node-3'], '2 cannot add the machine "node-3"; this cluster takes no more'],
    ['standard', [stop('etcd-1'), 'heal: 2'], '3? there is no fault 2'],
    ['standard', ['traffic: { url: "http://web/" }'], '2? no requests go to "http://web/"'],
    ['standard', ['heal: all', 'heal: all', 'heal: all', stop('x')], '5? the step at 40s never runs'],
  ])('in %s, %j gives one message', (preset, actions, message) => {
    expect(check(preset, ...actions)).toEqual([expect.stringContaining(message)]);
  });

  test('knows the parts of an added machine, and leaves processes to the run', () => {
    const process = 'process/node-1/default/web/web';
    expect(check('standard', 'add-machine: node-4', stop('kubelet/node-4'), stop(process))).toEqual([]);
  });
});
