/** `--as`, `--as-group` and `--as-uid`: a command asks as somebody else. Models client-go transport/round_trippers.go and tools/clientcmd/validation.go. */
import { type CommandLine, valueOfFlag } from './command-line.ts';
import { fail } from './script.ts';
import type { CommandRequest, Script, Yield } from './types.ts';

/** A step with more to its request, or to those of the shell in a container that it opens. */
export function withRequestFields(todo: Yield, more: Partial<CommandRequest>): Yield {
  if ('ask' in todo) return { ...todo, ask: { ...todo.ask, ...more } };
  return todo.do === 'enter' && todo.inside !== null && 'ask' in todo.inside
    ? { ...todo, inside: { ...todo.inside, ask: { ...todo.inside.ask, ...more } } }
    : todo;
}

/** The script with the headers that its line asks for. `user`: whom the kubeconfig names. */
export function* impersonating(line: CommandLine, user: string, script: Script): Script {
  const [name, uid] = [valueOfFlag(line, 'as'), valueOfFlag(line, 'as-uid')];
  const groups = line.flags.get('as-group') ?? [];
  if (name === '')
    return yield* uid === '' && groups.length === 0
      ? script
      : fail(`error: requesting uid, groups or user-extra for ${user} without impersonating a user`);
  const impersonation: CommandRequest['impersonation'] = [
    ...groups.map((group) => ['impersonate-group', group] as const),
    ...(uid === '' ? [] : [['impersonate-uid', uid] as const]),
    ['impersonate-user', name],
  ];
  let step = script.next();
  while (!step.done) step = script.next(yield withRequestFields(step.value, { impersonation }));
  return step.value;
}
