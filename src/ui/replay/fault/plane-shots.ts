/** What the steps of a fault in the control plane share. */
import { isOnLink } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { isSevered } from '../../cluster-model/components/severed.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Incident } from './incident.ts';
import type { Elected, Flow, Lane, TrialRecord } from './plane-view.ts';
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

export const TRIALS = {
  controllers: { need: 'control', kind: 'Deployment' },
  scheduler: { need: 'schedule', kind: 'Pod' },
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
