/** What the steps of a fault in the control plane share. */
import { isOnLink } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { isSevered } from '../../cluster-model/components/severed.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Incident } from './incident.ts';
import type { Elected, Flow, Lane, TrialRecord } from './plane-view.ts';
import { roleOf } from './roles.ts';
import type { Shot } from './view.ts';

export interface PlaneShot extends Shot {
  /** The waits that end with it. The Outcome has all of them. */
  readonly lanes?: readonly Lane[];
}

/** A story that also lies on nodes has one timeline instead of lanes. */
export function withMilestone(shot: PlaneShot): Shot {
  const [lane] = shot.lanes ?? [];
  return lane?.end ? { ...shot, milestone: `${lane.name}: ${lane.end.text}`, wait: lane.wait } : shot;
}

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

/** A lost message, and the same one again. */
export const resentFlows = (from: PartId, to: PartId, t: Translate): readonly Flow[] => [
  { stops: [from, to], verb: t('replay.fault.lost'), turn: 0, fate: 'lost', side: -1 },
  { stops: [from, to], verb: t('replay.fault.resend'), turn: 1, side: 1 },
];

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
  const isLevel = stops.every((stop) => roleOf(stop) === 'etcd');
  // There is no room left of kubectl's wire.
  const verb = stops.includes('kubectl') ? '' : t('replay.fault.response');
  return [
    ...flows.map((flow): Flow => (flow === request && isLevel ? { ...flow, side: -1 } : flow)),
    { stops, verb, turn: (request.turn ?? 0) + 1, fate: 'late', side: isLevel ? 1 : -1, isSecond: true },
  ];
}

export const TRIALS = {
  controllers: { need: 'control', kind: 'Deployment', slots: ['Pod', 'Pod', 'Pod'], verb: 'create' },
  scheduler: { need: 'schedule', kind: 'Pod', slots: ['nodeName'], verb: 'bind' },
  store: { need: 'store', kind: 'Pod', slots: [] },
} as const;

/** A new object that needs this component. */
export function trialRecord(name: Elected | 'store', works: boolean, t: Translate): TrialRecord {
  const { need, kind, slots } = TRIALS[name];
  const text = t(`replay.fault.${need}.${works ? 'done' : 'stuck'}`);
  return {
    id: `record:${name}`,
    kind: t('replay.fault.new', { kind }),
    note: { text, tone: works ? 'good' : 'warning' },
    slots,
  };
}
