/** etcd's leader replicates one entry to its followers. */
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { connect } from '../../forms/parts/connect.ts';
import { crossFlow, flow, lane } from '../../forms/parts/layout.ts';
import { etcdPanel, panel } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, centred, code, inkOf, LINE, noteBox, surface, word } from '../../shapes/basics.ts';
import type { RaftLogs } from '../../shapes/poses/pose.ts';
import type { Drawing, Sketch } from '../../shapes/sketch.ts';
import { recordPaint } from '../../shapes/things/record.ts';

type Member = RaftLogs['members'][number];

const SENT = [0.45, 0.75] as const;

function memberBox(
  { name, role, lastIndex, isOnDisk, note }: Member,
  { index, entry, colour }: RaftLogs,
  { scale, isNarrow }: Sketch,
  t: Translate,
): Box {
  const { subject, label, gap } = scale;
  const [cell, arrival] = [{ height: subject * 2, padding: [0, gap] } as const, role ? {} : { cue: SENT[1] }];
  const earlier = (isNarrow ? [] : [index - 2, index - 1]).map((one) =>
    centred({ ...cell, paint: surface('var(--s3)', { stroke: LINE }) }, word(String(one), label)),
  );
  const paint = recordPaint({ colour, isCopy: !isOnDisk });
  const state = note && { ...noteBox(note, label), ...arrival };
  return panel(
    { id: `member:${name}`, grow: Number(isNarrow && !role) },
    scale,
    row({ gap }, bold(elide(name, 10), subject), word(role || t('architecture.follower'), label), SPACER),
    !isNarrow && word(t('architecture.raftLog'), label, 'var(--t2)'),
    (isNarrow ? column : row)(
      { gap },
      row(
        { gap: 3 },
        ...earlier,
        lastIndex >= index &&
          centred(
            { ...cell, padding: [0, gap * 2], ...arrival, paint },
            code(elide(entry, 14), label, inkOf(colour)),
          ),
      ),
      row({}, state),
    ),
  );
}

export const replicationDrawing =
  (logs: RaftLogs, t: Translate): Drawing =>
  (sketch) => {
    const { scale, isNarrow } = sketch;
    const [leader, followers] = [
      logs.members.find(({ role }) => role !== ''),
      logs.members.filter(({ role }) => role === ''),
    ];
    const boxOf = (member: Member) => memberBox(member, logs, sketch, t);
    sketch.fill(
      etcdPanel(
        scale,
        { id: 'etcd' },
        flow(
          sketch,
          { grow: 1, justify: 'centre', align: isNarrow ? 'stretch' : 'centre' },
          leader && boxOf(leader),
          { ...lane(scale.subject * 11, 110), grow: 0 },
          crossFlow(
            sketch,
            { gap: isNarrow ? scale.gap : scale.subject * 3, align: 'stretch' },
            ...followers.map(boxOf),
          ),
        ),
        row({ justify: 'centre', cue: 0.85 }, noteBox(logs.quorum, scale.subject, 60)),
      ),
    );
    for (const { name, lastIndex } of followers)
      if (leader && lastIndex >= logs.index)
        connect(sketch, `member:${leader.name}`, `member:${name}`, {
          verb: t('architecture.replicate'),
          colour: logs.colour,
          width: 4,
          span: SENT,
        });
  };
