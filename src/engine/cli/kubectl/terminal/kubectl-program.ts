/** kubectl as a program of the shell: chooses the server, and marks each request with the command and `-v`. */
import { isBuiltImage } from '../../../os/declared-images/stores.ts';
import { observedContainersOf, standInNotice } from '../../../../kube/support/stand-ins.ts';
import type { PodTemplateSpec } from '../../../../kube/types/pod.ts';
import { rolloutStatus } from '../commands/rollout-status-text.ts';
import { commandOf } from '../../../../kube/cli/kubectl-grammar.ts';
import { addOnAtUrl } from '../../../../protocol/addons/release-manifests.ts';
import { commandFactsOf } from '../command-facts.ts';
import { positionalArgs } from '../command-line.ts';
import { scriptOf } from '../commands/commands.ts';
import { withRequestFields } from '../impersonation.ts';
import { SERVER, serverOf } from '../kubeconfig.ts';
import { withLocalNames } from '../local-cluster/local-names.ts';
import { withResults } from '../results.ts';
import { fail, printNotice } from '../script.ts';
import { NO_CUSTOM_RESOURCES } from '../served-kinds.ts';
import type { Answer, KubectlConfig, Script, Shell, Yield } from '../types.ts';

const NO_TERMINAL = 'kube-orrery: an interactive shell in a pipeline or in the background is not simulated';
const KUBELET_TLS =
  'kube-orrery: on a real kubeadm cluster, metrics-server fails with an x509 error unless it has --kubelet-insecure-tls or the kubelets have signed certificates. Here it does not check them.';

/** The errors for a kind that is not in the discovery cache. */
const UNKNOWN_KIND = /doesn't have a resource type|no matches for kind/;

export function kubectlReadsStdin(args: readonly string[]): boolean {
  const own = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
  return own.some((word) => /^(?:-f)?-$|=-$|\/dev\/stdin$|^--stdin(?:=true)?$|^-[tq]*i[tq]*$/.test(word));
}

/** `-v=8`, `-v 8`, `-v8`, `--v=8` or `--v 8`. */
function verbosityOf(words: readonly string[]): number {
  const at = words.findIndex((word) => word === '--v' || word.startsWith('--v=') || word.startsWith('-v'));
  const word = words[at];
  if (word === undefined) return 0;
  return Number(word === '-v' || word === '--v' ? words[at + 1] : word.replace(/^--?v=?/, '')) || 0;
}

/** With the discovery cache of the server that the context leads to. */
function forServer(shell: Shell, server: string | undefined): Shell {
  if (server === undefined) return shell;
  const custom = shell.servers?.[server];
  return { ...shell, discovered: custom !== undefined, custom: custom ?? NO_CUSTOM_RESOURCES };
}

function withServer(todo: Yield, server: string | undefined): Yield {
  if (server === undefined) return todo;
  return todo.do === 'discovered' ? { ...todo, server } : withRequestFields(todo, { server });
}

/** kubectl refreshes its discovery cache before it reports an unknown kind. */
function* withFreshDiscovery(shell: Shell): Script {
  const script = scriptOf(shell);
  let mayRefresh = shell.discovered;
  let step = script.next();
  for (; !step.done; step = script.next(yield step.value)) {
    const todo = step.value;
    if (mayRefresh && todo.do === 'print' && todo.stream === 'stderr' && UNKNOWN_KIND.test(todo.text))
      return yield* scriptOf({ ...shell, discovered: false });
    mayRefresh &&= !('ask' in todo);
  }
  return step.value;
}

/** A well-known failure of a real kubeadm cluster that does not happen here. */
function kubeadmNotices({ words }: Shell, config: KubectlConfig): string[] {
  const isInstalling =
    config.kubeadmControlPlanes !== undefined && (words.includes('apply') || words.includes('create'));
  return isInstalling && words.some((word) => addOnAtUrl(word) === 'metrics') ? [KUBELET_TLS] : [];
}

/** A rollout of stand-ins always succeeds. */
function rolloutNotices(
  todo: Yield,
  answer: Answer | undefined,
  shell: Shell,
  config: KubectlConfig,
): readonly string[] {
  const isRollout = todo.do === 'follow' && todo.follow.kind === 'rollout';
  const workload = isRollout && answer?.kind === 'followed' ? answer.object : undefined;
  if (workload === undefined) return [];
  const { done, failed } = rolloutStatus(workload);
  const { spec } = (workload['spec'] as { readonly template: PodTemplateSpec }).template;
  return (done && !failed ? observedContainersOf(spec) : [])
    .filter((container) => config.runsStandIn?.(container, shell) && !isBuiltImage(shell, container.image))
    .map(standInNotice)
    .filter((notice) => !shell.shownWarnings?.includes(notice))
    .map((notice) => `Warning: ${notice}`);
}

export function* kubectlProgram(shell: Shell, config: KubectlConfig): Script {
  const { words, environment } = shell;
  const address = serverOf(words, environment.kubeconfig);
  const server = address === SERVER ? undefined : address;
  const fields = { command: commandOf(positionalArgs(words))?.name ?? '', verbosity: verbosityOf(words) };
  const script = withLocalNames(withResults(withFreshDiscovery(forServer(shell, server))), shell);
  const notices = kubeadmNotices(shell, config);
  yield { do: 'report', update: commandFactsOf(words, environment.kubeconfig) };
  let step = script.next();
  while (!step.done) {
    const todo = step.value;
    if ('ask' in todo) yield* printNotice(notices.splice(0).join('\n'));
    if (todo.do === 'enter' && !shell.isForeground) return yield* fail(NO_TERMINAL);
    const answer = yield withServer(
      'ask' in todo ? { ...todo, ask: { ...todo.ask, ...fields } } : todo,
      server,
    );
    for (const notice of rolloutNotices(todo, answer, shell, config)) yield* printNotice(notice);
    step = script.next(answer);
  }
  return step.value;
}
