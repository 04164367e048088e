/** The webhook call of a step, and the object that waits for it at the admission gate. */
import type { Translate } from '../../../kit/i18n.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import {
  isRejection,
  verdictOf,
  patchOf,
  shortPatchLine,
  type WebhookCall,
  webhookCallsAt,
  webhookCallsOf,
} from '../../../trace/api-requests/webhook-calls.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { colourOfName } from '../../../widgets/objects/app-colour.ts';
import type { Field, RecordView } from '../../stage/pose.ts';
import './texts.ts';

const isOwn = (subject: string): boolean => subject.startsWith('webhook:');

/** A narrated step names its call. A lesson's step is about the latest. */
export function callOfStep(
  trace: TraceWindow,
  { subjects, what, standUs }: StoryStep,
): WebhookCall | undefined {
  if (!subjects?.some(isOwn)) return undefined;
  const uid = what.params?.['uid'] ?? webhookCallsAt(trace, standUs, 1)[0]?.uid;
  return webhookCallsOf(trace).findLast((call) => call.uid === uid);
}

const LINES_MAX = 2;

function replyOf(call: WebhookCall, t: Translate): readonly Pick<Field, 'value' | 'look' | 'tone'>[] {
  const verdict = verdictOf(call);
  const patch = verdict === 'patched' ? patchOf(call).map(shortPatchLine) : [];
  if (patch.length === 0)
    return [
      {
        value: t(`webhookScene.verdict.${verdict}`),
        look: 'stamp',
        tone: isRejection(call) ? 'bad' : verdict === 'allowed' ? 'good' : 'warning',
      },
    ];
  const more = patch.length > LINES_MAX ? [t('webhookScene.more', { n: patch.length - LINES_MAX + 1 })] : [];
  return [...patch.slice(0, LINES_MAX - more.length), ...more].map((value) => ({ value, look: 'stamp' }));
}

export function waitingRecordOf(trace: TraceWindow, step: StoryStep, t: Translate): RecordView | undefined {
  const call = callOfStep(trace, step);
  if (call === undefined) return undefined;
  const isAnswered = step.subjects?.includes('webhook:reply') === true;
  const fields = isAnswered
    ? replyOf(call, t)
    : [{ value: t('webhookScene.verdict.waiting'), look: 'blank' } as const];
  return {
    key: call.subject,
    aliases: ['webhook:call', 'webhook:reply'],
    kind: call.kind,
    name: call.name,
    fullName: call.name,
    colour: colourOfName(trace, call.name) ?? 'var(--w-http)',
    state: 'stored',
    role: 'subject',
    isOutdated: false,
    isFailing: isAnswered && isRejection(call),
    fields: fields.map((field) => ({ ...field, name: '', isPinned: true })),
    notes: [],
    link: 'none',
    children: [],
  };
}
