import { editDistance } from '../../../../base/edit-distance.ts';
import { commandOf, COMMANDS, flagOf } from '../../../../kube/cli/kubectl-grammar.ts';
import { withChangeCause } from '../change-cause.ts';
import { withFlagNotices } from '../flag-notices.ts';
import { UNSUPPORTED_COMMANDS } from '../kubectl-unsupported.ts';
import {
  isOn,
  parseAs,
  parseCommand,
  positionalArgs,
  valueOfFlag,
  type CommandLine,
} from '../command-line.ts';
import { authenticated } from '../credentials.ts';
import { impersonating } from '../impersonation.ts';
import { contextOf } from '../kubeconfig.ts';
import { dryRunOf, dryRunWarningOf, formatOf, withTemplateFile } from '../output.ts';
import { withRequestTimeout } from '../request-timeout.ts';
import { raise, report } from '../results.ts';
import { fail, print, printNotice } from '../script.ts';
import type { KubeconfigContext, Script, Shell } from '../types.ts';
import { withValidNamespace } from '../valid-namespace.ts';
import { apply } from './apply.ts';
import { attach } from './attach.ts';
import { canI, whoAmI } from './auth.ts';
import { autoscale } from './autoscale.ts';
import { withBuiltInManifests } from './built-in-manifests.ts';
import { certificate } from './certificate.ts';
import { completion } from './completion.ts';
import {
  configCurrentContext,
  configDeleteContext,
  configGetClusters,
  configGetContexts,
  configGetUsers,
  configRenameContext,
  configSetContext,
  configUseContext,
  configView,
} from './config.ts';
import {
  configDeleteCluster,
  configDeleteUser,
  configSetCluster,
  configSetCredentials,
} from './config-entries.ts';
import { cordon, uncordon } from './cordon.ts';
import { createFile, replace } from './create-file.ts';
import { CREATE_COMMANDS, createObject } from './create.ts';
import { createToken } from './create-token.ts';
import { cp } from './cp.ts';
import { debug } from './debug.ts';
import { deleteCommand } from './delete.ts';
import { describe } from './describe.ts';
import { diff } from './diff.ts';
import { drain } from './drain.ts';
import { edit } from './edit.ts';
import { events } from './events.ts';
import { exec } from './exec.ts';
import { explain } from './explain.ts';
import { kustomize, kustomizeWarnings } from './kustomize.ts';
import { expose } from './expose.ts';
import { get } from './get.ts';
import { apiResources, apiVersions, clusterInfo, version } from './server-info.ts';
import { annotate, label } from './label.ts';
import { logs } from './logs.ts';
import { patch } from './patch.ts';
import { portForward } from './port-forward.ts';
import { proxy } from './proxy.ts';
import { withRemoteFiles } from './remote-files.ts';
import { rolloutHistory, rolloutUndo } from './rollout-history.ts';
import { rolloutStatusCommand } from './rollout-status.ts';
import { rolloutPause, rolloutRestart, rolloutResume } from './rollout.ts';
import { run } from './run.ts';
import { scale } from './scale.ts';
import { setEnv } from './set-env.ts';
import { setSubject } from './set-subject.ts';
import { setImage, setResources, setSelector, setServiceAccount } from './set.ts';
import { taint } from './taint.ts';
import { top } from './top.ts';
import { wait } from './wait.ts';

type Command = (line: CommandLine, shell: Shell) => Script;

const BY_NAME: ReadonlyMap<string, Command> = new Map<string, Command>([
  ['get', get],
  ['describe', describe],
  ['explain', explain],
  ['kustomize', kustomize],
  ['run', run],
  ['create', createFile],
  ...CREATE_COMMANDS.map((name) => [name, createObject] as const),
  ['delete', deleteCommand],
  ['scale', scale],
  ['expose', expose],
  ['autoscale', autoscale],
  ['apply', apply],
  ['diff', diff],
  ['replace', replace],
  ['patch', patch],
  ['edit', edit],
  ['events', events],
  ['create token', createToken],
  ['set subject', setSubject],
  ['label', label],
  ['annotate', annotate],
  ['set image', setImage],
  ['set env', setEnv],
  ['set resources', setResources],
  ['set serviceaccount', setServiceAccount],
  ['set selector', setSelector],
  ['logs', logs],
  ['exec', exec],
  ['cp', cp],
  ['attach', attach],
  ['debug', debug],
  ['port-forward', portForward],
  ['proxy', proxy],
  ['rollout status', rolloutStatusCommand],
  ['rollout history', rolloutHistory],
  ['rollout undo', rolloutUndo],
  ['rollout restart', rolloutRestart],
  ['rollout pause', rolloutPause],
  ['rollout resume', rolloutResume],
  ['wait', wait],
  ['taint', taint],
  ['cordon', cordon],
  ['uncordon', uncordon],
  ['drain', drain],
  ['certificate approve', certificate],
  ['certificate deny', certificate],
  ['auth can-i', canI],
  ['auth whoami', whoAmI],
  ['config view', configView],
  ['config current-context', configCurrentContext],
  ['config get-contexts', configGetContexts],
  ['config get-clusters', configGetClusters],
  ['config get-users', configGetUsers],
  ['config use-context', configUseContext],
  ['config rename-context', configRenameContext],
  ['config delete-context', configDeleteContext],
  ['config set-context', configSetContext],
  ['config set-credentials', configSetCredentials],
  ['config set-cluster', configSetCluster],
  ['config delete-cluster', configDeleteCluster],
  ['config delete-user', configDeleteUser],
  ['top node', top],
  ['top pod', top],
  ['version', version],
  ['api-resources', apiResources],
  ['api-versions', apiVersions],
  ['cluster-info', clusterInfo],
  ['completion', completion],
]);

