import { type CommandLine, namespaceOf } from './command-line.ts';
import { segmentError } from './path-segments.ts';
import { fail } from './script.ts';
import type { Script } from './types.ts';

/** Ends the script at its first request into an invalid namespace. */
export function* withValidNamespace(line: CommandLine, script: Script): Script {
  const namespace = namespaceOf(line);
  const error = segmentError('namespace', namespace);
  if (error === undefined) return yield* script;
  let step = script.next();
  for (; !step.done; step = script.next(yield step.value))
    if ('ask' in step.value && step.value.ask.path.includes(`/namespaces/${namespace}/`))
      return yield* fail(`error: ${error}`);
  return step.value;
}
