/** Models pkg/registry/certificates/certificates/strategy.go. */
import { conditionsOfType, type SigningRequest } from '../../api/signing-request.ts';
import type { KubeObject } from '../../json/value.ts';
import { timeText } from '../../notation/time.ts';
import type { Clock, Strategy } from './kind-strategy.ts';

function withTimestamps(next: SigningRequest, old: SigningRequest, clock: Clock): SigningRequest {
  const now = timeText(clock.nowUs, clock.epochSeconds);
  const conditions = next.status?.conditions?.map((condition) => ({
    ...condition,
    lastUpdateTime: condition.lastUpdateTime || now,
    lastTransitionTime:
      condition.lastTransitionTime || (conditionsOfType(old, condition.type)[0]?.lastTransitionTime ?? now),
  }));
  return conditions === undefined ? next : { ...next, status: { ...next.status, conditions } };
}

/** An update through `/approval` changes only the conditions. */
export function prepareApproval(next: SigningRequest, old: SigningRequest, clock: Clock): KubeObject {
  const status = { ...old.status, conditions: next.status?.conditions };
  return withTimestamps({ ...next, spec: old.spec, status }, old, clock);
}

export const signingRequestStrategy: Strategy = {
  prepareForUpdate: (next, old) => ({ ...next, spec: old['spec'] }),
  prepareStatus: withTimestamps,
};