/** Commands that print several objects as one stream of YAML documents. */
const ONE_STREAM = ['create', 'replace', 'run', 'annotate', 'scale', 'expose'];

/** `---` between the documents. */
function* withSeparators(script: Script): Script {
  let step = script.next();
  for (let printed = 0; !step.done;) {
    const todo = step.value;
    if (todo.do !== 'print' || todo.stream !== 'stdout') {
      step = script.next(yield todo);
      continue;
    }
    step = script.next(yield printed === 0 ? todo : { ...todo, text: `---\n${todo.text}` });
    printed += 1;
  }
  return step.value;
}

/** Models cobra's SuggestionsFor: near by editing, or by a common beginning. */
function suggestions(word: string): readonly string[] {
  const known = [
    ...new Set([
      ...COMMANDS.map((c) => c.name.split(' ', 1)[0] as string),
      ...Object.keys(UNSUPPORTED_COMMANDS).map((name) => name.split(' ', 1)[0] as string),
    ]),
  ].sort();
  return known.filter(
    (name) => editDistance(word.slice(0, 40).toLowerCase(), name) <= 2 || name.startsWith(word.toLowerCase()),
  );
}

/** The longest of these words that names a command of the real kubectl which is not simulated. */
function notYet(words: readonly string[]): string | undefined {
  return [words.slice(0, 2).join(' '), words[0] ?? ''].find((name) =>
    Object.hasOwn(UNSUPPORTED_COMMANDS, name),
  );
}

/** `kubectl rollout`, `kubectl create secret`: what may follow. */
function* subcommands(name: string): Script {
  const below = COMMANDS.filter((command) => command.name.startsWith(`${name} `));
  yield* report({ kind: 'help' });
  yield* print(
    `Available Commands:\n${below.map((command) => `  ${command.name.slice(name.length + 1)}`).join('\n')}\n\nUsage:\n  kubectl ${name} [command] [options]`,
  );
  return 0;
}

function* unknown(words: readonly string[]): Script {
  const name = notYet(words);
  if (name !== undefined) {
    const nearest = UNSUPPORTED_COMMANDS[name] ? `\nNearest: ${UNSUPPORTED_COMMANDS[name]}` : '';
    return yield* fail(
      raise(
        { kind: 'not-simulated', name: `kubectl ${name}` },
        `kube-orrery: "kubectl ${name}" is not simulated yet.${nearest}\nWhat is: kubectl help`,
      ),
    );
  }
  const word = words[0] ?? '';
  const near = suggestions(word);
  return yield* fail(
    raise(
      { kind: 'unknown-command', name: word, parent: 'kubectl' },
      `error: unknown command "${word}" for "kubectl"${near.length > 0 ? `\n\nDid you mean this?\n${near.map((one) => `\t${one}`).join('\n')}` : ''}`,
    ),
  );
}

function* overview(): Script {
  yield* report({ kind: 'help' });
  yield* print(
    `kubectl controls the Kubernetes cluster manager.\n\nSimulated commands:\n${COMMANDS.map((c) => `  ${c.name}`).join('\n')}`,
  );
  return 0;
}

function* help(line: CommandLine): Script {
  yield* report({ kind: 'help' });
  yield* print(
    `Usage:\n  kubectl ${line.command.name} [options]\n\nOptions:\n${line.command.flags.map((f) => `    ${f.short ? `-${f.short}, ` : ''}--${f.name}`).join('\n')}`,
  );
  return 0;
}

/** The longest group of commands that words begin with, and the words behind it. */
function groupOf(
  words: readonly string[],
): { readonly name: string; readonly rest: readonly string[] } | undefined {
  for (let count = Math.min(2, words.length); count > 0; count -= 1) {
    const name = words.slice(0, count).join(' ').replace('create svc', 'create service');
    if (COMMANDS.some((command) => command.name.startsWith(`${name} `)))
      return { name, rest: words.slice(count) };
  }
  return undefined;
}

/** `kubectl rollout` lists its subcommands. cobra parses the flags first, and a group has only the global ones. */
function inGroup(
  { name, rest }: { readonly name: string; readonly rest: readonly string[] },
  words: readonly string[],
): Script {
  const line = parseAs({ name, flags: [], args: 'none' }, words);
  const [subcommand] = rest;
  if (typeof line !== 'string' && (subcommand === undefined || isOn(line, 'help'))) return subcommands(name);
  const message =
    typeof line === 'string'
      ? line
      : `error: unknown command ${JSON.stringify(rest.join(' '))}\nSee 'kubectl ${name} -h' for help and examples`;
  // The wrong subcommand is also why a flag is unknown.
  return fail(
    subcommand === undefined
      ? message
      : raise({ kind: 'unknown-command', name: subcommand, parent: `kubectl ${name}` }, message),
  );
}

