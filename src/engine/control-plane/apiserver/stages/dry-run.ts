import { isObject } from '../../../../kube/json/value.ts';
import type { Call } from '../types.ts';

/** Whether the client only asks what would happen: in the query, or in the options that a DELETE brings. */
export function isDryRun({ request }: Call): boolean {
  return (
    request.query.some(([key]) => key === 'dryRun') ||
    (isObject(request.body) && Array.isArray(request.body['dryRun']))
  );
}
