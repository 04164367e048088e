/** A fake engine that fails on certain kubectl lines: `bad` at once, and `slow` 30 virtual seconds later. */
import type { SessionStep } from '../../../protocol/action.ts';
import type { Command } from '../../../protocol/command.ts';
import type { Update } from '../../../protocol/update.ts';
import { branchRegistryOf } from '../../storage/branch-registry.ts';
import { type FakeEngine, fakeEngine } from './fake-engine.ts';

const DELAYS_IN_US: Readonly<Record<string, number>> = { bad: 0, slow: 30_000_000 };

const failsBy = (steps: readonly SessionStep[], us: number): boolean =>
  branchRegistryOf(steps).actions.some(
    ({ atUs, action }) => action.kind === 'kubectl' && atUs + (DELAYS_IN_US[action.line] ?? Infinity) <= us,
  );

/** After a failure it is silent until it is respawned. With `hang`, it does not report the failure either. */
export function failingEngine(how: 'throw' | 'hang'): FakeEngine {
  const inner = fakeEngine();
  let listen: (update: Update) => void = () => undefined;
  let steps: readonly SessionStep[] = [];
  let hasFailed = false;
  let generation = 0;

  const begin = (step: SessionStep): boolean => {
    if (step.kind === 'act' && failsBy(steps, step.atUs)) return false;
    steps = [...steps, step];
    listen({ kind: 'step-begun', count: steps.length });
    return step.kind !== 'act' || !failsBy(steps, step.atUs);
  };

  const survives = (command: Command): boolean => {
    if (command.kind === 'run') return !failsBy(steps, command.untilUs);
    if (command.kind === 'act' || command.kind === 'undo') return begin(command);
    if (command.kind !== 'start' || command.record.version !== 2) return true;
    steps = [];
    return command.record.steps.every(begin) && !failsBy(steps, command.untilUs);
  };

  return {
    ...inner,
    onUpdate: (fn) => {
      listen = fn;
      inner.onUpdate(fn);
    },
    respawn: () => {
      generation += 1;
      hasFailed = false;
    },
    post: (command) => {
      const sentIn = generation;
      setTimeout(() => {
        if (hasFailed || sentIn !== generation) return;
        if (survives(command)) return inner.post(command);
        hasFailed = true;
        if (how === 'throw') setTimeout(() => listen({ kind: 'broken', message: 'failed', stack: '' }));
      });
    },
  };
}
