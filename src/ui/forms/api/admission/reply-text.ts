import type { Translate } from '../../../kit/i18n.ts';
import { callFactsOf, type WebhookCall } from '../../../trace/api-requests/webhook-calls.ts';
import './webhook-texts.ts';

export const REVIEW_COLOUR = 'var(--own)';

/** What came back, or why nothing did, in a word or two. */
export function replyTextOf(call: WebhookCall, t: Translate): string {
  const outcome = call.result?.outcome ?? 'allowed';
  const cause = outcome === 'failed' && (call.result?.failure ?? callFactsOf(call).failure);
  return t(`webhookScene.reply.${cause || outcome}`, { n: call.timeoutInSeconds });
}
