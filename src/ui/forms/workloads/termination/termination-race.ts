/** When a Pod behind a Service stopped, when it left the rules, and what became of its requests. */
import { CLIENTS } from '../../../trace/traffic/traffic-log.ts';
import { observedAll, stateOf, type Cited } from '../../../../protocol/evidence.ts';
import { lastHop, SECOND_IN_US } from '../../../trace/hop-search.ts';
import { clientsAt } from '../../../trace/traffic/responses.ts';
import type { SentRequest } from '../../../trace/traffic/sent-requests.ts';
import {
  type BackendPod,
  backendPodsOf,
  podTerminationOf,
  type PodTermination,
  requestedService,
  terminatedBackends,
} from '../../../widgets/lost-requests/pod-terminations.ts';
import { podLanesOf } from '../../../widgets/lost-requests/request-analysis.ts';
import { fittedStrip } from '../../../cluster-model/history/read-strip.ts';
import type { Axis, Span, TimeStrip } from '../../../cluster-model/history/strip.ts';
import type { Reading } from './declaration.ts';

const ENDINGS_MAX = 3;
const PODS_MAX = 4;
const AXIS_IN_US = { min: 1.6 * SECOND_IN_US, max: 40 * SECOND_IN_US };
const NEVER = Number.POSITIVE_INFINITY;

export interface Ending extends PodTermination {
  /** When the last node had rules without the Pod. */
  readonly removedAtUs: number;
  readonly lost: readonly Cited[];
}

export interface Race {
  /** The Pod that the picture follows comes first. */
  readonly backends: readonly [BackendPod, ...BackendPod[]];
  /** The other Pods that serve. */
  readonly folded: readonly BackendPod[];
  /** Undefined until that Pod is deleted. */
  readonly ending: Ending | undefined;
  /** The latest ones, oldest first. */
  readonly endings: readonly Ending[];
  /** There were earlier ones. */
  readonly hasEarlier: boolean;
  readonly perSecond: number;
  readonly requestsIn: (fromUs: number, toUs: number) => readonly SentRequest[];
}

/** It follows the Pod that the key names, or else the last one that was deleted. */
export function raceOf({ trace, key, us }: Reading): Race | undefined {
  const service = requestedService(trace);
  const seats = (service ? backendPodsOf(trace, service) : []).filter(({ fromUs }) => fromUs <= us);
  const requestsOf = (pod: string, fromUs: number, toUs: number) =>
    podLanesOf(trace, { zeroUs: fromUs, chains: null, seats }, fromUs, Math.min(us, toUs))
      .flatMap((lane) => (lane.pod === pod ? lane.requests : []))
      .filter(({ knownAtUs }) => knownAtUs <= us);
  const citeRequest = ({ atUs }: SentRequest): Cited => {
    const hop = lastHop(
      trace.traffic,
      atUs,
      1,
      ({ from, id, exchange }) => from === CLIENTS && exchange === id,
    );
    return { evidence: observedAll([hop]) ?? stateOf(CLIENTS, atUs) };
  };
  const endingOf = (seat: BackendPod): Ending => {
    const own = podTerminationOf(trace, seat);
    const removedAtUs = Math.max(own.awayAtUs, ...own.proxies.map(({ writtenAtUs }) => writtenAtUs));
    const requests = requestsOf(
      seat.pod,
      own.askedAtUs,
      Math.min(removedAtUs, own.askedAtUs + AXIS_IN_US.max),
    );
    return { ...own, removedAtUs, lost: requests.filter(({ isLost }) => isLost).map(citeRequest) };
  };
  const ended = terminatedBackends(trace, seats).filter(({ awayAtUs }) => awayAtUs <= us);
  const serving = seats.filter(({ awayAtUs }) => awayAtUs > us);
  const followed = key.startsWith('pods/')
    ? seats.find(({ pod }) => pod === key)
    : (ended.at(-1) ?? serving[0]);
  if (followed === undefined) return undefined;
  const others = serving.filter((seat) => seat !== followed);
  return {
    backends: [followed, ...others.slice(0, PODS_MAX - 1)],
    folded: others.slice(PODS_MAX - 1),
    hasEarlier: ended.length > ENDINGS_MAX,
    ending: ended.includes(followed) ? endingOf(followed) : undefined,
    endings: ended.slice(-ENDINGS_MAX).map(endingOf),
    perSecond: clientsAt(trace, us)?.perSecond ?? 0,
    requestsIn: (fromUs, toUs) => requestsOf(followed.pod, fromUs, toUs),
  };
}

