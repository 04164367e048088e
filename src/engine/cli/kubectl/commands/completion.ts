/** `kubectl completion`. Models pkg/cmd/completion. */
import { quote } from '../../../../base/go/quote.ts';
import type { CommandLine } from '../command-line.ts';
import { completionScript } from '../completion-script.ts';
import { fail, print } from '../script.ts';
import type { Script } from '../types.ts';

const usageError = (text: string): Script =>
  fail(`error: ${text}\nSee 'kubectl completion -h' for help and examples`);

export function* completion({ args }: CommandLine): Script {
  const [shell] = args;
  if (shell === undefined) return yield* usageError('Shell not specified.');
  if (args.length > 1) return yield* usageError('Too many arguments. Expected only the shell type.');
  if (!['bash', 'zsh', 'fish', 'powershell'].includes(shell))
    return yield* usageError(`Unsupported shell type ${quote(shell)}.`);
  yield* print(completionScript('kubectl', shell));
  return 0;
}
