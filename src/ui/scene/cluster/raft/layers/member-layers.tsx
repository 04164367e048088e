/** One write inside the members: through the gRPC server, Raft and the WAL into the store. */
import { Check } from 'lucide-react';
import { ramp } from '../../../../diagram/easing.ts';
import { clamp, lerp, point, rect } from '../../../../diagram/geometry.ts';
import { useText } from '../../../../kit/i18n.ts';
import { Box, Fade, Icon, Label, mix } from '../../../shapes/basics.tsx';
import { PORT_X, rowsOf, WIRE_LENGTH } from '../layout.ts';
import { quorumSizeOf } from '../model/members.ts';
import type { Write } from '../model/messages.ts';
import type { Pose } from '../model/motion.ts';
import { Arrow, Entry, GOOD, nameOf, RAFT, StepNumber, useKeyColours, WELL } from './shapes.tsx';

const COLUMNS = {
  server: { x: 404, width: 112 },
  raft: { x: 530, width: 112 },
  wal: { x: 656, width: 354 },
  store: { x: 1024, width: 112 },
} as const;
type Layer = keyof typeof COLUMNS;
const LAYERS = Object.keys(COLUMNS) as readonly Layer[];
const middleOf = (layer: Layer): number => COLUMNS[layer].x + COLUMNS[layer].width / 2;

interface WriteProps {
  readonly pose: Pose;
  readonly write: Write;
  readonly colour: string;
}

const yOfMember = ({ members }: Pose, member: string): number =>
  rowsOf(members.length).yOf(members.findIndex(({ id }) => id === member));

/** The WAL column is a time axis. A follower acknowledges the entry when its bar ends. */
function Fsyncs({ pose, write: { fsyncs, acks, leader }, colour }: WriteProps) {
  const t = useText();
  const endsUs = fsyncs.map(({ toUs }) => toUs).toSorted((a, b) => a - b);
  const startUs = Math.min(...fsyncs.map(({ fromUs }) => fromUs));
  const { x, width } = COLUMNS.wal;
  const xOf = (us: number) => lerp(x + 10, x + width - 44, ramp(us, startUs, endsUs.at(-1) ?? 0));
  const majorityUs = endsUs[quorumSizeOf(pose.members.length) - 1] ?? Infinity;
  const { height } = rowsOf(pose.members.length);
  return (
    <>
      {fsyncs.map(({ member, fromUs, toUs }) => {
        const [y, isDone] = [yOfMember(pose, member), toUs <= pose.us];
        const box = rect(xOf(fromUs), y - 21, xOf(clamp(pose.us, fromUs, toUs)) - xOf(fromUs), 42);
        const ms = (clamp(pose.us - fromUs, 0, toUs - fromUs) / 1000).toFixed(1);
        return (
          <g key={member}>
            <Box
              box={box}
              radius={6}
              fill={mix(WELL, colour, isDone ? 0.45 : 0.14)}
              stroke={colour}
              strokeWidth={2}
            />
            <Fade opacity={ramp(box.width, 128, 140)}>
              <Label x={box.x + 10} y={y} size={20} weight={600}>
                {t('raft.fsync', { ms })}
              </Label>
            </Fade>
            {isDone && <Icon icon={Check} x={xOf(toUs) + 22} y={y} size={26} colour={GOOD} />}
          </g>
        );
      })}
      {acks.slice(0, quorumSizeOf(pose.members.length) - 1).map((hop) => {
        const [from, to] = [yOfMember(pose, hop.from), yOfMember(pose, leader)];
        const [direction, endX, raftX] = [Math.sign(to - from), xOf(hop.atUs) - 14, middleOf('raft') + 44];
        const laneY = from + 47 * direction;
        const points = [
          point(endX, from + 23 * direction),
          point(endX, laneY),
          point(raftX, laneY),
          point(raftX, to - 14 * direction),
        ];
        return (
          <g key={hop.id}>
            <Arrow points={points} share={pose.shareOf(hop)} colour={GOOD} />
            <Fade opacity={ramp(pose.shareOf(hop), 0.2, 0.5)}>
              <Box box={rect(x + 24, laneY - 11, 60, 22)} fill="var(--s2)" />
              <Label x={x + 54} y={laneY - 1} size={20} weight={600} anchor="middle" fill={GOOD}>
                {t('raft.ack')}
              </Label>
            </Fade>
          </g>
        );
      })}
      {majorityUs <= pose.us && (
        <g data-subject="raft:majority">
          <path d={`M${xOf(majorityUs)} 84V${height - 18}`} stroke="var(--now)" strokeWidth={3.5} />
          <Box box={rect(xOf(majorityUs) - 196, 52, 198, 30)} radius={5} fill="var(--now)" />
          <Label x={xOf(majorityUs) - 97} y={67} size={20} weight={600} anchor="middle" fill="var(--nowink)">
            {t('raft.majority')}
          </Label>
        </g>
      )}
    </>
  );
}

