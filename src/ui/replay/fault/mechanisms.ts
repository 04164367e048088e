/** A machine's wrong clock. */
import { EPOCH_SECONDS } from '../../../protocol/epoch.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { type Child, column, row } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { code, icon, INK, inkOf, TONES, word } from '../../shapes/basics.ts';
import type { Context } from './cards.ts';

/** The wrong clock of one of these machines, beside the right one. */
export function clocksBox({ trace, us, t, sketch: { scale } }: Context, machines: readonly string[]): Child {
  const [skew] = trace
    .faultsAt(us)
    .flatMap(({ fault }) => (fault.kind === 'clock-skew' && machines.includes(fault.machine) ? fault : []));
  if (skew === undefined) return undefined;
  const clock = (name: string, offsetInSeconds: number, colour: string) => {
    const seconds = EPOCH_SECONDS + us / SECOND_IN_US + offsetInSeconds;
    const size = scale.subject * 2.6;
    return row(
      { gap: 8 },
      row({ width: size, height: size, paint: { kind: 'clock', minutes: (seconds / 60) % 720, colour } }),
      column(
        {},
        code(new Date(seconds * 1000).toISOString().slice(11, 19), scale.subject, colour),
        word(name, scale.label, 'var(--t2)'),
      ),
    );
  };
  return row(
    { id: 'clocks', gap: scale.subject, justify: 'centre' },
    clock(t('replay.fault.trueTime'), 0, INK),
    icon('unequal', scale.subject * 1.25, TONES.warning),
    clock(elide(skew.machine, 12), skew.offsetInSeconds, inkOf(TONES.warning)),
  );
}
