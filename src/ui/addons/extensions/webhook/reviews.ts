/** A webhook's latest reviews at the playhead, and what the chosen one did on each line of the source. */
import '../../../forms/api/admission/webhook-texts.ts';
import { createStore, useStore } from 'zustand';
import { fnv1a32 } from '../../../../base/hashing/hash.ts';
import type { CodeLog, Extension } from '../../../../protocol/addons/extensions.ts';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { useThrottledAtPlayhead } from '../../../session/hooks.ts';
import {
  patchOf,
  shortPatchLine,
  verdictOf,
  type WebhookCall,
  webhookCallsAt,
} from '../../../trace/api-requests/webhook-calls.ts';
import type { Annotation } from '../extension-view.ts';

const REVIEWS_MAX = 20;

/** The review that the user clicked. A newer one takes over. */
export const choice = createStore(() => ({ uid: '', latest: '' }));

/** Newest first. */
export function useReviews({ name }: Extension) {
  const reviews = useThrottledAtPlayhead((trace, us) =>
    webhookCallsAt(trace, us, REVIEWS_MAX, ({ configuration }) => configuration === name),
  ).toReversed();
  const { uid, latest } = useStore(choice);
  const chosen = latest === reviews[0]?.uid ? reviews.find((review) => review.uid === uid) : undefined;
  return { reviews, chosen: chosen ?? reviews[0] };
}

export const logsOf = ({ review, result }: WebhookCall): readonly CodeLog[] =>
  JSON.parse((result && review?.logs) ?? '[]') as readonly CodeLog[];

function annotationsOf(call: WebhookCall, source: string, t: Translate): readonly Annotation[] {
  const { review, result, phase, name } = call;
  if (review?.sourceHash !== fnv1a32(source) || result === undefined) return [];
  const entry = phase === 'mutating' ? /\b(?:function|const) +mutate\b/ : /\b(?:function|const) +validate\b/;
  const entryLine = source.split('\n').findIndex((text) => entry.test(text)) + 1;
  const logs = logsOf(call).map(({ line, text }) => ({ line, note: text }));
  const line = review.line || entryLine;
  if (review.error !== '') return [...logs, { line, note: review.error, tone: 'failed' }];
  const verdict = verdictOf(call);
  const patch = verdict === 'patched' ? patchOf(call).map(shortPatchLine).join(', ') : '';
  const note = patch || `${name}: ${t(`webhookScene.verdict.${verdict}`)}`;
  return [...logs, { line, note, tone: verdict === 'denied' ? 'current' : 'own' }];
}

export function useAnnotations(extension: Extension): readonly Annotation[] {
  const t = useText();
  const { chosen } = useReviews(extension);
  return chosen === undefined ? [] : annotationsOf(chosen, extension.source, t);
}
