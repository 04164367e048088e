/** etcd's leader replicates one entry, which is committed once a majority has it on disk. */
import { stateOf } from '../../../protocol/evidence.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { mix } from '../../diagram/frame.ts';
import { point, type Rect } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import type { Board, Cell } from '../../pictures/map/board.ts';
import {
  cargoBox,
  drawStore,
  hubBox,
  nameBox,
  SOFT,
  STORAGE_COLOUR,
} from '../../pictures/map/board-shapes.ts';
import { PANEL_PAINT, PAPER } from '../../pictures/map/look.ts';
import { bold, centred, code, icon, INK, inkOf, surface, TONES, word } from '../../shapes/basics.ts';
import type { RaftLogs } from '../../shapes/poses/pose.ts';
import { recordPaint } from '../../shapes/things/record.ts';
import { after, API_HUB, type Arrows, CARD, type Picture } from './parts.ts';

type Member = RaftLogs['members'][number];

export interface Replication {
  readonly logs: RaftLogs;
  /** When the leader committed the entry. */
  readonly atUs: number;
  readonly arrows: Arrows<'write' | 'commit'>;
  /** The message that took the entry to each follower. */
  readonly appends: Arrows<string>;
}

const TURNS = 3;
/** The leader, and then two followers. */
const CELLS: readonly (readonly [Cell, Cell])[] = [
  [
    [485, 48, 310, 350],
    [70, 112, 220, 142],
  ],
  [
    [16, 48, 310, 350],
    [8, 306, 169, 142],
  ],
  [
    [954, 48, 310, 350],
    [183, 306, 169, 142],
  ],
];

const diskBox = (isOnDisk: boolean, size: number): Box =>
  centred(
    {
      width: size * 1.2,
      height: size,
      paint: isOnDisk
        ? { kind: 'disk', fill: TONES.good, stroke: PAPER, strokeWidth: 1.5 }
        : { kind: 'disk', fill: PAPER, stroke: SOFT, strokeWidth: 1.5, isDashed: true },
    },
    row({ height: size * 0.2 }),
    isOnDisk && icon('check', size * 0.55, 'var(--s1)'),
  );

function memberBox(
  board: Board,
  { name, role, lastIndex, isOnDisk, note }: Member,
  { logs, atUs }: Replication,
): Box {
  const [{ font, t, isNarrow }, turn] = [board, role ? 0 : 1];
  const entry = (index: number, content: Box | false) =>
    row({ gap: 8, grow: 1, align: 'stretch' }, centred({}, code(String(index), font.text, SOFT)), content);
  const earlier = (isNarrow ? [] : [logs.index - 2, logs.index - 1]).map((index) =>
    entry(
      index,
      row(
        { grow: 1, padding: [0, 12], paint: surface('var(--s3)') },
        word(t('architecture.earlier'), 15, SOFT),
      ),
    ),
  );
  const paint = recordPaint({ colour: logs.colour, isCopy: !isOnDisk });
  const record = row(
    { grow: 1, padding: [board.pick(10, 3), board.pick(12, 6)], paint },
    code(elide(logs.entry, 14), font.value, inkOf(logs.colour)),
  );
  const state = row(
    { gap: 10, justify: 'centre' },
    diskBox(isOnDisk, board.pick(52, 28)),
    bold(note?.text ?? '', font.value, isOnDisk ? inkOf(TONES.good) : SOFT),
  );
  return column(
    {
      id: `member ${name}`,
      evidence: stateOf(name, atUs),
      gap: board.pick(10, 4),
      padding: board.pick(12, 6),
      paint: surface(mix(PAPER, STORAGE_COLOUR, role ? 0.2 : 0.09), { radius: 12 }),
    },
    row(
      {},
      nameBox(
        {
          id: name,
          name: role || t('architecture.follower'),
          accent: STORAGE_COLOUR,
          symbol: role ? 'leader' : undefined,
        },
        font.title,
      ),
      SPACER,
      word(elide(name, 10), font.text, SOFT),
    ),
    column(
      { grow: 1, gap: board.pick(6, 2), padding: board.pick(10, 4), paint: CARD },
      bold(t(isNarrow ? 'map.wal' : 'architecture.raftLog'), font.text),
      ...earlier,
      entry(logs.index, lastIndex >= logs.index && after(turn, TURNS, record)),
    ),
    after(turn, TURNS, state),
  );
}

/** One disk for each member, and a line after as many as a majority needs. */
function quorumBox(board: Board, { logs: { members, quorum }, atUs }: Replication): Box {
  const states = members.map(({ name }) => stateOf(name, atUs));
  const { font, t } = board;
  const size = board.pick(42, 32);
  const disks = members
    .toSorted((a, b) => Number(b.isOnDisk) - Number(a.isOnDisk))
    .map(({ isOnDisk }) => diskBox(isOnDisk, size));
  const needed = Math.floor(members.length / 2) + 1;
  const majority = row(
    {
      gap: 8,
      padding: [3, 10],
      paint: surface(mix(PAPER, TONES.good, 0.12), { radius: 9, stroke: TONES.good, strokeWidth: 2 }),
    },
    bold(t('architecture.majority'), font.text, INK),
    ...disks.slice(0, needed),
  );
  return centred(
    { id: 'quorum', evidence: { kind: 'all', of: states }, gap: 5, paint: PANEL_PAINT },
    row({ gap: 10 }, majority, ...disks.slice(needed)),
    bold(quorum.text, font.value, inkOf(TONES[quorum.tone])),
  );
}

export const replicationPicture =
  (replication: Replication): Picture =>
  (board) => {
    const { logs, arrows, appends } = replication;
    const { t, font } = board;
    const members = logs.members
      .toSorted((a, b) => Number(b.role !== '') - Number(a.role !== ''))
      .slice(0, CELLS.length);
    drawStore(board, board.area([0, 0, 1280, 414], [0, 84, 360, 372]));
    const [leader, ...followers] = members.map(
      (member, i): Rect =>
        board.put(memberBox(board, member, replication), board.area(...(CELLS[i] as [Cell, Cell]))),
    );
    if (leader === undefined) return;
    const hub = board.put(hubBox(API_HUB, font.title), board.area([485, 484, 310, 56], [0, 0, 360, 34]));
    board.put(
      after(1, TURNS, quorumBox(board, replication)),
      board.area([930, 428, 350, 112], [0, 464, 360, 84]),
    );
    const cargo = cargoBox(logs.colour);
    const [write, commit] = [wayBetween(hub, leader, 0, 0.42), wayBetween(leader, hub, 0, 0.58)];
    const y = board.pick(board.at(0, 450), board.at(0, 59)).y;
    board.trail('write', write, {
      evidence: arrows.write,
      cargo,
      number: 1,
      verb: t('map.write'),
      turn: [0, TURNS],
      side: 'left',
      at: point(write[0].x, y),
    });
    for (const [i, follower] of followers.entries())
      board.trail(`replicate ${i}`, wayBetween(leader, follower, 0, board.pick(0.62, 0.5)), {
        evidence: appends[members[i + 1]?.name ?? ''],
        labelEvidence: { kind: 'all', of: Object.values(appends) },
        cargo,
        number: 2,
        verb: t('architecture.replicate'),
        colour: STORAGE_COLOUR,
        turn: [1, TURNS],
        ...(board.isNarrow && i === 0 && { side: 'left' }),
      });
    board.trail('commit', commit, {
      evidence: arrows.commit,
      number: 3,
      verb: t('architecture.committed'),
      colour: TONES.good,
      turn: [2, TURNS],
      at: point(commit[0].x, y),
    });
  };
