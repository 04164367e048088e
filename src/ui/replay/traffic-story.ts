/** Users outside the cluster start, change or stop their requests. */
import { fact } from '../../protocol/cited-text.ts';
import { observed, stateOf } from '../../protocol/evidence.ts';
import { isFailedOutcome, PENDING } from '../../protocol/request-outcome.ts';
import type { NoteEvent } from '../../protocol/trace.ts';
import type { Translate } from '../kit/i18n.ts';
import type { ReplayStep } from '../narration/story-step.ts';
import { podId } from '../shapes/things/pod.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { clientsAt, trafficHealthAt } from '../trace/traffic/responses.ts';
import { CLIENTS } from '../trace/traffic/traffic-log.ts';
import { endedSteps } from './fault/fault-story.ts';
import { hopsOf, userRequestsOf } from './fault/observed.ts';
import { nodeOf } from './parts/roles.ts';
import { caption } from './fault/texts.ts';
import { type Flow, type Shot, USERS } from './fault/view.ts';

/** At one request per second, a missing response is evident by then. */
const TRIAL_IN_US = 3_100_000;
const PODS_MAX = 3;

const VERDICTS = {
  ok: ['answered', 'good'],
  degraded: ['flaky', 'warning'],
  failing: ['failing', 'bad'],
  waiting: ['failing', 'bad'],
} as const;

/** The next change of the traffic ends the story early. */
export function trafficEndOf(trace: TraceWindow, { id, atUs, code }: NoteEvent): number {
  const next = trace.notes.find((note) => note.id > id && note.part === CLIENTS && note.code === code);
  return Math.min(atUs + TRIAL_IN_US, Math.max(atUs, (next?.atUs ?? Number.POSITIVE_INFINITY) - 1));
}

function outcomeShot(
  trace: TraceWindow,
  action: NoteEvent,
  us: number,
  entry: readonly Flow[],
  t: Translate,
): Shot {
  const { recent = [], waiting = 0, perSecond = 0 } = clientsAt(trace, us) ?? {};
  const health = trafficHealthAt(trace, us);
  // Requests to a dead Pod only pile up, until they time out long after the story.
  const isPilingUp = health === 'ok' && waiting > Math.max(1, perSecond / 4);
  const [name, tone] = VERDICTS[isPilingUp ? 'degraded' : health];
  const code = recent.findLast(isFailedOutcome) ?? PENDING;
  const byPod = new Map(userRequestsOf({ trace, action }, us).map(({ key, evidence }) => [key, evidence]));
  const verb = t('replay.fault.request');
  const served = [...byPod]
    .slice(0, PODS_MAX)
    .map(([key, evidence]) => ({ stops: [USERS, podId(key)], verb, evidence }));
  const isSilent = code === PENDING;
  const text = t(`replay.fault.${name}.traffic`, { code, isSilent: Number(isSilent) });
  return {
    ...caption(name, name, { isSilent }),
    atUs: us,
    chapter: 'outcome',
    picture: {
      flows:
        served.length > 0
          ? served
          : entry.map((flow) => ({ ...flow, ...(tone === 'bad' && { fate: 'lost' }) })),
      verdict: { text, tone },
    },
  };
}

export function trafficStory(trace: TraceWindow, action: NoteEvent, t: Translate): readonly ReplayStep[] {
  const untilUs = Math.min(trafficEndOf(trace, action), trace.frontierUs);
  const n = clientsAt(trace, action.atUs)?.perSecond ?? 0;
  const first = hopsOf({ trace, action }, untilUs).find(
    ({ from, role }) => from === CLIENTS && role === 'request',
  );
  const sent = n > 0 && first && nodeOf(first.to) !== '' ? [first] : [];
  const flows = sent.map((hop) => ({
    stops: [USERS, hop.to],
    verb: t('replay.fault.request'),
    evidence: observed(hop),
  }));
  const said = caption('traffic', 'traffic', { n: fact(n, stateOf(CLIENTS, action.atUs)) });
  const opening: Shot = {
    ...said,
    atUs: sent[0]?.atUs ?? action.atUs,
    chapter: 'action',
    picture: { flows },
  };
  const stopped = { text: t('replay.fault.stopped.traffic'), tone: 'good' } as const;
  const shots =
    n > 0
      ? [opening, outcomeShot(trace, action, untilUs, flows, t)]
      : [{ ...opening, picture: { verdict: stopped } }];
  return endedSteps({ trace, action, parts: [CLIENTS], nodes: [] }, shots, t);
}
