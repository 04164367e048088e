/** The chain of a failed command that no rule explains: its own error, and who refused it. */
import { type ProgramResult, resultsOf } from '../../../protocol/program-call.ts';
import type { Text } from '../../../protocol/text.ts';
import type { RootCause } from '../../chain.ts';
import { looksLikeError } from '../../evidence/log-quote.ts';
import { causeAt, excerpt, linkAt, unknownCauseAt } from '../../findings.ts';
import { fullWidthAdvice, imageNameAdvice } from '../../full-width.ts';
import type { Finding } from '../../rule.ts';
import { isForgotten, type Snapshot, type TerminalCommand } from '../../snapshot.ts';
import { text } from '../../texts.ts';

const CLIENT_REFUSALS = new Set<ProgramResult['kind']>([
  'extra-argument',
  'invalid-name',
  'unknown-flag',
  'unknown-command',
  'bad-value',
  'missing-argument',
  'unknown-kind',
  'missing-field',
  'missing-file',
  'bad-manifest',
  'missing-entry',
  'taken-key',
  'shell-syntax',
  'missing-program',
]);
const GAPS = new Set<ProgramResult['kind']>(['remote-gap', 'blocked-download']);
const LOOKING = new Set([
  'kubectl get',
  'kubectl describe',
  'kubectl logs',
  'kubectl events',
  'kubectl top pod',
  'kubectl top node',
  'grep',
  'head',
  'tail',
]);
/** The two forms in which kubectl prints a Status. */
const SERVER_REFUSAL =
  /^Error from server \((?!Timeout|InternalError|ServiceUnavailable)|^The \S+ .* is invalid/;
/** The exit code after Ctrl-C. */
const INTERRUPTED = 130;

/** Why a client has not reached kube-apiserver. An outage that still lasts has a rule of its own. */
function connectionCauseOf(results: readonly ProgramResult[]): Text | undefined {
  const { failure, address = '', missingConfig } = resultsOf({ results }, 'no-connection').at(-1) ?? {};
  if (missingConfig) {
    const { isFromVariable, path } = missingConfig;
    return text(isFromVariable ? 'cause.kubeconfig-variable' : 'cause.no-kubeconfig', { address, path });
  }
  if (failure === 'noConfig') return text('cause.no-server', { address });
  if (failure === 'address') return text('cause.wrong-server', { address });
  return failure === 'refused' ? text('cause.connection-refused', { address }) : undefined;
}

function causeOf({ key, line, calls, exit }: TerminalCommand, error: string): RootCause {
  const results = calls.flatMap((call) => call.results);
  const kinds = results.map(({ kind }) => kind);
  // A notice may also be advice that follows a real error.
  const isNotice = results.some((one) => one.kind === 'not-simulated' && error.startsWith(one.notice ?? ''));
  const message = excerpt(error, 200);
  if (isNotice || kinds.some((kind) => GAPS.has(kind))) return causeAt(key, text('cause.command-gap'));
  const typo = fullWidthAdvice(line, error) ?? imageNameAdvice(line, calls);
  if (typo !== undefined) return causeAt(key, typo);
  const connection = connectionCauseOf(results);
  if (connection !== undefined) return causeAt(key, connection);
  if (SERVER_REFUSAL.test(error)) return causeAt(key, text('cause.server-refused', { message }));
  return kinds.some((kind) => CLIENT_REFUSALS.has(kind))
    ? causeAt(key, text('cause.client-refused', { message }))
    : unknownCauseAt(key, text('cause.unknown-command', { code: exit?.code ?? 0 }));
}

/** These print a banner first, and with a terminal the container's errors arrive on standard output. */
const ATTACHING = new Set(['kubectl run', 'kubectl attach', 'kubectl debug']);

const EXIT_NOTICE = /^command terminated with exit code/;

const linesOf = (output: readonly string[]): readonly string[] =>
  output.flatMap((chunk) => chunk.split('\n')).filter((line) => line.trim() !== '');

function errorOf({ calls, stdout, stderr }: TerminalCommand): string | undefined {
  const lines = linesOf(stderr);
  const own = lines.find((line) => /^error|is invalid/i.test(line));
  const isOnlyExitCode =
    lines.length === 1 &&
    calls.some(({ command }) => command === 'kubectl exec') &&
    EXIT_NOTICE.test(lines[0] ?? '');
  if (isOnlyExitCode) return linesOf(stdout).findLast(looksLikeError) ?? lines[0];
  if (!calls.some(({ command }) => ATTACHING.has(command))) return own ?? lines[0];
  return own ?? linesOf([...stdout, ...stderr.slice(0, -1)]).findLast(looksLikeError) ?? lines.at(-1);
}

/** Looking around after a failure does not settle it. Changing something, or trying the same program again, may. */
export function isUnsettled(command: TerminalCommand, snapshot: Snapshot): boolean {
  if (command.isLatest) return true;
  const failed = command.calls.filter(({ exitCode }) => exitCode !== 0);
  const isTypo = failed.some(({ results }) =>
    results.some(({ kind }) => CLIENT_REFUSALS.has(kind) || GAPS.has(kind) || kind === 'not-simulated'),
  );
  if (isTypo || isForgotten(command.startedAtUs, snapshot)) return false;
  return (snapshot.trace?.commands ?? [])
    .filter(({ startedAtUs }) => startedAtUs > command.startedAtUs)
    .flatMap(({ calls }) => calls)
    .every((later) => LOOKING.has(later.command) && failed.every((one) => one.command !== later.command));
}

export function failedCommandFinding(command: TerminalCommand): Finding | undefined {
  const { key, exit } = command;
  const error = errorOf(command);
  if (!exit?.code || exit.code === INTERRUPTED || error === undefined) return undefined;
  const claim = text('request.command', { line: excerpt(command.line, 44) });
  return {
    links: [linkAt(key, claim, command.line, { label: 'Error', quote: error })],
    rootCause: { ...causeOf(command, error), isVerbatim: true },
  };
}
