import { expect, test } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

test.each([
  ['kubectl replace --force -f -', 'configmap/settings replaced'],
  ['sed s/settings/copy/ | kubectl create -f -', 'configmap/copy created'],
  ['sed s/settings/copy/ | kubectl apply -f -', 'configmap/copy created'],
])('the output of "get -o yaml" can be piped to "%s"', (command, printed) => {
  const t = terminal('nodes-1');
  t.type('kubectl create configmap settings --from-literal=mode=test');
  expect(t.type(`kubectl get configmap settings -o yaml | ${command}`)).toContain(printed);
});
