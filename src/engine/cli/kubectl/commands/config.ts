/** The kubeconfig file: its contents and its contexts. Models kubectl pkg/cmd/config. */
import { encodeBase64 } from '../../../../base/encoding/base64.ts';
import { alignColumns } from '../../../../kube/printers/print-table.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { isOn, namedNamespaceOf, valueOfFlag, type CommandLine } from '../command-line.ts';
import { contentsOf } from '../credentials.ts';
import { kubeconfigObject } from '../kubeconfig-format.ts';
import { defaultFileOf, saveKubeconfig } from '../kubeconfig-writer.ts';
import { formatOf, printObjects } from '../output.ts';
import { extraArgument, missingArgument, raise } from '../results.ts';
import { fail, print, printNotice } from '../script.ts';
import type { Kubeconfig, KubeconfigEntry, Script, Shell } from '../types.ts';

const NO_CURRENT = 'error: current-context is not set';

/** `config view` hides certificates, keys and tokens unless it has `--raw`. */
const redacted = (entry: KubeconfigEntry): KubeconfigEntry => ({
  ...entry,
  fields: Object.fromEntries(
    Object.entries(entry.fields).map(([name, value]) => [
      name,
      name.endsWith('-data') ? 'DATA+OMITTED' : ['token', 'password'].includes(name) ? 'REDACTED' : value,
    ]),
  ),
});

/** `--flatten` embeds the files that an entry names. */
const flattened = (shell: Shell, entry: KubeconfigEntry): KubeconfigEntry => ({
  ...entry,
  fields: Object.fromEntries(
    Object.entries(entry.fields).map(([name, value]) => {
      const text = /^client-(?:certificate|key)$|-authority$/.test(name) && contentsOf(shell, entry, name);
      return text ? [`${name}-data`, encodeBase64(text)] : [name, value];
    }),
  ),
});

/** Only what the current context needs. */
function minified(config: Kubeconfig): Kubeconfig {
  const contexts = config.contexts.filter(({ name }) => name === config.currentContext);
  return {
    ...config,
    contexts,
    clusters: config.clusters.filter(({ name }) => contexts.some(({ cluster }) => cluster === name)),
    users: config.users.filter(({ name }) => contexts.some(({ user }) => user === name)),
  };
}

/** kubectl config view. */
export function* configView(line: CommandLine, shell: Shell): Script {
  const { kubeconfig } = shell.environment;
  const format = formatOf(line);
  if (typeof format === 'string') return yield* fail(format);
  const currentContext = valueOfFlag(line, 'context') || kubeconfig.currentContext;
  if (isOn(line, 'minify') && !kubeconfig.contexts.some(({ name }) => name === currentContext))
    return yield* fail(
      raise(
        { kind: 'missing-entry', name: currentContext },
        `error: cannot locate context ${currentContext}`,
      ),
    );
  const config = isOn(line, 'minify') ? minified({ ...kubeconfig, currentContext }) : kubeconfig;
  const present = (entry: KubeconfigEntry) =>
    isOn(line, 'flatten') ? flattened(shell, entry) : isOn(line, 'raw') ? entry : redacted(entry);
  const file = kubeconfigObject({
    ...config,
    clusters: config.clusters.map(present),
    users: config.users.map(present),
  });
  const shown = format.kind === 'text' || format.kind === 'name' ? ({ kind: 'yaml' } as const) : format;
  yield* printObjects(line, shown, [file as KubeObject], false);
  return 0;
}

/** kubectl config current-context. */
export function* configCurrentContext(_: CommandLine, { environment: { kubeconfig } }: Shell): Script {
  if (kubeconfig.currentContext === '') return yield* fail(NO_CURRENT);
  yield* print(kubeconfig.currentContext);
  return 0;
}

/** kubectl config get-contexts. */
export function* configGetContexts(line: CommandLine, { environment: { kubeconfig } }: Shell): Script {
  const output = valueOfFlag(line, 'output');
  if (output !== '' && output !== 'name')
    return yield* fail(
      `error: --output ${output} is not available in kubectl config get-contexts; resetting to default output format`,
    );
  const unknown = line.args.filter((name) => !kubeconfig.contexts.some((context) => context.name === name));
  const shown = kubeconfig.contexts
    .filter(({ name }) => line.args.length === 0 || line.args.includes(name))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
  if (output === 'name') yield* print(shown.map(({ name }) => name).join('\n'));
  else {
    const header = ['CURRENT', 'NAME', 'CLUSTER', 'AUTHINFO', 'NAMESPACE'];
    const rows = shown.map(({ name, cluster, user, namespace }) => [
      name === kubeconfig.currentContext ? '*' : '',
      name,
      cluster,
      user,
      namespace,
    ]);
    yield* print(alignColumns(isOn(line, 'no-headers') ? rows : [header, ...rows]));
  }
  return unknown.length === 0
    ? 0
    : yield* fail(
        unknown
          .map((name) => raise({ kind: 'missing-entry', name }, `error: context ${name} not found`))
          .join('\n'),
      );
}

