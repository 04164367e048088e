/** A PersistentVolume on its node. */

import { type Box, column, row } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { VolumeView } from '../cluster-pose.ts';
import { code, icon, INK, inkOf, QUIET, type Scale, SMALL, surface, tint, word } from './basics.ts';

export function volumeBox(
  { id, name, note, colour, target, isSubject }: VolumeView,
  isNamed: boolean,
  scale: Scale,
): Box {
  const size = isSubject ? scale.subject : SMALL.label;
  return row(
    {
      id,
      gap: 4,
      padding: [2, 6],
      paint: surface(tint(colour), { stroke: colour, radius: 12, isDashed: !target }),
      ...(target && { target }),
    },
    icon('volume', size * 1.3, inkOf(colour)),
    (isNamed || isSubject) &&
      column(
        {},
        code(elide(name, 12), size, target ? INK : QUIET),
        isNamed && note !== '' && word(note, SMALL.label, 'var(--t2)'),
      ),
  );
}
