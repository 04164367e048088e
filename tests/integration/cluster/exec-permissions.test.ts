import { expect, test } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

test('kubectl exec needs the verb create on pods/exec, and get is not enough', () => {
  const { type } = terminal();
  type('kubectl run web --image=nginx:1.27; kubectl create role viewer --verb=get --resource=pods', 15);
  const execWith = (verb: string): string => {
    type(`kubectl create role ${verb} --verb=${verb} --resource=pods/exec`);
    for (const role of [verb, 'viewer'])
      type(`kubectl create rolebinding ${verb}-${role} --role=${role} --user=${verb}-user`);
    return type(`kubectl exec web --as ${verb}-user -- whoami`);
  };
  expect(execWith('get')).toContain('User "get-user" cannot create resource "pods/exec"');
  expect(execWith('create')).toBe('root');
});
