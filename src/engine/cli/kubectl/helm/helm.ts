/** `helm` as a program of the terminal. This is the only module of the package that is imported from outside it. */
import { quote } from '../../../../base/go/quote.ts';
import { TOO_LARGE } from '../../../../base/go/template/execute.ts';
import { resolveAlias } from '../../../../kube/cli/helm-grammar.ts';
import { HELM_NOTE } from '../../../../protocol/helm.ts';
import { withoutLogin } from '../../../../protocol/local-fact.ts';
import type { ProgramUpdate } from '../../../../protocol/program-call.ts';
import { parseCommand } from '../command-line.ts';
import { authenticated, noConfigResult } from '../credentials.ts';
import { impersonating, withRequestFields } from '../impersonation.ts';
import { SERVER, serverOf } from '../kubeconfig.ts';
import { contextNoticeOf } from '../local-cluster/local-names.ts';
import { extraArgument, missingArgument, raise, report, withResults } from '../results.ts';
import { fail, print, printNotice } from '../script.ts';
import type { Script, Shell, Step } from '../types.ts';
import { type CommandLine, commandWords, parseCommandLine } from './command-line.ts';
import { type Command, COMMANDS, NOT_SIMULATED } from './commands/commands.ts';
import { checkReleaseFlags } from './commands/release-flags.ts';
import { HelmError, messageOf, NotSimulated, notSimulated } from './errors.ts';
import { commandHelp, overview, usageOf } from './help.ts';
import { factOfRun } from './local-fact.ts';
import { formatOf } from './output.ts';
import { HELM_VERSION } from './render/capabilities.ts';
import { resumable } from './resumable.ts';
import type { Run } from './run.ts';

/** Its first part is also the field manager of the release Secrets. */
const USER_AGENT = `Helm/${HELM_VERSION.slice(1)}`;

function checkArguments(command: Command, { args }: CommandLine): void {
  const words = command.usage.split(' ').filter(Boolean);
  const least = words.filter((word) => /^[A-Z]/.test(word)).length;
  const most = words.includes('...') ? Number.POSITIVE_INFINITY : words.length;
  if (args.length >= least && args.length <= most) return;
  const count = (n: number) => `${n} argument${n === 1 ? '' : 's'}`;
  const rule =
    most === 0
      ? 'accepts no arguments'
      : least === most
        ? `requires ${count(least)}`
        : args.length < least
          ? `requires at least ${count(least)}`
          : `accepts at most ${count(most)}`;
  const text = `"helm ${command.name}" ${rule}\n\nUsage:  ${usageOf(command)}`;
  throw new HelmError(args.length < least ? missingArgument(text) : extraArgument(text));
}

/** Carries out a command: keeps its clock, prints its warnings, and addresses its requests. */
function* drive(
  shell: Shell,
  line: CommandLine,
  command: Command,
  namespace: string,
  server: string | undefined,
): Script {
  const [seen, unprinted] = [new Set<string>(), [] as string[]];
  const warn = (text: string) => {
    if (!seen.has(text)) unprinted.push(text);
    seen.add(text);
  };
  const run: Run = { shell, line, namespace, warn, nowUs: shell.startedAtUs };
  const fields = { userAgent: USER_AGENT, ...(server !== SERVER && server !== undefined && { server }) };
  try {
    formatOf(run);
    checkReleaseFlags(run);
    const script = command.run(run);
    for (let step = script.next(); !step.done;) {
      yield* printNotice(unprinted.splice(0).join('\n'));
      if ('ask' in step.value && server === undefined)
        throw new HelmError(
          raise(
            noConfigResult(shell, '127.0.0.1:8080'),
            'kubernetes cluster unreachable: Get "http://localhost:8080/version": dial tcp 127.0.0.1:8080: connect: connection refused',
          ),
        );
      // Helm has a discovery cache of its own.
      const answer = step.value.do === 'discovered' ? undefined : yield withRequestFields(step.value, fields);
      run.nowUs = answer?.atUs ?? run.nowUs;
      for (const warning of answer?.kind === 'http' ? answer.response.warnings : [])
        warn(`Warning: ${warning}`);
      step = script.next(answer);
    }
    return 0;
  } finally {
    yield* printNotice(unprinted.join('\n'));
  }
}

