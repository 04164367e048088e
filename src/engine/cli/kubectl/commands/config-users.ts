/** The user entries of the kubeconfig. Models kubectl pkg/cmd/config: set_credentials.go and delete_user.go. */
import { isOn, type CommandLine, valueOfFlag } from '../command-line.ts';
import { readLocalFile } from '../local-files.ts';
import { fail, print } from '../script.ts';
import type { Script, Shell } from '../types.ts';
import { KUBECONFIG_PATH, writeKubeconfig } from './config.ts';

/** kubectl config set-credentials NAME, with a token or a client certificate. */
export function* configSetCredentials(line: CommandLine, shell: Shell): Script {
  const { kubeconfig } = shell.environment;
  const [name] = line.args;
  if (name === undefined || line.args.length > 1)
    return yield* fail(`error: unexpected args: [${line.args.join(' ')}]`);
  if (name === '') return yield* fail('error: you must specify a non-empty user name');
  const [certificatePath = '', keyPath = ''] = ['client-certificate', 'client-key'].map((flag) =>
    valueOfFlag(line, flag),
  );
  const missing = [certificatePath, keyPath].find(
    (path) => path !== '' && readLocalFile(shell, path) === undefined,
  );
  if (missing !== undefined)
    return yield* fail(`error: could not stat ${missing}: no such file or directory`);
  const text = readLocalFile(shell, certificatePath) ?? '';
  const start = text.indexOf('-----BEGIN CERTIFICATE-----');
  if (certificatePath !== '' && start < 0)
    return yield* fail(`error: ${certificatePath}: failed to find any PEM data in certificate input`);
  if (!isOn(line, 'embed-certs', true))
    yield* print(
      'kube-orrery: --embed-certs=false is not simulated, so the certificate is embedded',
      'stderr',
    );
  const certificate =
    certificatePath === '' ? {} : { isAdministrator: false, certificate: text.slice(start) };
  const known = kubeconfig.users.find((user) => user.name === name);
  const user = {
    ...known,
    name,
    ...certificate,
    ...(line.flags.has('token') ? { token: valueOfFlag(line, 'token') } : {}),
  };
  const users = [...kubeconfig.users.filter((other) => other !== known), user];
  yield* writeKubeconfig(shell, { ...kubeconfig, users: users.sort((a, b) => (a.name < b.name ? -1 : 1)) });
  yield* print(`User ${JSON.stringify(name)} set.`);
  return 0;
}

/** kubectl config delete-user NAME. */
export function* configDeleteUser(line: CommandLine, shell: Shell): Script {
  const { kubeconfig } = shell.environment;
  const [name = ''] = line.args;
  const users = kubeconfig.users.filter((user) => user.name !== name);
  if (users.length === kubeconfig.users.length)
    return yield* fail(`error: cannot delete user ${name}, not in ${KUBECONFIG_PATH}`);
  yield* writeKubeconfig(shell, { ...kubeconfig, users });
  yield* print(`deleted user ${name} from ${KUBECONFIG_PATH}`);
  return 0;
}
