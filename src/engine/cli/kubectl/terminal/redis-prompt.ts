/** The prompt of `kubectl exec -it POD -- redis-cli`. Each line runs redis-cli again, with the line as its input. */
import { flagValue, getopt } from '../../../../base/getopt.ts';
import { runRemotely } from '../remote-command.ts';
import { fail, print } from '../script.ts';
import type { CommandRequest, InnerShell, Script } from '../types.ts';

/** Undefined unless the command is redis-cli without a Redis command. */
export function redisPromptOf([program = '', ...args]: readonly string[]): string | undefined {
  const flags = getopt(args, 'h:p:a:');
  if (!/(?:^|\/)redis-cli$/.test(program) || flags.operands.length > 0 || flags.unknown !== undefined)
    return undefined;
  return `${flagValue(flags, 'h') ?? '127.0.0.1'}:${flagValue(flags, 'p') ?? 6379}> `;
}

const withArguments = (ask: CommandRequest, ...words: readonly string[]): CommandRequest => ({
  ...ask,
  query: [...(ask.query ?? []), ...words.map((word) => ['command', word] as const)],
});

export function* enterRedis(inner: InnerShell): Script {
  const ask = withArguments(inner.ask, '--no-raw', '--no-auth-warning');
  const { stderr, error, code } = yield* runRemotely(ask, 'PING');
  yield* print(stderr, 'stderr');
  if (error !== '') return yield* fail(error, code);
  yield { do: 'enter', inside: { ...inner, ask } };
  return 0;
}

export function* runRedisLine(line: string, inner: InnerShell): Script {
  if (/^(?:exit|quit)$/i.test(line)) {
    yield { do: 'enter', inside: null };
    return 0;
  }
  const { stdout, stderr, error, hasRun } = yield* runRemotely(inner.ask, line);
  if (!hasRun) {
    yield { do: 'enter', inside: null };
    return yield* fail(error);
  }
  yield* print(stderr + stdout);
  const password = /^auth\s.*?(\S+)$/i.exec(line)?.[1];
  if (password !== undefined && stdout === 'OK\n')
    yield { do: 'enter', inside: { ...inner, ask: withArguments(inner.ask, '-a', password) } };
  return 0;
}
