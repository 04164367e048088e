import type { Translate } from '../../../kit/i18n.ts';
import type { WebhookCall } from '../../../trace/api-requests/webhook-calls.ts';
import './webhook-texts.ts';

export const REVIEW_COLOUR = 'var(--own)';

const CAUSES = [
  ['no-endpoints', /^no endpoints/],
  ['no-service', /^service .* not found/],
  ['refused', /^dial tcp \S+ connect: connection refused$/],
  ['500', /^HTTP 500/],
] as const;

/** What came back, or why nothing did, in a word or two. */
export function replyTextOf({ result, timeoutInSeconds }: WebhookCall, t: Translate): string {
  const outcome = result?.outcome ?? 'allowed';
  const cause =
    outcome === 'failed' && CAUSES.find(([, pattern]) => pattern.test(result?.message ?? ''))?.[0];
  return t(`webhookScene.reply.${cause || outcome}`, { n: timeoutInSeconds });
}
