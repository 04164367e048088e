/** A PersistentVolume on its node. */

import { type Box, column, row } from '../../diagram/box.ts';
import { elide, LINE_HEIGHT_IN_EM } from '../../diagram/measure-text.ts';
import type { VolumeView } from '../poses/cluster-pose.ts';
import { centred, code, icon, INK, inkOf, QUIET, type Scale, SMALL, surface, tint, word } from '../basics.ts';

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

/** Its form on a node that has room. */
export function diskBox({ id, name, note, colour, target }: VolumeView, { subject, label }: Scale): Box {
  return centred(
    {
      id,
      width: subject * 5,
      padding: [subject * 0.4, 10],
      paint: { kind: 'disk', fill: tint(colour, 0.14), stroke: colour, strokeWidth: 2, isDashed: !target },
      ...(target && { target }),
    },
    row({ height: subject * 0.7 }),
    code(elide(name, 12), subject, target ? INK : QUIET),
    row({ height: label * LINE_HEIGHT_IN_EM }, note !== '' && word(note, label, 'var(--t2)')),
  );
}
