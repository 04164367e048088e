import type { DecisionRecord } from '../../../../scheduling/framework/cycle.ts';

/** PostFilter's outcome in the shape in which it was recorded; DynamicResources speaks first there, of claims that nobody has here. */
export function postFilterOf({ preemption, fitError, message }: DecisionRecord): object {
  if (preemption === null)
    return {
      status: { code: 'Error', plugin: 'DynamicResources', reasons: [message.slice(fitError.length + 1)] },
    };
  const { chosen, ineligible, tied } = preemption;
  // Which of several equal nodes it was is not recorded.
  if (chosen !== null)
    return { ...(tied.length > 1 ? {} : { nominatedNode: chosen.node }), status: { code: 'Success' } };
  const [claims = '', ...rest] = message.slice(fitError.length + 1).split(', ');
  const status = { code: 'Unschedulable', plugin: 'DynamicResources', reasons: [claims, rest.join(', ')] };
  return ineligible === '' ? { nominatedNode: '', status } : { status };
}