function WritePath({ object, ...props }: WriteProps & { readonly object: string }) {
  const t = useText();
  const { pose, write, colour } = props;
  const { height } = rowsOf(pose.members.length);
  const [askedY, leaderY] = [yOfMember(pose, write.request.to), yOfMember(pose, write.leader)];
  const [asked, answered] = [pose.shareOf(write.request), pose.shareOf(write.response)];
  const [laneY, bottom, raftX] = [height - 11, height + WIRE_LENGTH, middleOf('raft')];
  const toServer = [
    point(PORT_X, bottom),
    point(PORT_X, laneY),
    point(388, laneY),
    point(388, askedY),
    point(424, askedY),
  ];
  const toRaft = [
    point(492, askedY),
    ...(askedY === leaderY ? [] : [point(523, askedY), point(523, leaderY)]),
    point(raftX - 37, leaderY),
  ];
  const name = nameOf(object);
  return (
    <>
      <Fade opacity={1 - ramp(answered, 0, 0.2)}>
        <Arrow points={toServer} share={asked} colour={colour} />
      </Fade>
      <Arrow points={toServer.toReversed()} share={answered} colour={GOOD} />
      <Fade opacity={ramp(asked, 0.7, 1)}>
        <Label x={middleOf('server')} y={askedY} size={22} weight={700} anchor="middle" isMono>
          {write.request.verb}
        </Label>
        <Arrow points={toRaft} share={1} colour={colour} />
      </Fade>
      <Label x={PORT_X + 16} y={height + 19} size={20} weight={600} fill={answered > 0.5 ? GOOD : colour}>
        {answered > 0.5 ? 'OK' : t('raft.write')}
      </Label>
      {write.appends.map((hop) => {
        const y = yOfMember(pose, hop.to);
        const direction = Math.sign(y - leaderY);
        const startY = leaderY + 16 * direction;
        const points =
          Math.abs(y - leaderY) < 100
            ? [point(raftX, leaderY), point(raftX, y - 31 * direction)]
            : [point(raftX, startY), point(raftX - 72, startY), point(raftX - 72, y), point(raftX - 37, y)];
        return <Arrow key={hop.id} points={points} share={pose.shareOf(hop)} colour={RAFT} />;
      })}
      <Fsyncs {...props} />
      {pose.members.map(({ id }, row) => {
        const y = yOfMember(pose, id);
        const share =
          id === write.leader ? ramp(asked, 0.7, 1) : pose.shareOf(write.appends.find(({ to }) => to === id));
        const reached = (field: 'committed' | 'applied') =>
          pose.blend(({ members }) => Number((members[row]?.[field] ?? 0) >= write.index));
        const applied = reached('applied');
        return (
          <g key={id} data-subject={object}>
            <Fade opacity={ramp(share, 0, 0.15)}>
              <Entry
                at={point(raftX, lerp(leaderY, y, share))}
                {...{ colour, name }}
                committed={reached('committed')}
              />
            </Fade>
            <Fade opacity={applied}>
              <Entry
                at={point(middleOf('store') - 60 * (1 - applied), y)}
                {...{ colour, name }}
                committed={1}
              />
            </Fade>
          </g>
        );
      })}
    </>
  );
}

export function MemberLayers({ pose, object }: { readonly pose: Pose; readonly object: string }) {
  const t = useText();
  const colour = useKeyColours()(object);
  const { write } = pose.motion;
  const { yOf } = rowsOf(pose.members.length);
  const reached = (field: 'lastIndex' | 'applied') =>
    pose.blend(({ members }) => Number(members.some((one) => one[field] >= (write?.index ?? Infinity))));
  const shares = {
    server: pose.shareOf(write?.request),
    raft: reached('lastIndex'),
    wal: reached('lastIndex'),
    store: reached('applied'),
  };
  return (
    <g data-subject="raft:layers">
      {LAYERS.map((layer, i) => {
        const { x, width } = COLUMNS[layer];
        return (
          <g key={layer} data-subject={`raft:${layer}`}>
            <circle cx={x + 16} cy={30} r={13} stroke="var(--line3)" strokeWidth={1.5} />
            <StepNumber x={x + 16} y={30} number={i + 1} share={shares[layer]} colour="var(--now)" />
            <Label x={x + 38} y={30} size={22} weight={600}>
              {t(`raft.layer.${layer}`)}
            </Label>
            {pose.members.map(({ id, down }, row) => (
              <Box key={id} box={rect(x, yOf(row) - 35, width, 70)} fill={WELL} opacity={down ? 0.4 : 1} />
            ))}
          </g>
        );
      })}
      {write && <WritePath {...{ pose, write, colour, object }} />}
    </g>
  );
}
