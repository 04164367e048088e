/** The records in a folded etcd: a Lease with the time that it has left, and an object that would wait. */
import { type Box, column, row, text } from '../../diagram/box.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  icon,
  inkOf,
  noteBox,
  QUIET,
  surface,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { recordPaint } from '../../shapes/things/record.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { WORK_CUE } from './cards.ts';
import { leaseAt } from './lease.ts';
import type { Plane } from './plane-states.ts';
import type { LeaseRecord, TrialRecord } from './plane-view.ts';

/** A leader renews its Lease every 2 s. */
const OVERDUE_IN_US = 3.5 * SECOND_IN_US;

function leaseBox(
  { trace, us, action, t, isCompact, size: subject, sketch }: Plane,
  { id, tier, seenUs = 0 }: LeaseRecord,
): Box {
  const { label, gap, padding } = sketch.scale;
  const { holder, renewedUs, seconds } = leaseAt(trace, tier, us);
  const previous = leaseAt(trace, tier, action.atUs - 1).holder;
  const left = holder === '' ? 0 : Math.max(0, seconds - (us - Math.max(renewedUs, seenUs)) / SECOND_IN_US);
  const isOverdue = holder === '' || us - renewedUs > OVERDUE_IN_US;
  const overdue = t(`replay.fault.${holder === '' ? 'released' : 'notRenewed'}`);
  const [colour, size] = [TONES[isOverdue ? 'warning' : 'good'], subject * 2.4 + 34];
  return row(
    {
      id,
      gap: padding,
      padding: [gap, padding],
      paint: recordPaint({ colour: TONES.plain, role: 'source' }),
    },
    centred(
      {
        width: size,
        height: size,
        paint: { kind: 'ring', start: Number(isOverdue), share: left / seconds, colour },
      },
      bold(t('stage.seconds', { seconds: Math.round(left) }), subject),
      word(t('replay.fault.left'), 13, 'var(--t2)'),
    ),
    column(
      { gap: 2, align: 'start' },
      row({}, bold(isCompact ? 'Lease' : t(`replay.fault.${tier}.lease`), subject), row({ width: 8 })),
      row(
        { gap },
        !sketch.isNarrow && word(t('replay.fault.holder'), label, 'var(--t2)'),
        previous !== holder &&
          previous !== '' &&
          text(previous, { size: subject, colour: QUIET, isMono: true, isStruck: true }),
        row(
          { padding: [0, gap], paint: surface(colour) },
          code(holder || t('replay.fault.nobody'), subject, GROUND),
        ),
      ),
      bold(
        isOverdue ? overdue : t('replay.fault.renewed', { n: seconds - Math.round(left) }),
        label,
        inkOf(colour),
      ),
    ),
  );
}

/** Something that is desired, and whether it exists. */
export function slotBox({ sketch: { scale } }: Plane, name: string, isFilled: boolean, width: number): Box {
  const colour = TONES[isFilled && name !== 'Pending' ? 'good' : 'warning'];
  const paint = isFilled
    ? recordPaint({ colour })
    : surface(GROUND, { stroke: colour, strokeWidth: 2, isDashed: true });
  return centred(
    { width, height: scale.subject * 2, padding: [0, 6], paint },
    name === '' ? isFilled && icon('check', scale.subject, colour) : bold(name, scale.label, inkOf(colour)),
  );
}

function trialBox(plane: Plane, { id, kind, note, slots = [] }: TrialRecord): Box {
  const { size, records = [], isCompact } = plane;
  const [{ scale }, isDone] = [plane.sketch, note.tone === 'good'];
  const cue = isDone && { cue: WORK_CUE };
  const slotOf = (name: string) =>
    centred(
      { gap: 2, ...cue },
      word(name, scale.label, 'var(--t2)'),
      slotBox(plane, '', isDone, scale.subject * 3),
    );
  return row(
    {
      id,
      gap: scale.gap,
      padding: [scale.gap, scale.padding],
      paint: recordPaint({ colour: TONES[note.tone] }),
    },
    centred({ gap: scale.gap }, row({ padding: [0, 12] }, bold(kind, size)), {
      ...noteBox(note, size),
      ...cue,
    }),
    ...(isCompact || records.length > 2 ? [] : slots.map(slotOf)),
  );
}

export const recordBox = (plane: Plane, record: LeaseRecord | TrialRecord): Box =>
  'tier' in record ? leaseBox(plane, record) : trialBox(plane, record);
