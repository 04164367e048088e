import { expect, test } from 'vitest';
import { bootedCluster } from '../../engine/world/testing/booted-cluster.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { Action } from '../../protocol/action.ts';
import type { ActionOutcome } from '../../protocol/preview.ts';
import { BOOT_US, Monkey } from '../testing/monkey.ts';
import { previewAction } from './preview.ts';

const SECOND = 1_000_000;
const typed = (line: string, files = {}): Action => ({ kind: 'kubectl', session: 't1', line, files });
const added = (outcome: ActionOutcome | null) =>
  outcome?.changes.filter(({ before }) => before === null) ?? [];
const POD = 'apiVersion: v1\nkind: Pod\nmetadata: {name: db}\nspec: {containers: [{name: db, image: nginx}]}';

function session() {
  const monkey = new Monkey(1);
  monkey.act(typed('kubectl create deployment web --image=nginx --replicas=3'));
  monkey.wait(10 * SECOND);
  const preview = (action: Action, seconds = 60, atUs = monkey.nowUs) => {
    const hash = monkey.hash();
    const updates = monkey.send({ kind: 'preview', atUs, action, forInUs: seconds * SECOND });
    expect(updates.map(({ kind }) => kind)).toEqual(['preview']);
    expect(monkey.hash()).toBe(hash);
    return updates.find((update) => update.kind === 'preview')?.outcome ?? null;
  };
  return { monkey, preview };
}

test('a preview predicts what the command does, and the run continues as it would have', () => {
  const { monkey, preview } = session();
  const scale = typed('kubectl scale deployment web --replicas=5');
  const outcome = preview(scale);
  expect(outcome).toMatchObject({ output: ['deployment.apps/web scaled'], exitCode: 0, isComplete: true });
  expect(outcome?.changes).toHaveLength(2);
  expect(preview(scale, 5, BOOT_US - 1)).toMatchObject({ exitCode: 1, output: [] });
  const untouched = session().monkey;
  for (const run of [monkey, untouched]) {
    run.act(scale);
    run.wait(10 * SECOND);
  }
  expect(monkey.hash()).toBe(untouched.hash());
  for (const { key, after } of added(outcome))
    expect(monkey.send({ kind: 'get-object', atUs: monkey.nowUs, key })).toMatchObject([{ object: after }]);
});

test('a command is previewed with its files while the terminal is in use', () => {
  const { monkey, preview } = session();
  for (const line of ['kubectl get pods -w', 'ssh node-1', 'kubectl exec -it deploy/web -- sh']) {
    monkey.act(typed(line));
    monkey.wait(SECOND);
    expect(preview(typed('kubectl apply -f db.yaml', { 'db.yaml': POD }), 1)).toMatchObject({
      output: ['pod/db created'],
      changes: [{ key: 'pods/default/db', before: null }],
    });
  }
  expect(preview(typed('kubectl delete pod db'))?.errors).toEqual([expect.stringContaining('NotFound')]);
  expect(preview(typed('sleep 9'), 2)).toMatchObject({ exitCode: null, isComplete: true });
});

test('machines can be added and powered off', () => {
  const { preview } = session();
  expect(added(preview({ kind: 'add-machine', machine: 'node-4' }))[0]?.key).toBe('nodes/node-4');
  expect(preview({ kind: 'fault', fault: { kind: 'power-off', machine: 'node-9' } })).toBeNull();
  const outcome = preview({ kind: 'fault', fault: { kind: 'power-off', machine: 'node-1' } }, 360);
  expect(outcome).toMatchObject({ exitCode: null, isComplete: true });
  expect(added(outcome).map(({ after }) => (after as Pod).status?.phase)).toEqual(['Running']);
  expect(outcome?.changes.map(({ key }) => key).filter((key) => key.startsWith('nodes/'))).toEqual([
    'nodes/node-1',
  ]);
});

test('a preview ends when the cluster settles, or else when its budget is spent', () => {
  const { world, timeline } = bootedCluster('standard', 42, BOOT_US);
  const isComplete = (line: string) =>
    previewAction(world, timeline, { atUs: BOOT_US, action: typed(line), forInUs: 3_600 * SECOND }, 5_000)
      ?.isComplete;
  expect(isComplete('kubectl run web --image=nginx')).toBe(true);
  expect(isComplete('kubectl taint node node-1 repair:NoExecute')).toBe(false);
});
