/** The users and clusters of the kubeconfig. Models kubectl pkg/cmd/config: set_credentials.go and set_cluster.go. */
import { encodeBase64 } from '../../../../base/encoding/base64.ts';
import type { JsonObject } from '../../../../kube/json/value.ts';
import { absolute, parentOf, prefixOf } from '../../../os/files/paths.ts';
import { type CommandLine, isOn, valueOfFlag } from '../command-line.ts';
import { defaultFileOf, saveKubeconfig } from '../kubeconfig-writer.ts';
import { readLocalFile } from '../local-files.ts';
import { extraArgument, missingArgument, missingFile, raise } from '../results.ts';
import { fail } from '../script.ts';
import type { Script, Shell } from '../types.ts';

type Kind = 'user' | 'cluster';

const FILE_FLAGS = ['client-certificate', 'client-key', 'certificate-authority'];
const INSECURE = 'insecure-skip-tls-verify';

/** The fields that the flags set, with '' for those that they clear. A text is an error. */
function changesOf(line: CommandLine, shell: Shell, file: string): JsonObject | string {
  const changes: Record<string, string | true> = {};
  for (const flag of ['token', 'server']) if (line.flags.has(flag)) changes[flag] = valueOfFlag(line, flag);
  if (line.flags.has(INSECURE)) changes[INSECURE] = isOn(line, INSECURE) || '';
  if (isOn(line, INSECURE))
    Object.assign(changes, { 'certificate-authority': '', 'certificate-authority-data': '' });
  for (const flag of FILE_FLAGS.filter((name) => valueOfFlag(line, name) !== '')) {
    const typed = valueOfFlag(line, flag);
    const [path, directory] = [absolute(typed, shell.cwd), prefixOf(parentOf(file))];
    const text = isOn(line, 'embed-certs') ? readLocalFile(shell, typed) : '';
    if (text === undefined)
      return missingFile(
        typed,
        `could not stat ${flag} file ${typed}: stat ${typed}: no such file or directory`,
      );
    changes[`${flag}-data`] = encodeBase64(text);
    changes[flag] = text === '' ? path.slice(path.startsWith(directory) ? directory.length : 0) : '';
    if (flag === 'certificate-authority') changes[INSECURE] = '';
  }
  return changes;
}

const setEntry = (kind: Kind, title: string) =>
  function* set(line: CommandLine, shell: Shell): Script {
    const { kubeconfig } = shell.environment;
    const [name] = line.args;
    if (name === undefined || line.args.length > 1)
      return yield* fail(extraArgument(`error: unexpected args: [${line.args.join(' ')}]`));
    if (name === '') return yield* fail(missingArgument(`error: you must specify a non-empty ${kind} name`));
    const entries = kubeconfig[`${kind}s`];
    const known = entries.find((entry) => entry.name === name);
    const changes = changesOf(line, shell, known?.file ?? defaultFileOf(shell));
    if (typeof changes === 'string') return yield* fail(`error: ${changes}`);
    const fields = Object.entries({ ...known?.fields, ...changes }).filter(([, value]) => value !== '');
    const all = [
      ...entries.filter((entry) => entry !== known),
      { ...known, name, fields: Object.fromEntries(fields) },
    ];
    return yield* saveKubeconfig(
      shell,
      { ...kubeconfig, [`${kind}s`]: all },
      `${title} ${JSON.stringify(name)} set.`,
    );
  };

const deleteEntry = (kind: Kind) =>
  function* remove({ args: [name = ''] }: CommandLine, shell: Shell): Script {
    const { kubeconfig } = shell.environment;
    const entries = kubeconfig[`${kind}s`];
    const known = entries.find((entry) => entry.name === name);
    if (known === undefined)
      return yield* fail(
        raise(
          { kind: 'missing-entry', name },
          `error: cannot delete ${kind} ${name}, not in ${defaultFileOf(shell)}`,
        ),
      );
    const changed = { ...kubeconfig, [`${kind}s`]: entries.filter((entry) => entry !== known) };
    return yield* saveKubeconfig(shell, changed, `deleted ${kind} ${name} from ${defaultFileOf(shell)}`);
  };

type Command = (line: CommandLine, shell: Shell) => Script;

export const configSetCredentials: Command = setEntry('user', 'User');
export const configSetCluster: Command = setEntry('cluster', 'Cluster');
export const configDeleteUser: Command = deleteEntry('user');
export const configDeleteCluster: Command = deleteEntry('cluster');
