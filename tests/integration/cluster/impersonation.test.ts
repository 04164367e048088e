import { expect, test } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

const CI = '--as=system:serviceaccount:dev:ci';
const { type } = terminal();
for (const line of [
  'create namespace dev',
  'create serviceaccount ci -n dev',
  'create role reader -n dev --verb=get,list,watch --resource=pods',
  'create rolebinding ci -n dev --role=reader --serviceaccount=dev:ci --group=readers',
])
  type(`kubectl ${line}`);

test.each([
  // As recorded of a real cluster.
  [`auth can-i list pods -n dev ${CI}`, 'yes'],
  [`auth can-i delete pods -n dev ${CI}`, 'no'],
  [`-n dev get pods ${CI}`, 'No resources found in dev namespace.'],
  [
    `get nodes ${CI}`,
    'Error from server (Forbidden): nodes is forbidden: User "system:serviceaccount:dev:ci" cannot list resource "nodes" in API group "" at the cluster scope',
  ],
  [
    '-n dev create deployment d --image=nginx --as=jane',
    'error: failed to create deployment: deployments.apps is forbidden: User "jane" cannot create resource "deployments" in API group "apps" in the namespace "dev"',
  ],
  // From the source.
  ['--as jane auth can-i list pods -n dev', 'no'],
  ['--as jane --as-group readers auth can-i list pods -n dev', 'yes'],
  [
    'get pods --as-group=readers',
    'error: requesting uid, groups or user-extra for kubernetes-admin without impersonating a user',
  ],
])('kubectl %s', (line, printed) => {
  expect(type(`kubectl ${line}`)).toBe(printed);
});

test('-v=7 shows the header', () => {
  expect(type('kubectl get pods --as=jane -v=7')).toContain('\tImpersonate-User: jane\n');
});
