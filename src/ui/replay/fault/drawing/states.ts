/** The state of each part and link. */
import { type Fault, faultTargetOf, isOnLink } from '../../../../protocol/fault.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import { partFaultOn } from '../../../cluster-model/components/part-fault.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import type { Translate } from '../../../kit/i18n.ts';
import type { Note } from '../../../shapes/poses/pose.ts';
import { type Child, row } from '../../../diagram/box.ts';
import type { Surface } from '../../../diagram/frame.ts';
import { clipped, GROUND, icon, inkOf, LINE, surface, tint, TONES } from '../../../shapes/basics.ts';
import { Health } from '../../parts/health.ts';
import { leaseAt } from '../lease.ts';
import { amountsOf } from '../opening.ts';
import { ELECTED } from '../view.ts';
import type { Context } from './context.ts';
import { machineOf, partsWith, roleOf } from '../../parts/roles.ts';

const LOOKS: Readonly<Partial<Record<Fault['kind'], Omit<Note, 'text'>>>> = {
  pause: { tone: 'warning', icon: 'standby' },
  restart: { tone: 'warning', icon: 'warning' },
  isolate: { tone: 'bad', icon: 'cut' },
  cut: { tone: 'bad', icon: 'cut' },
  slow: { tone: 'warning', icon: 'warning' },
  delay: { tone: 'warning', icon: 'warning' },
  loss: { tone: 'warning', icon: 'warning' },
  'clock-skew': { tone: 'warning', icon: 'warning' },
};

export const faultNote = (fault: Fault, t: Translate): Note => ({
  text: t(`replay.fault.${fault.kind}.label`, amountsOf(fault)),
  ...(LOOKS[fault.kind] ?? { tone: 'bad', icon: 'fault' }),
});

function activeFaultOf({ trace, us }: Context, part: PartId) {
  const kind = partFaultOn(trace, us, part) ?? 'clock-skew';
  const machine = machineOf(trace, us, part);
  return trace
    .faultsAt(us)
    .find(({ fault }) => fault.kind === kind && [part, machine].includes(faultTargetOf(fault)));
}

export function troubleOf(context: Context, part: PartId): Note | undefined {
  const { trace, us, action, health, t, marks } = context;
  const active = activeFaultOf(context, part);
  const isDown = partFaultOn(trace, us, part) !== null || !health.works(part);
  const kind = action.params['fault'] === 'restart' && action.params['part'] === part ? 'restart' : 'stop';
  const own = active && faultNote(active.fault, t);
  return marks?.get(part) ?? own ?? (isDown ? faultNote({ kind, part }, t) : undefined);
}

function electedDutyOf({ trace, us, action, health, t }: Context, part: PartId): Note {
  const isAlone = partsWith(trace, roleOf(part)).length === 1;
  if (health.leads(part)) {
    const tier = ELECTED.find((one) => one === roleOf(part));
    const holder = tier && leaseAt(trace, tier, us).holder;
    if (holder && holder !== machineOf(trace, us, part))
      return { text: t('replay.fault.staleLeader'), tone: 'warning', icon: 'leader' };
    const isNew = !new Health(trace, action.atUs - 1).leads(part);
    const text = t(`replay.fault.${isNew && !isAlone ? 'newLeader' : 'leader'}`);
    return { text, tone: isNew ? 'good' : 'plain', icon: 'leader' };
  }
  const raftRole = viewStateDetailOf(trace.viewStateAt(part, us), 'etcd')?.role;
  if (raftRole)
    return { text: t(`replay.fault.${raftRole === 'Follower' ? 'follower' : 'candidate'}`), tone: 'plain' };
  return isAlone
    ? { text: t('replay.fault.lease-lost.label'), tone: 'warning', icon: 'warning' }
    : { text: t('replay.fault.standby'), tone: 'plain' };
}

/** What a replica does, or did until its fault. */
export function dutyOf(context: Context, part: PartId): Note | undefined {
  const { trace, action, health, marks, duties, t } = context;
  if (duties?.has(part)) return duties.get(part);
  const role = roleOf(part);
  const isRestarting = marks?.has(part) === true && action.params['fault'] === 'restart';
  if (health.works(part) && !isRestarting) {
    if (role !== 'apiserver') return electedDutyOf(context, part);
    return health.hasStore(part)
      ? { text: t('replay.fault.serving'), tone: 'plain' }
      : { text: t('replay.fault.noStore'), tone: 'warning', icon: 'warning' };
  }
  if (role === 'apiserver' || partsWith(trace, role).length === 1) return undefined;
  return formerDutyOf(context, part);
}

function formerDutyOf(context: Context, part: PartId): Note | undefined {
  const { trace, action, health, t } = context;
  const active = activeFaultOf(context, part);
  if (active?.fault.kind === 'isolate' && health.claimsToLead(part))
    return { text: t('replay.fault.staleLeader'), tone: 'warning', icon: 'leader' };
  const before = new Health(trace, (active?.sinceUs ?? action.atUs) - 1);
  if (before.leads(part)) return { text: t('replay.fault.exLeader'), tone: 'plain', icon: 'leader' };
  const past = roleOf(part) === 'etcd' ? 'exFollower' : 'exStandby';
  return before.works(part) ? { text: t(`replay.fault.${past}`), tone: 'plain' } : undefined;
}

/** A note without text is the fault of one end, which has the words. */
export function linkStateOf(context: Context, a: PartId, b: PartId): Note | undefined {
  const { trace, us, link, linkNote, t } = context;
  const own = trace.faultsAt(us).findLast(({ fault }) => isOnLink(fault, a, b));
  if (own) return faultNote(own.fault, t);
  // A repair, or the fault of one message.
  if (link && linkNote && isOnLink({ kind: 'cut', a: link.a, b: link.b }, a, b)) return linkNote;
  const kinds = new Set([a, b].map((end) => partFaultOn(trace, us, end) ?? 'none'));
  if (kinds.has('isolate')) return { text: '', tone: 'bad', icon: 'cut' };
  if (kinds.has('pause')) return { text: '', tone: 'warning', icon: 'standby' };
  return [...kinds].some((kind) => kind !== 'none' && kind !== 'slow')
    ? { text: '', tone: 'bad' }
    : undefined;
}

export const cardPaint = (note: Note | undefined): Surface =>
  note && note.tone !== 'plain'
    ? surface(tint(TONES[note.tone], 0.1), { stroke: TONES[note.tone], strokeWidth: 2.4, radius: 9 })
    : surface(GROUND, { stroke: LINE, strokeWidth: 1.3, radius: 9 });

/** It loses its icon and then its size before it is clipped. */
export function stateLine(note: Note | undefined, size: number, width: number): Child {
  if (note === undefined) return undefined;
  const ink = inkOf(TONES[note.tone]);
  const isPlain = note.tone === 'plain' && !note.icon;
  const line = (own: number, hasIcon: boolean, room = Number.POSITIVE_INFINITY) =>
    row(
      { gap: 4 },
      hasIcon && icon(note.icon ?? note.tone, own, ink),
      clipped(note.text, own, room, ink, !isPlain),
    );
  const forms = [line(size, !isPlain), line(Math.max(13, size * 0.8), !isPlain), line(13, false)];
  return forms.find((form) => form.width <= width) ?? line(13, false, width);
}