/** What answers words that name no command: a group, something that is not simulated, or a slip of the finger. */
function withoutCommand(words: readonly string[], withFlags: readonly string[]): Script | undefined {
  // `kubectl create token` is a command of its own, and not a name for `kubectl create`.
  if (notYet(words)?.includes(' ')) return unknown(words);
  const command = commandOf(words)?.name;
  const group = groupOf(words);
  if (group && !command?.startsWith(`${group.name} `) && (!command || group.name.includes(' ')))
    return inGroup(group, withFlags);
  return command === undefined ? unknown(words) : undefined;
}

function isOneStream(name: string): boolean {
  return ONE_STREAM.includes(name) || name.startsWith('set ');
}

/** The script with what kustomize and the server warn of, each warning once (client-go rest/warnings.go, Deduplicate). */
function* withWarnings(line: CommandLine, shell: Shell, script: Script): Script {
  yield* printNotice(dryRunWarningOf(line, shell));
  yield* kustomizeWarnings(line, shell);
  const told = new Set<string>();
  let hasFailed = false;
  let step = script.next();
  while (!step.done) {
    const todo = step.value;
    const answer = yield todo;
    hasFailed ||= todo.do === 'print' && todo.isFailure === true;
    if (todo.do === 'request' && answer?.kind === 'http')
      for (const warning of answer.response.warnings) {
        if (told.has(warning)) continue;
        told.add(warning);
        yield* printNotice(`Warning: ${warning}`);
      }
    step = script.next(answer);
  }
  return step.value || Number(hasFailed);
}

type Context = KubeconfigContext | undefined;

/** The script of a command line (the words behind `kubectl`). */
export function scriptOf(shell: Shell): Script {
  const plain = positionalArgs(shell.words);
  if (plain[0] === 'help' && plain.length > 1 && !plain.includes('help', 1))
    return scriptOf({ ...shell, words: [...plain.slice(1), '--help'] });
  if (plain.every((word) => word === '') || plain[0] === 'help') return overview();
  const other = withoutCommand(plain, shell.words);
  if (other) return other;
  const context = contextOf(shell.words, shell.environment.kubeconfig);
  const line = parseCommand(shell.words, context?.namespace || 'default');
  if (line === undefined) return unknown(plain);
  if (typeof line === 'string') return fail(line);
  if (isOn(line, 'help')) return help(line);
  const error = kubeconfigError(line, shell, context);
  return error === undefined ? withFormat(line, shell, context) : fail(error);
}

function kubeconfigError(line: CommandLine, { environment }: Shell, context: Context): string | undefined {
  const { source, kubeconfig } = environment;
  const [file, named] = [valueOfFlag(line, 'kubeconfig'), valueOfFlag(line, 'context')];
  if (source.error !== undefined) return `error: ${source.error}`;
  if (context !== undefined || line.command.name.startsWith('config ')) return undefined;
  if (file !== '' && source.files[0]?.config === undefined)
    return raise(
      { kind: 'missing-file', path: file, isKubeconfig: true },
      `error: stat ${file}: no such file or directory`,
    );
  if (named !== '')
    return raise(
      { kind: 'missing-entry', name: named },
      `error: context ${JSON.stringify(named)} does not exist`,
    );
  return kubeconfig.currentContext === ''
    ? undefined
    : raise(
        { kind: 'missing-entry', name: kubeconfig.currentContext },
        `Error in configuration: context was not found for specified context: ${kubeconfig.currentContext}`,
      );
}

/** A bad output format or dry-run mode stops the command before it changes anything. */
function withFormat(given: CommandLine, shell: Shell, context: Context): Script {
  if (!['none', 'client', 'server'].includes(dryRunOf(given)))
    return fail(`error: Invalid dry-run value (${dryRunOf(given)}). Must be "none", "server", or "client".`);
  if (!flagOf(given.command, 'template', false)) return carriedOut(given, shell, context);
  const line = withTemplateFile(given, shell);
  if (typeof line === 'string') return fail(line);
  const format = formatOf(line);
  return typeof format === 'string' ? fail(format) : carriedOut(line, shell, context);
}

function carriedOut(line: CommandLine, shell: Shell, context: Context): Script {
  const { name } = line.command;
  const command = BY_NAME.get(name) as Command;
  const own = withChangeCause(
    line,
    withRemoteFiles(line, shell, (supplied) => withBuiltInManifests(line, supplied, command)),
  );
  const sending = name.startsWith('config ') ? own : authenticated(line, shell, context, own);
  const checked = withRequestTimeout(line, withValidNamespace(line, sending));
  const script = withFlagNotices(
    line,
    withWarnings(line, shell, impersonating(line, context?.user ?? '', checked)),
  );
  return isOneStream(name) && valueOfFlag(line, 'output') === 'yaml' ? withSeparators(script) : script;
}
