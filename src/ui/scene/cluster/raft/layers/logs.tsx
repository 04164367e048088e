/** The members' logs on one index axis, the commit line, and entries on their way to the followers. */
import { ramp } from '../../../../diagram/easing.ts';
import { clamp, type Point, point, rect } from '../../../../diagram/geometry.ts';
import { routeThrough } from '../../../../diagram/route.ts';
import { textWidth } from '../../../../diagram/text-width.ts';
import { useText } from '../../../../kit/i18n.ts';
import { Box, Fade, Label } from '../../../shapes/basics.tsx';
import { ENTRY, PORT_X, rowsOf, SLOT, slotX, WIDTH, WIRE_LENGTH } from '../layout.ts';
import { leaderOf, type Member } from '../model/members.ts';
import { hasEntry, type Write } from '../model/messages.ts';
import { NEWEST_SLOT, type Pose, type Stop } from '../model/motion.ts';
import { Arrow, Entry, GOOD, nameOf, RAFT, StepNumber, Tally, useKeyColours, WELL } from './shapes.tsx';

const LEFT = slotX(-0.5) - 3;
const DOWN_OPACITY = 0.4;

const commitOf = ({ members }: Stop): number => Math.max(...members.map(({ committed }) => committed));

interface AxisProps {
  readonly pose: Pose;
  readonly xOf: (index: number) => number;
  readonly yOf: (row: number) => number;
  readonly rowOf: (member: string) => number;
  readonly indices: readonly number[];
  readonly object: string;
}

/** Entries and their indices fade out at both ends of the axis. */
const edgeOpacity = (x: number): number =>
  ramp(x, slotX(-0.5), slotX(0)) * ramp(x, slotX(SLOT.count - 0.5), slotX(SLOT.count - 1));

/** To a neighbour an entry goes straight, and otherwise around the rows in between. */
function appendPath({ yOf }: AxisProps, x: number, from: number, to: number, inset = 0): readonly Point[] {
  const direction = Math.sign(to - from);
  if (Math.abs(to - from) === 1)
    return [point(x, yOf(from) + inset * direction), point(x, yOf(to) - inset * direction)];
  const [start, end, lane] = [yOf(from) + (inset * direction) / 2, yOf(to), x + 62];
  return [point(x + inset * 1.25, start), point(lane, start), point(lane, end), point(x + inset * 1.4, end)];
}

function requestPath(
  { xOf, yOf, rowOf, pose }: AxisProps,
  { index, leader }: Write,
  inset = 0,
): readonly Point[] {
  const y = yOf(rowOf(leader)) - inset / 4;
  const bottom = rowsOf(pose.members.length).height + WIRE_LENGTH;
  return [point(PORT_X, bottom), point(PORT_X, y), point(xOf(index) + inset, y)];
}

