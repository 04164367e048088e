/** An operator's latest write, and the watch event before it. */
import { mapElementOf } from '../../../cluster-model/components/map-element.ts';
import { lastWriteOf, type Leg, legOf } from '../exchange.ts';
import type { Reading } from './declaration.ts';

/** Each is undefined until it has happened. */
export function operatorLegsOf(
  reading: Reading,
  resource: string,
  pod: string,
): Readonly<Record<'watch' | 'write', Leg | undefined>> {
  const { trace, us, t } = reading;
  const write = lastWriteOf(reading, ({ from }) => mapElementOf(from) === pod);
  const event = trace.hops.findLast(
    ({ atUs, role, subject, to }) =>
      atUs <= (write?.atUs ?? us) &&
      role === 'event' &&
      subject.startsWith(`${resource}/`) &&
      mapElementOf(to) === pod,
  );
  return {
    watch: event && legOf(event, t('form.kinds.watch')),
    write: write && legOf(write, t('form.kinds.write')),
  };
}
