/** What the steps of a fault in the control plane share. */
import { isOnLink } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { isSevered } from '../../cluster-model/components/severed.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Incident } from './incident.ts';
import { hopFatesOf } from './latency.ts';
import { latestHop } from './observed.ts';
import type { Elected, Flow, TrialRecord } from './view.ts';

/** When `test` became true, to a millisecond. Undefined if it is false at the end. */
export function turnOf({ action, endUs }: Incident, test: (us: number) => boolean): number | undefined {
  if (!test(endUs)) return undefined;
  let [low, high] = [action.atUs, endUs];
  while (high - low > 1000) {
    const middle = Math.floor((low + high) / 2);
    [low, high] = test(middle) ? [low, middle] : [middle, high];
  }
  return high;
}

export const isWithin = ({ action, endUs }: Incident, { atUs }: { readonly atUs: number }): boolean =>
  atUs >= action.atUs && atUs <= endUs;

export const afterOf = ({ action, endUs }: Incident, inUs: number): number =>
  Math.min(endUs, action.atUs + inUs);

/** The fault slows things down, but stops nothing. */
export const isHindrance = ({ fault, isRepair }: Incident): boolean =>
  !isRepair && /^(?:slow|delay|loss)$/.test(fault.kind);

export const isCut = ({ trace }: Incident, us: number, a: PartId, b: PartId): boolean =>
  a !== b &&
  isSevered(
    [[a, b]],
    trace.faultsAt(us).map(({ fault }) => fault),
  );

export const isFaultyLink = ({ fault, isRepair }: Incident, a: PartId, b: PartId): boolean =>
  !isRepair && isOnLink(fault, a, b);

/** A message that the link has lost in either direction, and the same one again. */
export function resentFlows(incident: Incident, a: PartId, b: PartId, t: Translate): readonly Flow[] {
  const fateOf = hopFatesOf(incident.trace.eventsBetween(incident.action.atUs, incident.endUs));
  const isOnIt = ({ from, to }: HopEvent) => (from === a && to === b) || (from === b && to === a);
  const hop = latestHop(incident, incident.endUs, (one) => isOnIt(one) && fateOf(one) !== 'arrived');
  if (hop === undefined) return [];
  const sent = { stops: [hop.from, hop.to], events: [hop.id] };
  return [
    { ...sent, verb: t('replay.fault.lost'), turn: 0, fate: 'lost' },
    { ...sent, verb: t('replay.fault.resend'), turn: 1 },
  ];
}

/** A delay in both directions also holds up the response, which explains the measured time. */
export function withResponse(
  { fault, link }: Incident,
  flows: readonly Flow[],
  t: Translate,
): readonly Flow[] {
  if (fault.kind !== 'delay' || !link || link.isOneWay) return flows;
  const isEnd = (stop: string) => stop === link.a || stop === link.b;
  const request = flows.find(({ stops, fate }) => fate === 'late' && stops.filter(isEnd).length === 2);
  if (request === undefined) return flows;
  const stops = request.stops.filter(isEnd).toReversed();
  const verb = t('replay.fault.response');
  return [...flows, { stops, verb, turn: (request.turn ?? 0) + 1, fate: 'late', isSecond: true }];
}

export const TRIALS = {
  controllers: { need: 'control', kind: 'Deployment', verb: 'reconcile' },
  scheduler: { need: 'schedule', kind: 'Pod', verb: 'bind' },
  store: { need: 'store', kind: 'Pod' },
} as const;

/** A new object that needs this component. */
export function trialRecord(name: Elected | 'store', works: boolean, t: Translate): TrialRecord {
  const { need, kind } = TRIALS[name];
  const text = t(`replay.fault.${need}.${works ? 'done' : 'stuck'}`);
  return {
    id: `record:${name}`,
    kind: t('replay.fault.new', { kind }),
    note: { text, tone: works ? 'good' : 'warning' },
  };
}