function axisOf(
  { t, us }: Reading,
  startUs: number,
  zeroUs: number,
  endUs: number,
  isDeleted: boolean,
): Axis {
  const seconds = (endUs - startUs) / SECOND_IN_US;
  const step = seconds < 2.5 ? 0.5 : Math.ceil(seconds / 5);
  const first = Math.ceil((startUs - zeroUs) / SECOND_IN_US / step);
  const textOf = (at: number) => t('stage.seconds', { seconds: String(at).replace('-', '−') });
  return {
    gridlines: Array.from(
      { length: Math.floor((endUs - zeroUs) / SECOND_IN_US / step) - first + 1 },
      (_, i) => ({
        atUs: zeroUs + (first + i) * step * SECOND_IN_US,
        text: first + i === 0 && isDeleted ? t('stage.gone') : textOf((first + i) * step),
      }),
    ),
    now: us > endUs ? '' : t('form.rollout.axis'),
  };
}

export function raceStripOf(
  reading: Reading,
  { ending, backends: [followed] }: Race,
  colour: string,
): TimeStrip {
  const { t, us, sinceUs } = reading;
  const {
    askedAtUs: zeroUs = us,
    turnedAtUs = NEVER,
    termAtUs = NEVER,
    exitAtUs = NEVER,
    removedAtUs = NEVER,
    preStop = '',
  } = ending ?? {};
  const lastUs = Math.min(us, Math.max(exitAtUs, removedAtUs));
  const lengthInUs = Math.min(AXIS_IN_US.max, Math.max(AXIS_IN_US.min, (lastUs - zeroUs) * 1.2));
  const [startUs, endUs] = ending
    ? [zeroUs - lengthInUs * 0.45, zeroUs + lengthInUs]
    : [us - lengthInUs * 1.35, us + lengthInUs * 0.1];
  const span = (
    kind: Span['kind'],
    fromUs: number,
    toUs: number,
    ...texts: readonly string[]
  ): readonly Span[] =>
    fromUs < Math.min(toUs, us)
      ? [{ kind, fromUs: Math.max(fromUs, startUs), toUs: Math.min(toUs, us, endUs), texts }]
      : [];
  const hasHook = preStop !== '' && termAtUs - turnedAtUs > SECOND_IN_US / 10;
  const lanes = [
    {
      name: t('stage.time.container'),
      ticks: [],
      spans: [
        ...span('run', followed.fromUs, hasHook ? turnedAtUs : exitAtUs, t('form.pod.running')),
        ...(hasHook
          ? [
              ...span('wait', turnedAtUs, termAtUs, t('form.termination.serving', { preStop }), 'preStop'),
              ...span('run', termAtUs, exitAtUs),
            ]
          : []),
        ...(reading.has('with:preStop') && !hasHook
          ? span(
              'absent',
              exitAtUs,
              Math.min(endUs, removedAtUs + lengthInUs / 5),
              t('form.termination.couldServe'),
              'preStop',
            )
          : span('gap', exitAtUs, removedAtUs, t('form.termination.gap'), t('form.pod.finished'))),
      ],
    },
    {
      name: t('form.termination.rule'),
      ticks: [],
      spans: span(
        'run',
        followed.fromUs,
        removedAtUs,
        t('form.termination.forwards', { name: followed.pod.split(/[-/]/).at(-1) ?? '' }),
      ),
    },
    { name: t('form.termination.requests'), share: 1.25, ticks: [], spans: [] },
  ];
  return {
    ...fittedStrip({ startUs, zeroUs, colour, lanes }, `time:${followed.pod}`, Math.min(us, endUs), endUs),
    endUs,
    sinceUs,
    axis: axisOf(reading, startUs, zeroUs, endUs, ending !== undefined),
  };
}
