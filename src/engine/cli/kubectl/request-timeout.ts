/** `--request-timeout`. Models client-go's tools/clientcmd/helpers.go and rest/request.go. */
import { formatDuration, parseDuration, toMicroseconds } from '../../../base/go/duration.ts';
import { type CommandLine, valueOfFlag } from './command-line.ts';
import { fail } from './script.ts';
import type { CommandRequest, Script, Yield } from './types.ts';

const INVALID =
  'error: Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a corresponding time unit (e.g. 1s | 2m | 3h)';

/** These requests upgrade their connection, which takes it out of the HTTP client's hands. */
const UPGRADE = /\/pods\/[^/]+\/(?:exec|attach|portforward)$/;

function withTimeout(ask: CommandRequest, nanoseconds: bigint): CommandRequest {
  const others = (ask.query ?? []).filter(([key]) => key !== 'timeout');
  const at = others.findLastIndex(([key]) => key < 'timeout') + 1;
  const query = others.toSpliced(at, 0, ['timeout', formatDuration(nanoseconds)]);
  return { ...ask, query, ...(!UPGRADE.test(ask.path) && { timeoutInUs: toMicroseconds(nanoseconds) }) };
}

/** Limits each request of the script. An invalid value is reported only when a request needs it. */
export function* withRequestTimeout(line: CommandLine, script: Script): Script {
  const text = valueOfFlag(line, 'request-timeout') || '0';
  const timeout = parseDuration(/^\d+$/.test(text) ? `${text}s` : text);
  if (!('error' in timeout) && timeout.nanoseconds <= 0n) return yield* script;
  let step = script.next();
  while (!step.done) {
    let todo: Yield = step.value;
    if ('ask' in todo) {
      if ('error' in timeout) return yield* fail(INVALID);
      todo = { ...todo, ask: withTimeout(todo.ask, timeout.nanoseconds) };
    }
    step = script.next(yield todo);
  }
  return step.value;
}
