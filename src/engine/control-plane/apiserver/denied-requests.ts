import type { Status } from '../../../kube/api/status.ts';
import { attributesOf, refusalOf } from './stages/authorization.ts';
import type { Call, Env } from './types.ts';

const MAX_ENTRIES = 24;

/** Remembers a 403 from authorization, as evidence for the diagnosis. Admission answers with 403 too. */
export function recordDenial({ draft, context }: Env, { user, info, client }: Call, refusal: Status): void {
  const wanted = attributesOf(info);
  const { verb, group, resource, subresource, namespace, name } = wanted;
  const { message = '' } = refusal;
  if (resource === null || message !== refusalOf(user, wanted).message) return;
  const attempt = { verb, group, resource, subresource, namespace, name };
  const denied = { user: user.name, groups: user.groups, ...attempt, client, message, atUs: context.nowUs };
  draft.denied = [...draft.denied.filter((known) => known.message !== message), denied].slice(-MAX_ENTRIES);
}
