import { expect, test } from 'vitest';
import { lessonActionOf } from './lesson-action.ts';

test.each([
  ['sleep 90; kubectl get pods', 2, 'kubectl get pods'],
  ['kubectl delete pod db; sleep 10; kubectl get pvc', 2, 'kubectl delete pod db; kubectl get pvc'],
  ["kubectl run a -- sh -c 'date; sleep 5; exit 1'", 2, "kubectl run a -- sh -c 'date; sleep 5; exit 1'"],
  ['kubectl wait --for=delete node/node-1 --timeout=15s', 2, undefined],
  ['kubectl apply -f shop.yaml # solution', 2, 'kubectl apply -f shop.yaml'],
  ['kubectl get pods', 9, undefined],
])('%s in step %i of 9 is shown as %s', (text, step, shown) => {
  expect(lessonActionOf({ text }, { position: { step, of: 9 } })?.text).toBe(shown);
});

test('a dial shows another run, to which the lesson’s command does not belong', () => {
  expect(lessonActionOf({ text: '# Heal all' }, { position: { step: 2, of: 9 }, hasDial: true })).toBeNull();
});