/** What an entry writes, and whether it is a deposed leader's, which differs from the committed one at its index. */
function contentOf({ to, members, motion }: Pose, row: number, index: number) {
  const entryOf = (one?: Member) => one?.log.find((entry) => entry.index === index);
  const known = [to.members[row], ...motion.stops.flatMap((stop) => stop.members)].map(entryOf).find(Boolean);
  return {
    key: known?.about.replace(/^\w+ \/registry\//, '') ?? '',
    isStale: (entryOf(leaderOf(members)) ?? known)?.term !== known?.term,
  };
}

/** The message that brings an entry to a member, if the step shows it. */
function deliveryOf(axis: AxisProps, row: number, index: number) {
  const { pose, xOf, rowOf } = axis;
  const { write, rounds } = pose.motion;
  const append = rounds.flat().find(({ to, label }) => rowOf(to) === row && hasEntry(label, index));
  if (append)
    return { hop: append, path: appendPath(axis, xOf(index), rowOf(append.from), row), shrink: 0.42 };
  const isWritten = write?.index === index && rowOf(write.leader) === row;
  return isWritten ? { hop: write.request, path: requestPath(axis, write), shrink: 0 } : undefined;
}

function Cell({ row, index, ...axis }: AxisProps & { readonly row: number; readonly index: number }) {
  const t = useText();
  const colourOf = useKeyColours();
  const { pose, xOf, yOf, object } = axis;
  const { write } = pose.motion;
  const memberOf = ({ members }: Stop) => members[row] as Member;
  const delivery = deliveryOf(axis, row, index);
  const share = delivery
    ? pose.shareOf(delivery.hop)
    : clamp(pose.blend((stop) => memberOf(stop).lastIndex) - index + 1);
  if (share <= 0) return null;
  const { key, isStale } = contentOf(pose, row, index);
  const isNamed = write ? write.index === index : key !== '' && key === object;
  const light = pose.blend((stop) => (memberOf(stop).down ? DOWN_OPACITY : 1));
  return (
    <Fade opacity={edgeOpacity(xOf(index)) * light * ramp(share, 0, delivery ? 0.15 : 1)}>
      <g data-subject={isNamed ? object : undefined}>
        <Entry
          at={delivery ? routeThrough(delivery.path).at(share) : point(xOf(index), yOf(row))}
          colour={colourOf(isNamed ? object : key)}
          name={isNamed ? nameOf(object) : key === 'empty' ? t('raft.noOp') : ''}
          committed={isStale ? 0 : clamp(pose.blend(commitOf) - index + 1)}
          scale={1 - (delivery?.shrink ?? 0) * Math.sin(share * Math.PI)}
        />
      </g>
    </Fade>
  );
}

/** The committed entries that a member lacks. */
function Gap({ pose, xOf, yOf, row }: AxisProps & { readonly row: number }) {
  const t = useText();
  const [last, commit] = [pose.blend(({ members }) => members[row]?.lastIndex ?? 0), pose.blend(commitOf)];
  const left = Math.max(xOf(last + 1), slotX(0)) - ENTRY.width / 2;
  const box = rect(left, yOf(row) - ENTRY.height / 2, xOf(commit) + ENTRY.width / 2 - left, ENTRY.height);
  const text = t('raft.behind', { count: Math.round(commit - last) });
  return (
    <Fade opacity={ramp(commit - last, 0.5, 1)}>
      <Box box={box} radius={6} stroke="var(--st-warning)" strokeWidth={1.8} strokeDasharray="4 6" />
      {box.width > textWidth(text, 22) && (
        <Label
          x={left + box.width / 2}
          y={yOf(row)}
          size={22}
          weight={600}
          anchor="middle"
          fill="var(--st-warning)"
        >
          {text}
        </Label>
      )}
    </Fade>
  );
}

function AppendTrails(axis: AxisProps) {
  const { pose, xOf, rowOf, indices } = axis;
  return pose.motion.rounds.flat().flatMap((hop) => {
    const [from, to] = [rowOf(hop.from), rowOf(hop.to)];
    const carried = indices.filter((index) => hasEntry(hop.label, index) && edgeOpacity(xOf(index)) > 0.5);
    return carried
      .slice(Math.abs(to - from) === 1 ? 0 : -1)
      .map((index) => (
        <Arrow
          key={`${hop.id} ${index}`}
          points={appendPath(axis, xOf(index), from, to, ENTRY.height / 2 + 2)}
          share={pose.shareOf(hop)}
          colour={RAFT}
        />
      ));
  });
}

/** The four stages of the followed write, and how many disks have it. */
function WriteTrails({ write, ...axis }: AxisProps & { readonly write: Write }) {
  const t = useText();
  const { pose, xOf, yOf, rowOf, object } = axis;
  const colour = useKeyColours()(object);
  const all = pose.members.length;
  const { height } = rowsOf(all);
  const [asked, answered] = [pose.shareOf(write.request), pose.shareOf(write.response)];
  const [x, row] = [xOf(write.index), rowOf(write.leader)];
  const path = requestPath(axis, write, ENTRY.width / 2 + 10);
  const back = [
    point(PORT_X + 6, yOf(row) - 11),
    point(PORT_X + 36, yOf(row) - 11),
    point(PORT_X + 36, height + WIRE_LENGTH),
  ];
  const count = write.fsyncs.filter(({ toUs }) => toUs <= pose.us).length;
  return (
    <>
      <Arrow points={path} share={asked} colour={colour} />
      <Arrow points={back} share={answered} colour={GOOD} />
      <StepNumber
        x={PORT_X - 24}
        y={height + 19}
        number={1}
        share={asked}
        colour={colour}
        text={t('raft.write')}
        side="left"
      />
      <StepNumber
        x={x - 36}
        y={(yOf(row) + yOf(row === 0 ? 1 : row - 1)) / 2}
        number={2}
        share={pose.shareOf(write.appends[0])}
        colour={RAFT}
      />
      <StepNumber
        x={x + 60}
        y={28}
        number={3}
        share={pose.blend(commitOf) - write.index + 1}
        colour="var(--now)"
      />
      <StepNumber x={PORT_X + 60} y={height + 19} number={4} share={answered} colour={GOOD} text="OK" />
      <Fade opacity={ramp(asked, 0.8, 1)}>
        <Tally x={PORT_X} y={28} count={count} of={all} text={t('raft.onDisk', { count, all })} />
      </Fade>
    </>
  );
}

interface LogsProps extends Pick<AxisProps, 'pose' | 'object'> {
  /** Leaves room for the quorum. */
  readonly isShort: boolean;
}

export function Logs({ pose, object, isShort }: LogsProps) {
  const t = useText();
  const { members, motion } = pose;
  const { yOf } = rowsOf(members.length);
  const first = pose.blend(({ firstIndex }) => firstIndex);
  const xOf = (index: number) => slotX(index - first);
  const rowOf = (member: string) => members.findIndex(({ id }) => id === member);
  const indices = Array.from(
    { length: isShort ? NEWEST_SLOT + 1 : SLOT.count + 1 },
    (_, i) => Math.floor(first) + i,
  ).filter((i) => i > 0);
  const axis = { pose, xOf, yOf, rowOf, indices, object };
  const commit = pose.blend(commitOf);
  const lineX = clamp(xOf(commit + 0.5), LEFT, slotX(SLOT.count - 0.5));
  const tagWidth = textWidth(t('raft.committed'), 20) + 16;
  return (
    <g data-subject="raft:logs">
      {members.map(({ id }, row) => (
        <g key={id} data-subject={`raft:log:${id}`}>
          <Box box={rect(LEFT, yOf(row) - 35, WIDTH - 16 - LEFT, 70)} fill={WELL} />
          <Gap row={row} {...axis} />
        </g>
      ))}
      <Label x={LEFT - 6} y={62} size={20} anchor="end" fill="var(--t3)">
        {t('raft.index')}
      </Label>
      {indices.map((index) => (
        <Fade key={index} opacity={edgeOpacity(xOf(index))}>
          <Label
            x={xOf(index)}
            y={62}
            size={20}
            anchor="middle"
            fill={index < commit + 0.5 ? 'var(--t1)' : 'var(--t3)'}
            isMono
          >
            {index}
          </Label>
        </Fade>
      ))}
      <g data-subject="raft:commit">
        <path
          d={`M${LEFT} 79H${lineX}M${lineX} 30V${yOf(members.length - 1) + 40}`}
          stroke="var(--now)"
          strokeWidth={3.5}
        />
        <Box box={rect(lineX + 1.75 - tagWidth, 13, tagWidth, 30)} radius={5} fill="var(--now)" />
        <Label
          x={lineX + 1.75 - tagWidth / 2}
          y={28}
          size={20}
          weight={600}
          anchor="middle"
          fill="var(--nowink)"
        >
          {t('raft.committed')}
        </Label>
      </g>
      <AppendTrails {...axis} />
      {motion.write && <WriteTrails write={motion.write} {...axis} />}
      {members.flatMap(({ id }, row) =>
        indices.map((index) => <Cell key={`${id} ${index}`} {...axis} {...{ row, index }} />),
      )}
    </g>
  );
}
