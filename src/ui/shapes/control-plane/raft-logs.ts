/** The logs of etcd's members, up to the entry of one write. */
import { type Box, column, row } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { MOVED_AT } from '../../diagram/tween.ts';
import type { RaftLogs } from '../poses/pose.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  inkOf,
  LARGE,
  LINE,
  noteBox,
  type Scale,
  SMALL,
  surface,
  tint,
  word,
} from '../basics.ts';

export function raftLogsBox(
  { members, index, entry, colour, quorum }: RaftLogs,
  scale: Scale,
  cue: number,
): Box {
  const { subject, label, gap } = scale;
  const height = subject * (members.length > 3 ? 1.4 : 2.2);
  const nameOf = ({ name, role }: RaftLogs['members'][number]) =>
    row({ gap }, bold(elide(name, 10), subject), word(role, label));
  const width = Math.max(0, ...members.map((member) => nameOf(member).width));
  const earlier = (scale === LARGE ? [3, 2, 1] : scale === SMALL ? [] : [1]).map((back) => index - back);
  const lines = members.map((member, i) => {
    const { name, lastIndex, isOnDisk, note } = member;
    const cells = earlier.map((one) =>
      centred(
        {
          height,
          width: label * 3,
          padding: [0, 3],
          paint: surface(one <= lastIndex ? 'var(--s3)' : GROUND, { stroke: LINE }),
        },
        one <= lastIndex && word(String(one), label),
      ),
    );
    const text = code(elide(entry, scale === LARGE ? 20 : 12), label, isOnDisk ? GROUND : inkOf(colour));
    const has = lastIndex >= index;
    const paint = isOnDisk
      ? surface(inkOf(colour))
      : surface(has ? tint(colour) : GROUND, { stroke: has ? colour : LINE, strokeWidth: 2, isDashed: true });
    return row(
      { id: `member:${name}`, gap, cue: Math.min(0.9, cue + i * 0.1) },
      row({ width, cue: MOVED_AT }, nameOf(member)),
      row({ gap: 3, cue: MOVED_AT }, ...cells),
      centred({ id: `entry:${name}`, height, width: text.width + 14, paint }, has && text),
      row({ width: label * 8 }, note && noteBox(note, label)),
    );
  });
  return column({ gap }, ...lines, row({ justify: 'centre', cue: 0.85 }, noteBox(quorum, subject, 60)));
}
