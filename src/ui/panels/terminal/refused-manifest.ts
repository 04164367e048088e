import type { LogEvent } from '../../../protocol/trace.ts';
import { commandsIn } from '../../trace/terminal-commands.ts';

/** How kubectl and the API server say that the fault is in a manifest's text. */
const REFUSAL =
  /error (?:parsing|validating)|unable to decode|cannot be handled as|strict decoding error|is invalid|no matches for kind|cannot unmarshal|quantities must match|illegal base64|unrecognized type|cannot convert|cannot restore/;

/** The latest command, if it has ended with such an error. */
export function refusedManifest(
  logs: readonly LogEvent[],
): { readonly prompt: LogEvent; readonly endUs: number } | undefined {
  const [command] = commandsIn(logs.slice(logs.findLastIndex(({ stream }) => stream === 'prompt')));
  const isRefused = command?.output.some(({ stream, text }) => stream === 'stderr' && REFUSAL.test(text));
  return isRefused && command?.exit ? { prompt: command.prompt, endUs: command.exit.atUs } : undefined;
}
