/** Refuses a name or namespace that would change the path of a request. Models client-go's rest/request.go. */
import { pathSegmentErrors } from '../../../kube/schema/validation/primitives.ts';

export function segmentError(what: string, text: string): string | undefined {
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
