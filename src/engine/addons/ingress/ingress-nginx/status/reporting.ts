/** The controller's client for all that it writes: Events, and what status-sync.ts asks for. Knows its own Pod, as GetIngressPod of internal/k8s/main.go does. */
import type { PartId } from '../../../../../protocol/ids.ts';
import type { Pod } from '../../../../../kube/types/pod.ts';
import type { Context, Delivery } from '../../../../sim/part.ts';
import { createClient, handleDelivery, type Purpose } from '../../../../client-go/client.ts';
import {
  createRecorder,
  type EventSpec,
  isRecorderEvent,
  recordEvent,
  recorderAnswered,
  recorderTimer,
} from '../../../../client-go/event-recorder.ts';
import { continueRound, send, withClient } from './status-sync.ts';
import type { Reporting, ReportingEnv } from './types.ts';

export interface ReportingStep {
  readonly reporting: Reporting;
  readonly mine: boolean;
  /** Why the process cannot go on; empty when it can. */
  readonly failure: string;
}

export const USER_AGENT = 'nginx-ingress-controller/v1.15.1 (linux/amd64) ingress-nginx/dbb11b92d';
const RETRY_TIMER = 'own-pod';
const RETRY_IN_US = 1_000_000;

/** The process does nothing before it knows its own Pod. */
export function askForPod(
  reporting: Reporting,
  { namespace, podName }: ReportingEnv,
  context: Context,
): Reporting {
  return send(
    reporting,
    { method: 'GET', path: `/api/v1/namespaces/${namespace}/pods/${podName}` },
    'own',
    context,
  );
}

export function createReporting(apiserver: PartId, credential: string): Reporting {
  const client = createClient({
    name: 'reporting',
    channel: 1,
    apiserver,
    userAgent: USER_AGENT,
    credential,
    qps: 0,
    burst: 0,
  });
  const recorder = createRecorder('events', 'nginx-ingress-controller');
  return { client, recorder, pod: null, round: null, places: null };
}

export function report(reporting: Reporting, event: EventSpec, context: Context): Reporting {
  const { pod, round, places } = reporting;
  return { ...recordEvent(reporting, event, context), pod, round, places };
}

/** The way to kube-apiserver broke: the next round does it all again. */
function onLoss(reporting: Reporting, purpose: Purpose, context: Context): Reporting {
  if (isRecorderEvent(reporting.recorder, purpose))
    return { ...reporting, ...recorderAnswered(reporting, 'lost', context) };
  if (purpose['step'] === 'own') context.timer({ name: RETRY_TIMER, afterInUs: RETRY_IN_US });
  return { ...reporting, round: null };
}

const notMine = (reporting: Reporting): ReportingStep => ({ reporting, mine: false, failure: '' });
const done = (reporting: Reporting): ReportingStep => ({ reporting, mine: true, failure: '' });

export function handleReporting(
  reporting: Reporting,
  delivery: Delivery,
  place: ReportingEnv,
  context: Context,
): ReportingStep {
  if (delivery.kind === 'timer') {
    if (delivery.name === RETRY_TIMER) return done(askForPod(reporting, place, context));
    const recording = recorderTimer(reporting, delivery.name, context);
    if (recording !== null) return done({ ...reporting, ...recording });
  }
  const { client, event, mine } = handleDelivery(reporting.client, delivery, context);
  const now = client === reporting.client ? reporting : withClient(reporting, client);
  if (event === null) return { reporting: now, mine, failure: '' };
  if (event.kind === 'reset')
    return notMine(event.lost.reduce((last, { purpose }) => onLoss(last, purpose, context), now));
  if (isRecorderEvent(now.recorder, event.purpose))
    return done({ ...now, ...recorderAnswered(now, event, context) });
  if (event.kind !== 'answer') return done(onLoss(now, event.purpose, context));
  if (event.purpose['step'] === 'own' && event.response.code >= 300) {
    const why = (event.response.body as { readonly message?: string } | null)?.message ?? '';
    const failure = `Unexpected error obtaining ingress-nginx pod: unable to get POD information: ${why}`;
    return { reporting: now, mine: true, failure };
  }
  if (event.purpose['step'] === 'own') return done({ ...now, pod: event.response.body as Pod });
  return done(continueRound(now, place, event, context));
}
