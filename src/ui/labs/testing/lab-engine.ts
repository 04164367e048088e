import type { Update } from '../../../protocol/update.ts';
import type { DisposableEngine } from '../../session/engine-port.ts';
import { fakeEngine } from '../../session/testing/fake-engine.ts';
import { branchRegistryOf } from '../../storage/branch-registry.ts';

const ANSWER_IN_MS = 10;

/** A fake engine that reports its journal and passes every check. */
export function labEngine(): DisposableEngine & { readonly crash: () => void } {
  let listen: (update: Update) => void = () => undefined;
  const spawn = () => {
    const spawned = fakeEngine(ANSWER_IN_MS);
    spawned.onUpdate((update) => {
      if (update.kind !== 'branches') return listen(update);
      const journal = branchRegistryOf(spawned.steps()).actions;
      listen({ ...update, branches: update.branches.map((branch) => ({ ...branch, journal })) });
    });
    return spawned;
  };
  let engine = spawn();
  return {
    onUpdate: (listener) => {
      listen = listener;
    },
    post: (command) => {
      if (command.kind !== 'check-lab') return engine.post(command);
      const results = command.checks.map(({ id }) => ({ id, passed: true, observed: { code: 'exists' } }));
      setTimeout(
        () => listen({ kind: 'lab-checked', id: command.id, results, uncertain: [] } as Update),
        ANSWER_IN_MS,
      );
    },
    respawn: () => {
      engine.end();
      engine = spawn();
    },
    end: () => engine.end(),
    crash: () => {
      engine.end();
      listen({ kind: 'broken', message: 'crashed', stack: '' });
    },
  };
}