/** The `--kube-*` flags mean what kubectl's flags mean, so kubectl's code chooses the credentials. */
function* withKubeconfig(shell: Shell, line: CommandLine, command: Command): Script {
  const { kubeconfig, source, variables } = shell.environment;
  if (source.error !== undefined) throw new HelmError(`kubernetes cluster unreachable: ${source.error}`);
  const named = line.value('kube-context') || variables['HELM_KUBECONTEXT'];
  const context = kubeconfig.contexts.find(({ name }) => name === (named || kubeconfig.currentContext));
  if (context === undefined && named) {
    const error = `kubernetes cluster unreachable: context ${quote(named)} does not exist`;
    throw new HelmError([error, contextNoticeOf(named, shell) ?? []].flat().join('\n'));
  }
  const words = Object.entries({
    'kube-token': 'token',
    'kube-as-user': 'as',
    'kube-as-group': 'as-group',
  }).flatMap(([own, flag]) => line.all(own).map((value) => `--${flag}=${value}`));
  const asKubectl = parseCommand(['version', ...words]) as Exclude<
    ReturnType<typeof parseCommand>,
    string | undefined
  >;
  const namespace = line.value('namespace') || variables['HELM_NAMESPACE'] || context?.namespace || 'default';
  yield { do: 'report', update: { scope: { namespace } } };
  const script = drive(
    shell,
    line,
    command,
    namespace,
    serverOf([`--context=${context?.name ?? ''}`], kubeconfig),
  );
  const user = context?.user ?? '';
  return yield* impersonating(asKubectl, user, authenticated(asKubectl, shell, context, script));
}

/** Flags such as `--set` may hold credentials, so they have no values. */
function factsOf(line: CommandLine): ProgramUpdate {
  const flags: Record<string, string> = Object.fromEntries(line.names().map((name) => [name, '']));
  if (line.isOn('output')) flags['output'] = line.value('output');
  if (line.value('dry-run') === 'none') delete flags['dry-run'];
  else if (line.isOn('dry-run')) flags['dry-run'] = line.value('dry-run') === 'server' ? 'server' : 'client';
  return { args: line.args.map(withoutLogin), flags };
}

function* dispatch(shell: Shell): Step<number | string> {
  const typed = commandWords(shell.words);
  const wantsHelp = typed[0] === 'help';
  const [first = '', second] = typed.slice(Number(wantsHelp)).map(resolveAlias);
  const isNamed = (name: string) => name === first || name === `${first} ${second}`;
  const missing = NOT_SIMULATED.find(isNamed);
  if (missing !== undefined)
    throw notSimulated(`helm ${missing}`, missing === 'search hub' ? 'Try: helm search repo' : '');
  const command = COMMANDS.find(({ name }) => isNamed(name));
  if (command === undefined) {
    const isGroup = first === '' || COMMANDS.some(({ name }) => name.startsWith(`${first} `));
    if (isGroup && second === undefined) return overview(first);
    const [word, parent] = isGroup ? [second, `helm ${first}`] : [first, 'helm'];
    throw new HelmError(
      raise(
        { kind: 'unknown-command', name: word ?? '', parent },
        `unknown command ${quote(word ?? '')} for "${parent}"\nRun '${parent} --help' for usage.`,
      ),
    );
  }
  yield { do: 'report', update: { command: `helm ${command.name}` } };
  const line = parseCommandLine(shell.words, command.flags, command.name.split(' ').length);
  yield { do: 'report', update: factsOf(line) };
  if (wantsHelp || line.isOn('help')) return commandHelp(command);
  checkArguments(command, line);
  return yield* withKubeconfig(shell, line, command);
}

function* reportingErrors(shell: Shell): Script {
  try {
    const result = yield* dispatch(shell);
    if (typeof result === 'number') return result;
    yield* report({ kind: 'help' });
    yield* print(result);
    return 0;
  } catch (error) {
    if (error instanceof NotSimulated) return yield* fail(`kube-orrery: ${error.message}`);
    // The text of a stack overflow differs between JavaScript engines, and in Firefox so does its class.
    if (/^(?:Range|Internal)Error$/.test((error as Error).name))
      return yield* fail(`kube-orrery: ${TOO_LARGE}`);
    return yield* fail(`Error: ${messageOf(error)}\n`);
  }
}

function* helm(shell: Shell): Script {
  yield { do: 'note', code: HELM_NOTE.started };
  const code = yield* withResults(reportingErrors(shell));
  yield { do: 'note', code: HELM_NOTE.exited };
  return code;
}

export const helmFactOf: typeof factOfRun = (shell, after) => factOfRun(shell, after);

export const helmProgram = (shell: Shell): Script => resumable(shell, () => helm(shell));
