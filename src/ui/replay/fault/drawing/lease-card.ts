/** The Lease of the scheduler or the controller manager, with the time that it has left. */
import { allOf } from '../../../../protocol/evidence.ts';
import { type Box, column, row, text } from '../../../diagram/box.ts';
import { bold, centred, code, GROUND, inkOf, QUIET, surface, TONES, word } from '../../../shapes/basics.ts';
import { recordPaint } from '../../../shapes/things/record.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { leaseAt } from '../lease.ts';
import type { LeaseRecord } from '../view.ts';
import type { Context } from './context.ts';

/** A leader renews its Lease every 2 s. */
const OVERDUE_IN_US = 3.5 * SECOND_IN_US;

export function leaseBox(
  { trace, us, action, t, isNarrow, scale, fold }: Context,
  { id, tier, seenUs = 0 }: LeaseRecord,
): Box {
  const { subject, label, gap, padding } = scale;
  const { holder, renewedUs, seconds, evidence } = leaseAt(trace, tier, us);
  const previous = leaseAt(trace, tier, action.atUs - 1);
  const hasChanged = previous.holder !== holder && previous.holder !== '';
  const left = holder === '' ? 0 : Math.max(0, seconds - (us - Math.max(renewedUs, seenUs)) / SECOND_IN_US);
  const isOverdue = holder === '' || us - renewedUs > OVERDUE_IN_US;
  const overdue = t(`replay.fault.${holder === '' ? 'released' : 'notRenewed'}`);
  const colour = TONES[isOverdue ? 'warning' : 'good'];
  const size = subject * 2.4 + 34;
  return row(
    {
      id,
      evidence: hasChanged ? allOf(evidence, previous.evidence) : evidence,
      gap: padding,
      padding: [gap, padding],
      paint: recordPaint({ colour: TONES.plain, role: 'source' }),
    },
    fold < 2 &&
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
      row({}, bold(isNarrow ? 'Lease' : t(`replay.fault.${tier}.lease`), subject), row({ width: 8 })),
      row(
        { gap },
        !isNarrow && word(t('replay.fault.holder'), label, 'var(--t2)'),
        hasChanged && text(previous.holder, { size: subject, colour: QUIET, isMono: true, isStruck: true }),
        row(
          { padding: [0, gap], paint: surface(colour) },
          holder === '' ? bold(t('replay.fault.nobody'), subject, GROUND) : code(holder, subject, GROUND),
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
