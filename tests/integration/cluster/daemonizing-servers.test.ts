import { expect, test } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

test.each([
  ['echo starting; exec nginx', 'Completed'],
  ['echo starting; exec nginx -g "daemon off;"', 'Running'],
  ['nginx; sleep 600', 'Running'],
])('a container with the script `%s` is %s', (script, status) => {
  const t = terminal('nodes-1');
  t.type(`kubectl run web --image=nginx:1.27 --restart=Never --command -- sh -c '${script}'`, 20);
  expect(t.type('kubectl get pod web')).toContain(status);
});
