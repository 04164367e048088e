/** Chooses the credentials of a command. Models client-go tools/clientcmd/client_config.go. */
import { type CommandLine, valueOfFlag } from './command-line.ts';
import { withRequestFields } from './impersonation.ts';
import { fail, print } from './script.ts';
import type { Kubeconfig, Script } from './types.ts';

const CERTIFICATE_NOTE =
  'kube-orrery: using the token. On a real cluster, a client certificate in the kubeconfig takes precedence over it.';

/** Runs the script with the credentials of `--token`, `--user` or the context's user, in that order. */
export function* authenticated(
  line: CommandLine,
  { users }: Kubeconfig,
  contextUser: string,
  script: Script,
): Script {
  // `create rolebinding` and others have a --user flag of their own.
  const named = line.command.flags.some(({ name }) => name === 'user') ? '' : valueOfFlag(line, 'user');
  const user = users.find(({ name }) => name === (named || contextUser));
  if (named !== '' && user === undefined)
    return yield* fail(`error: auth info ${JSON.stringify(named)} does not exist`);
  const { isAdministrator, certificate, token: stored } = user ?? {};
  const token = valueOfFlag(line, 'token') || stored;
  const credential = token ? `Bearer ${token}` : certificate;
  if (credential === undefined) return yield* isAdministrator ? script : withoutCredentials(script);
  if (token && (isAdministrator || certificate)) yield* print(CERTIFICATE_NOTE, 'stderr');
  let step = script.next();
  while (!step.done) step = script.next(yield withRequestFields(step.value, { credential }));
  return step.value;
}

/** Before its first request, kubectl prompts for a user name and finds its input closed. */
function* withoutCredentials(script: Script): Script {
  let step = script.next();
  for (; !step.done; step = script.next(yield step.value))
    if ('ask' in step.value) return yield* fail('Please enter Username: error: EOF');
  return step.value;
}
