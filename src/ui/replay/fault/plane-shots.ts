/** What the steps of a fault in the control plane share. */
import { isOnLink } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent, TraceEvent } from '../../../protocol/trace.ts';
import { isSevered } from '../../cluster-model/components/severed.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Incident } from './incident.ts';
import { transitsOf } from './latency.ts';
import { hopFlows } from './observed.ts';
import { CREATE_COMMANDS, predicted } from './predicted.ts';
import { caption } from './texts.ts';
import type { Elected, Flow, Shot, TrialRecord, View } from './view.ts';

/** When `test` became true, to a millisecond. Undefined if it is false at the end. */
export function turnOf(
  { action, endUs }: { readonly action: TraceEvent; readonly endUs: number },
  test: (us: number) => boolean,
): number | undefined {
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

/** A loss is shown once the gauge has this many messages, if the story is long enough. */
export const MESSAGES_SHOWN = 10;

/** The step in which `lost` is lost, and `again` delivers what it carried. */
export const resentShot = (lost: HopEvent, again: HopEvent, view: View, t: Translate): Shot => ({
  ...caption('resent', lost === again ? 'resent' : 'resent.raft'),
  atUs: again.dueAtUs,
  chapter: 'impact',
  picture: {
    ...view,
    flows: [
      ...hopFlows(lost, { verb: t('replay.fault.lost'), turn: 0, fate: 'lost' }),
      ...hopFlows(again, { verb: t('replay.fault.resend'), turn: 1 }),
    ],
    gauge: 'messages',
  },
});

/** TCP sends a lost packet again, so both arrows are one message. */
export function retransmissionShots(incident: Incident, view: View, t: Translate): readonly Shot[] {
  const transits = transitsOf(incident, incident.endUs);
  const late =
    transits.slice(MESSAGES_SHOWN - 1).find(({ fate }) => fate === 'late') ??
    transits.findLast(({ fate }) => fate === 'late');
  return late && incident.fault.kind === 'loss' ? [resentShot(late.hop, late.hop, view, t)] : [];
}

/** A delay in both directions also holds up the response, which explains the measured time. */
export function responseFlows(
  incident: Incident,
  us: number,
  responses: readonly (HopEvent | undefined)[],
  t: Translate,
): readonly Flow[] {
  const { fault, link } = incident;
  if (fault.kind !== 'delay' || link?.isOneWay) return [];
  const response = responses.find((hop) => hop && hop.atUs <= us && isFaultyLink(incident, hop.from, hop.to));
  return hopFlows(response, { verb: t('replay.fault.response'), fate: 'late', isSecond: true });
}

export const TRIALS = {
  controllers: { need: 'control', kind: 'Deployment', verb: 'reconcile' },
  scheduler: { need: 'schedule', kind: 'Pod', verb: 'bind' },
  store: { need: 'store', kind: 'Pod' },
} as const;

/** A new object that needs this component. */
export function trialRecord(
  incident: Incident,
  us: number,
  name: Elected | 'store',
  works: boolean,
  t: Translate,
): TrialRecord {
  const { need, kind } = TRIALS[name];
  const text = t(`replay.fault.${need}.${works ? 'done' : 'stuck'}`);
  return {
    id: `record:${name}`,
    kind: t('replay.fault.new', { kind }),
    note: { text, tone: works ? 'good' : 'warning' },
    evidence: predicted(incident, us, CREATE_COMMANDS[kind]),
  };
}
