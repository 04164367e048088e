import { badRequest } from '../../../../../kube/api/status.ts';
import { withCause } from '../../refusal-cause.ts';
import { NO_STAGE_OUTPUT, type Stage } from '../../types.ts';

/** Denies what the webhooks of the built-in add-ons would deny on a real cluster. */
export const addOnChecks: Stage = ({ object, info }, world) => {
  if (object === undefined || info.subresource !== '' || info.verb.startsWith('delete'))
    return NO_STAGE_OUTPUT;
  const denial = world.addOnDenialOf(object);
  if (denial === undefined) return NO_STAGE_OUTPUT;
  const { webhook, message } = denial;
  const status = badRequest(`admission webhook "${webhook}" denied the request: ${message}`);
  return withCause(status, { kind: 'webhook', webhook });
};
