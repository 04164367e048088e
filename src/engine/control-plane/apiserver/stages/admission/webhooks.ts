/** The two webhook plugins, as stages. A cluster without a configuration never loads their code. */
import type { WebhookPhase } from '../../../../../kube/types/webhook.ts';
import {
  type Call,
  callWith,
  isRefusal,
  type Stage,
  type StageWorld,
  type WebhookPlan,
} from '../../types.ts';
import { planWebhooks } from '../../webhooks/dispatch.ts';
import { withSystemFields } from '../system-fields.ts';

const NO_PLAN = { kind: 'none' } as const;

const PREFIXES = { mutating: 'mutatingwebhookconfigurations', validating: 'validatingwebhookconfigurations' };

export function webhookPlanOf(phase: WebhookPhase, call: Call, world: StageWorld): WebhookPlan | undefined {
  const configurations = world.objectsOf(PREFIXES[phase]);
  return configurations.size === 0 ? undefined : planWebhooks(phase, configurations, call, world);
}

/**
 * Runs the webhooks between two groups of built-in plugins. If one matches, the request leaves the pipeline
 * with a plan, and comes back to this stage once the plan is carried out.
 */
export function withWebhooks(phase: WebhookPhase, before: Stage, after?: Stage): Stage {
  return (call, world) => {
    if (call.plan.kind === 'webhooks') {
      const rest = call.plan.refusal ?? after?.(call, world) ?? {};
      return isRefusal(rest) ? rest : { ...rest, plan: NO_PLAN };
    }
    const first = before(call, world);
    if (isRefusal(first)) return first;
    if (world.objectsOf(PREFIXES[phase]).size > 0) {
      const reviewed = callWith(phase === 'validating' ? withSystemFields(call, world) : call, first);
      const plan = webhookPlanOf(phase, reviewed, world);
      if (plan) return { ...first, object: reviewed.object, plan };
    }
    const rest = after?.(call, world);
    if (rest === undefined) return first;
    return isRefusal(rest) || first.warnings === undefined ? rest : { ...rest, ...first };
  };
}
