import type { Schema } from '../../../base/schema/issue.ts';
import { type JsonOrigin, validateJson } from '../../../base/schema/json-file.ts';
import { UnreadableLinkError } from './unreadable-link-error.ts';

/** Reads the data of a link or a file. Throws UnreadableLinkError at the first value that is wrong. */
export function readRecord<T>(schema: Schema<T>, value: unknown, origin: JsonOrigin): T {
  const result = validateJson(schema, value, origin);
  if ('problem' in result) throw new UnreadableLinkError(result.problem);
  return result.output;
}
