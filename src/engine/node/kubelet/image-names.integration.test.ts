import { expect, test } from 'vitest';
import { terminal } from '../../world/testing/terminal.ts';

const REASON = 'kubectl get pod web -o jsonpath={.status.containerStatuses[0].state.waiting.reason}';
const files = {
  'web.yaml':
    '{ apiVersion: v1, kind: Pod, metadata: { name: web }, spec: { containers: [{ name: web, image: nginx：1.27 }] } }',
};

test.each([
  [undefined, /^InvalidImageName$/],
  ['0.4.0', /^(?:ErrImagePull|ImagePullBackOff)$/],
])('a name that cannot be parsed, in a run that %s recorded', (release, reason) => {
  const { act, wait, type } = terminal();
  act({
    kind: 'kubectl',
    session: 't1',
    line: 'kubectl apply -f web.yaml',
    files,
    ...(release && { release }),
  });
  wait(8);
  expect(type(REASON)).toMatch(reason);
});
