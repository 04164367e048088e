/** Refuses a name or namespace that would change the path of a request. Models client-go's rest/request.go. */
import { pathSegmentErrors } from '../../../kube/schema/validation/primitives.ts';
import { type CommandLine, namespaceOf } from './command-line.ts';
import { fail } from './script.ts';
import type { Script } from './types.ts';

function segmentError(what: string, text: string): string | undefined {
  const errors = pathSegmentErrors(text);
  return errors.length === 0 ? undefined : `invalid ${what} ${JSON.stringify(text)}: [${errors.join(' ')}]`;
}

/** Check a name before it goes into a path: with an empty one, the request would address the whole collection. */
export function nameError(name: string): string | undefined {
  return name === '' ? 'resource name may not be empty' : segmentError('resource name', name);
}

/** kubectl's message for the first of these names that is invalid. */
export function namesError(names: readonly string[]): string | undefined {
  const error = names.map(nameError).find(Boolean);
  return error && `error: ${error}`;
}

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