/** kubectl config get-clusters. */
export function* configGetClusters(_: CommandLine, { environment: { kubeconfig } }: Shell): Script {
  yield* print(['NAME', ...kubeconfig.clusters.map(({ name }) => name)].join('\n'));
  return 0;
}

/** kubectl config get-users. */
export function* configGetUsers(_: CommandLine, { environment: { kubeconfig } }: Shell): Script {
  yield* print(['NAME', ...kubeconfig.users.map(({ name }) => name)].join('\n'));
  return 0;
}

/** kubectl config use-context. */
export function* configUseContext(line: CommandLine, shell: Shell): Script {
  const [name] = line.args;
  const { kubeconfig } = shell.environment;
  if (name === undefined || line.args.length > 1)
    return yield* fail(
      extraArgument(
        `error: Unexpected args: [${line.args.join(' ')}]\nSee 'kubectl config use-context -h' for help and examples`,
      ),
    );
  if (name === '') return yield* fail('error: empty context names are not allowed');
  if (!kubeconfig.contexts.some((context) => context.name === name))
    return yield* fail(
      raise(
        { kind: 'missing-entry', name },
        `error: no context exists with the name: ${JSON.stringify(name)}`,
      ),
    );
  return yield* saveKubeconfig(
    shell,
    { ...kubeconfig, currentContext: name },
    `Switched to context ${JSON.stringify(name)}.`,
  );
}

/** kubectl config set-context NAME or --current, with --namespace, --cluster, --user. */
export function* configSetContext(line: CommandLine, shell: Shell): Script {
  const { kubeconfig } = shell.environment;
  const isCurrent = isOn(line, 'current');
  if (line.args.length > 1 || isCurrent === (line.args.length === 1))
    return yield* fail(
      extraArgument(
        `error: Unexpected args: [${line.args.join(' ')}]\nSee 'kubectl config set-context -h' for help and examples`,
      ),
    );
  if (line.args[0] === '')
    return yield* fail(missingArgument('error: you must specify a non-empty context name or --current'));
  const name = isCurrent ? kubeconfig.currentContext : (line.args[0] ?? '');
  if (name === '') return yield* fail('error: no current context is set');
  const known = kubeconfig.contexts.find((context) => context.name === name);
  const before = known ?? { name, cluster: '', user: '', namespace: '' };
  const after = {
    ...before,
    cluster: line.flags.has('cluster') ? valueOfFlag(line, 'cluster') : before.cluster,
    user: line.flags.has('user') ? valueOfFlag(line, 'user') : before.user,
    namespace: line.flags.has('namespace') ? namedNamespaceOf(line) : before.namespace,
  };
  const contexts = known
    ? kubeconfig.contexts.map((context) => (context === known ? after : context))
    : [...kubeconfig.contexts, after];
  return yield* saveKubeconfig(
    shell,
    { ...kubeconfig, contexts },
    `Context ${JSON.stringify(name)} ${known ? 'modified' : 'created'}.`,
  );
}

/** kubectl config rename-context OLD NEW. */
export function* configRenameContext(line: CommandLine, shell: Shell): Script {
  const { kubeconfig } = shell.environment;
  const [from = '', to = ''] = line.args;
  if (line.args.length !== 2)
    return yield* fail(
      extraArgument(
        `error: Unexpected args: [${line.args.join(' ')}]\nSee 'kubectl config rename-context -h' for help and examples`,
      ),
    );
  if (to === '') return yield* fail(missingArgument('error: You must specify a new non-empty context name'));
  const names = kubeconfig.contexts.map(({ name }) => name);
  const cannot = `error: cannot rename the context ${JSON.stringify(from)}`;
  if (!names.includes(from))
    return yield* fail(
      raise({ kind: 'missing-entry', name: from }, `${cannot}, it's not in ${defaultFileOf(shell)}`),
    );
  if (names.includes(to))
    return yield* fail(
      `${cannot}, the context ${JSON.stringify(to)} already exists in ${defaultFileOf(shell)}`,
    );
  return yield* saveKubeconfig(
    shell,
    {
      ...kubeconfig,
      currentContext: kubeconfig.currentContext === from ? to : kubeconfig.currentContext,
      contexts: kubeconfig.contexts.map((one) => (one.name === from ? { ...one, name: to } : one)),
    },
    `Context ${JSON.stringify(from)} renamed to ${JSON.stringify(to)}.`,
  );
}

/** kubectl config delete-context NAME. */
export function* configDeleteContext(line: CommandLine, shell: Shell): Script {
  const { kubeconfig } = shell.environment;
  const [name = ''] = line.args;
  const contexts = kubeconfig.contexts.filter((one) => one.name !== name);
  if (contexts.length === kubeconfig.contexts.length)
    return yield* fail(
      raise(
        { kind: 'missing-entry', name },
        `error: cannot delete context ${name}, not in ${defaultFileOf(shell)}`,
      ),
    );
  if (kubeconfig.currentContext === name)
    yield* printNotice(
      'warning: this removed your active context, use "kubectl config use-context" to select a different one',
    );
  return yield* saveKubeconfig(
    shell,
    { ...kubeconfig, contexts },
    `deleted context ${name} from ${defaultFileOf(shell)}`,
  );
}
