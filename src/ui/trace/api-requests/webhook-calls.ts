/** kube-apiserver's calls to admission webhooks, put together from their notes. */
import {
  type PatchLine,
  WEBHOOK_CALLED,
  WEBHOOK_RETURNED,
  WEBHOOK_REVIEWED,
  type WebhookCalled,
  type WebhookCallFacts,
  type WebhookReturned,
  type WebhookReviewed,
} from '../../../protocol/addons/webhooks.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import { countUpTo } from '../sorted-index.ts';
import type { TraceWindow } from '../trace-window.ts';

export interface WebhookCall extends WebhookCalled {
  readonly note: NoteEvent;
  /** Undefined while kube-apiserver waits. */
  readonly result?: WebhookReturned & { readonly atUs: number };
  /** Set if the user's code ran. */
  readonly review?: WebhookReviewed;
}

interface Index {
  readonly cuts: number;
  read: number;
  readonly calls: WebhookCall[];
}

const indexes = new WeakMap<TraceWindow, Index>();

/** In order, up to the frontier. */
export function webhookCallsOf(trace: TraceWindow): readonly WebhookCall[] {
  let index = indexes.get(trace);
  if (index?.cuts !== trace.cuts) indexes.set(trace, (index = { cuts: trace.cuts, read: 0, calls: [] }));
  const { calls } = index;
  for (; index.read < trace.notes.length; index.read += 1) {
    const note = trace.notes[index.read] as NoteEvent;
    const { code, params, atUs } = note;
    if (code === WEBHOOK_CALLED) calls.push({ ...(params as WebhookCalled), note });
    if (code !== WEBHOOK_RETURNED && code !== WEBHOOK_REVIEWED) continue;
    const at = calls.findLastIndex(({ uid }) => uid === params['uid']);
    const added =
      code === WEBHOOK_RETURNED
        ? { result: { ...(params as WebhookReturned), atUs } }
        : { review: params as WebhookReviewed };
    if (at >= 0) calls[at] = { ...(calls[at] as WebhookCall), ...added };
  }
  return calls;
}

/** The last few that match and have begun by an instant, without a result that comes later. */
export function webhookCallsAt(
  trace: TraceWindow,
  us: number,
  limit: number,
  matches: (call: WebhookCall) => boolean = () => true,
): readonly WebhookCall[] {
  const calls = webhookCallsOf(trace);
  const found: WebhookCall[] = [];
  for (let i = countUpTo(calls, us, ({ note }) => note.atUs) - 1; i >= 0 && found.length < limit; i -= 1) {
    const call = calls[i] as WebhookCall;
    if (matches(call)) found.unshift((call.result?.atUs ?? 0) > us ? { ...call, result: undefined } : call);
  }
  return found;
}

/** Longer than Live takes to draw a call. */
const RECENT_IN_US = 5_000_000;

/** The key of the webhook's Pod that is being called or has just answered, or else ''. */
export function calledPodAt(trace: TraceWindow, us: number): string {
  const [call] = webhookCallsAt(trace, us, 1);
  return call !== undefined && us - (call.result?.atUs ?? us) < RECENT_IN_US ? call.pod : '';
}

export const patchOf = ({
  result,
}: {
  readonly result?: Pick<WebhookReturned, 'patch'>;
}): readonly PatchLine[] => JSON.parse(result?.patch ?? '[]') as readonly PatchLine[];

export const callFactsOf = ({ note }: WebhookCall): WebhookCallFacts =>
  (note.data as WebhookCallFacts | undefined) ?? { containers: [] };

export const hasFailed = ({ result }: WebhookCall): boolean =>
  result?.outcome === 'failed' || result?.outcome === 'timeout';

/** What the call means for the request. */
export function verdictOf(call: WebhookCall) {
  const outcome = call.result?.outcome;
  if (outcome === 'failed' || outcome === 'timeout')
    return call.failurePolicy === 'Ignore' ? 'ignored' : 'rejected';
  return outcome ?? 'waiting';
}

export const isRejection = (call: WebhookCall): boolean =>
  ['denied', 'rejected', 'bad-patch'].includes(verdictOf(call));

const SIGNS: Readonly<Record<string, string>> = { add: '+', remove: '−' };

/** Such as `+ containers: proxy`. */
export function shortPatchLine({ op, path, value }: PatchLine): string {
  const field = path.split('/').findLast((step) => !/^\d+$/.test(step)) ?? '';
  const shown = /"name":"([^"]*)"/.exec(value)?.[1] ?? value.replaceAll('"', '');
  return `${SIGNS[op] ?? '~'} ${field.replaceAll('~1', '/').replaceAll('~0', '~')}${shown && `: ${shown}`}`;
}
