/** Commands that hang or time out. They lead to the API server, or to the objects that they wait for. */
import { resultOf } from '../../../protocol/program-call.ts';
import { excerpt, linkAt } from '../../findings.ts';
import { namespaceOfCommand } from '../../objects.ts';
import { API_SERVER, faultKey, outagesOf } from '../../outages.ts';
import type { Rule } from '../../rule.ts';
import type { Snapshot, TerminalCommand } from '../../snapshot.ts';
import { text } from '../../texts.ts';

const HANGING_IN_US = 1_000_000;
const NO_ANSWER = /timed? ?out|deadline|refused|Unable to connect|unable to handle|etcdserver|EOF/i;
const AWAITED = ['deployments.apps', 'statefulsets.apps', 'daemonsets.apps', 'jobs.batch', 'pods'];

function stalledCommands({ trace }: Snapshot): readonly TerminalCommand[] {
  return (trace?.commands ?? []).filter(({ isLatest, line, exit, startedAtUs, stderr, calls }) => {
    if (!isLatest || !line.includes('kubectl')) return false;
    // Without a kubeconfig, the command fails whatever the state of the cluster.
    if (calls.some((call) => resultOf(call, 'no-connection')?.failure === 'noConfig')) return false;
    if (exit === undefined) return (trace?.nowUs ?? 0) - startedAtUs >= HANGING_IN_US;
    return exit.code !== 0 && stderr.some((message) => NO_ANSWER.test(message));
  });
}

function awaitedBy(command: TerminalCommand, { objects }: Snapshot): readonly string[] {
  const { line, stdout } = command;
  const words = new Set([line, ...stdout].join(' ').split(/[\s/"]+/));
  const namespace = namespaceOfCommand(command);
  const candidates = /\b(delete|drain)\b/.test(line)
    ? objects.all.filter(({ object }) => object.metadata.deletionTimestamp)
    : /\b(wait|rollout status|run|attach)\b/.test(line)
      ? AWAITED.flatMap((resource) => objects.list(resource, namespace))
      : [];
  return candidates.filter(({ object }) => words.has(object.metadata.name ?? '')).map(({ key }) => key);
}

const stalled: Rule = {
  resource: 'commands',
  subjects: (snapshot) => stalledCommands(snapshot).map(({ key }) => key),
  check: (key, snapshot) => {
    const command = stalledCommands(snapshot).find((one) => one.key === key);
    if (command === undefined) return undefined;
    const claim = text(command.exit === undefined ? 'command.hangs' : 'command.failed', {
      line: excerpt(command.line, 44),
    });
    const evidence = command.stderr.slice(-1).map((quote) => ({ label: 'Error', quote }));
    return {
      links: [linkAt(key, claim, command.line, ...evidence)],
      next: [API_SERVER, ...outagesOf('kubectl', snapshot).map(faultKey), ...awaitedBy(command, snapshot)],
    };
  },
};

export const commandRules: readonly Rule[] = [stalled];
