/** A request's detour to an admission webhook. Of a run's calls, the first to each webhook is narrated. */
import { WEBHOOK_CALLED, WEBHOOK_RETURNED, type WebhookReturned } from '../../../protocol/addons/webhooks.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import { showForm } from '../direction.ts';
import { narrate, narrateLater, type NarrationContext } from './narration.ts';
import type { StoryRun } from './run.ts';

/** Shorter than the gap to whatever comes next. The scene draws the whole way in it. */
const STEP_IN_US = 100;

export function onWebhookNote(telling: NarrationContext, run: StoryRun, note: NoteEvent): void {
  const call = note.params as WebhookReturned;
  if (note.code !== WEBHOOK_CALLED && note.code !== WEBHOOK_RETURNED) return;
  const { uid, phase, webhook, outcome, node, sentAtUs, subject } = call;
  const step = (part: 'call' | 'reply', text: string, atUs: number) =>
    ({
      moment: 'webhook',
      name: `${part} ${uid}`,
      text: `webhook-${text}`,
      params: call,
      lights: [note.part],
      direction: showForm('admission', '', { flags: [`reached:${part}`], following: uid }),
      subject,
      event: note.id,
      atUs,
      untilUs: atUs + STEP_IN_US,
    }) as const;
  if (note.code === WEBHOOK_CALLED && !run.said.has(phase + webhook)) {
    run.said.add(phase + webhook).add(uid);
    run.busyUntilUs = sentAtUs + call.timeoutInSeconds * 1_000_000;
    narrateLater(telling, {
      run: run.root,
      part: note.part,
      said: step('call', node === '' ? 'match' : phase, sentAtUs),
    });
  }
  if (note.code !== WEBHOOK_RETURNED || !run.said.has(uid)) return;
  run.busyUntilUs = note.atUs;
  const why = outcome === 'failed' || outcome === 'timeout' ? `webhook-${call.failurePolicy}` : undefined;
  narrate(telling, run, { ...step('reply', outcome, note.atUs), why });
}
