/** A sequence diagram of one Raft entry: the appends, each member's fsync, the acknowledgements and the commit. */
import { type CSSProperties, useId } from 'react';
import { observed } from '../../../../protocol/evidence.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { formatDuration } from '../../../kit/template.ts';
import { usePartNames } from '../../../session/use-part-names.ts';
import { useOpenEvidence } from '../panel-context.ts';
import { useIsTight } from '../use-is-tight.ts';
import { isInMajority, type MemberWrite, type Replication } from './replication.ts';
import { widthInEm } from './text-width.ts';
import css from './time.module.css';
import { useMembersInPicture } from './use-members-in-picture.ts';

/** In em. */
const TOP = 2.9;
const BOTTOM = 3;
const HALF_BAR = 0.8;
const TRACK = { tight: 22, wide: 27.5 } as const;
const MONO_LETTER = 0.6;

const percent = (share: number): string => `${(100 * share).toFixed(2)}%`;

/** The leader is in the middle, so that no arrow crosses a lane of a cluster of three. The fastest follower is on top. */
function lanesOf({ members, leader }: Replication): readonly MemberWrite[] {
  const followers = members
    .filter(({ member }) => member !== leader)
    .sort((a, b) => (a.knownAtUs ?? Number.MAX_VALUE) - (b.knownAtUs ?? Number.MAX_VALUE));
  const own = members.filter(({ member }) => member === leader);
  return followers.toSpliced(Math.floor(followers.length / 2), 0, ...own);
}

function conclusionOf(replication: Replication, nameOf: (part: string) => string, t: Translate): string {
  const { index, leader, members, quorum, committedAtUs } = replication;
  const late = members.filter((one) => !isInMajority(one, replication)).map(({ member }) => nameOf(member));
  const params = {
    index,
    quorum,
    n: members.length - late.length,
    of: members.length,
    late: late.join(', '),
  };
  if (committedAtUs === undefined) return t('evidence.raft.noMajority', params);
  if (members.length === 1) return t('evidence.raft.alone', params);
  if (members.some((one) => one.member === leader && !isInMajority(one, replication)))
    return t('evidence.raft.followers', params);
  return t(late.length === 0 ? 'evidence.raft.all' : 'evidence.raft.majority', params);
}

interface Scale {
  /** The share of the track at which an instant is. */
  readonly x: (us: number) => number;
  readonly trackInEm: number;
}

interface LaneProps extends Scale {
  readonly lane: MemberWrite;
  readonly replication: Replication;
  readonly y: number;
  /** Where the names of its messages go, if it is next to the leader. */
  readonly labelY: number | undefined;
}

/** Why a member's fsync began late. */
function BusyBar({ lane: { append, fsync, busyWith }, y, x, trackInEm }: LaneProps) {
  const t = useText();
  if (busyWith === undefined || append === undefined || fsync === undefined) return null;
  const arrived = x(append.dueAtUs);
  const share = x(fsync.atUs) - arrived;
  const texts = (['busy', 'busy.short', 'busy.shortest'] as const).map((key) =>
    t(`evidence.raft.${key}`, { index: busyWith }),
  );
  return (
    <span
      className={css.busy}
      style={{ top: `${y}em`, left: percent(arrived), width: percent(share) }}
      title={texts[0]}
    >
      {texts.find((text) => share * trackInEm > widthInEm(text))}
    </span>
  );
}

function MessageNames({ lane: { append, ack }, labelY, x, trackInEm }: LaneProps) {
  const open = useOpenEvidence();
  if (labelY === undefined || append === undefined) return null;
  const name = (hop: HopEvent, place: CSSProperties) => (
    <button
      type="button"
      className={css.message}
      style={{ top: `${labelY}em`, ...place }}
      onClick={() => open(observed(hop))}
    >
      {hop.verb}
    </button>
  );
  const arrived = x(append.dueAtUs);
  // Without room before its arrow, the acknowledgement's name follows it.
  const placeOf = ({ atUs, dueAtUs }: HopEvent): CSSProperties =>
    (x(atUs) - arrived) * trackInEm > 'MsgAppMsgAppResp'.length * MONO_LETTER + 1
      ? { right: `calc(${percent(1 - x(atUs))} + 0.2em)` }
      : { left: `min(max(${percent(x(dueAtUs))} + 0.6em, ${percent(arrived)} + 4.8em), 100% - 6em)` };
  return (
    <>
      {name(append, { left: `calc(${percent(arrived)} + 0.4em)` })}
      {ack && name(ack, placeOf(ack))}
    </>
  );
}

function Lane(props: LaneProps) {
  const t = useText();
  const open = useOpenEvidence();
  const { lane, replication, y, x, trackInEm } = props;
  const { fsync } = lane;
  if (fsync?.untilUs === undefined)
    return (
      <span className={css.aside} style={{ top: `${y - 0.8}em`, right: 0 }}>
        {t('evidence.raft.missing')}
      </span>
    );
  const from = x(fsync.atUs);
  const to = x(fsync.untilUs);
  const full = `fsync ${formatDuration(fsync.untilUs - fsync.atUs)}`;
  return (
    <>
      <button
        type="button"
        className={css.fsync}
        style={{ top: `${y}em`, left: percent(from), width: percent(to - from) }}
        data-late={!isInMajority(lane, replication)}
        aria-label={`${lane.member}: ${full}`}
        title={full}
        onClick={() => open(observed(fsync))}
      >
        {[full, 'fsync'].find((text) => (to - from) * trackInEm > widthInEm(text) + 0.2)}
      </button>
      <BusyBar {...props} />
      <MessageNames {...props} />
    </>
  );
}

interface RaftDiagramProps {
  readonly replication: Replication;
  /** The commit's time counts from here. */
  readonly originUs: number;
}

export function RaftDiagram({ replication, originUs }: RaftDiagramProps) {
  const t = useText();
  const { nameOf } = usePartNames();
  const head = useId();
  useMembersInPicture(replication);
  const trackInEm = TRACK[useIsTight() ? 'tight' : 'wide'];
  const { leader, startUs, committedAtUs, index } = replication;
  const lanes = lanesOf(replication);
  const gap = lanes.length > 3 ? 3.6 : 4.9;
  const middle = lanes.findIndex(({ member }) => member === leader);
  const yOf = (lane: number) => TOP + lane * gap;
  const endUs = Math.max(...lanes.map(({ fsync, ack }) => ack?.dueAtUs ?? fsync?.untilUs ?? startUs));
  const x = (us: number) => 0.02 + (0.95 * (us - startUs)) / Math.max(1, endUs - startUs);
  const arrow = (fromUs: number, fromY: number, toUs: number, toY: number) => (
    <line
      x1={percent(x(fromUs))}
      y1={`${fromY}em`}
      x2={percent(x(toUs))}
      y2={`${toY}em`}
      className={css.arrow}
      markerEnd={`url(#${head})`}
    />
  );
  // An arrow ends at the leader's bar while that lasts, and then near its line.
  const gapAt = (us: number) => (us < (lanes[middle]?.fsync?.untilUs ?? 0) ? HALF_BAR : 0.45);
  const commit = committedAtUs === undefined ? undefined : x(committedAtUs);
  return (
    <figure className={css.raft} aria-label={t('evidence.raft', { index })}>
      <div className={css.lanes} style={{ height: `${yOf(lanes.length - 1) + BOTTOM}em` }}>
        <svg aria-hidden>
          <marker
            id={head}
            viewBox="0 0 10 10"
            refX={8}
            refY={5}
            markerWidth={4.5}
            markerHeight={4.5}
            orient="auto"
          >
            <path d="M0 0L10 5L0 10z" fill="var(--w-raft)" />
          </marker>
          {lanes.map(({ member, append, ack }, i) => {
            const towards = Math.sign(middle - i);
            const edge = yOf(i) + towards * HALF_BAR;
            return (
              <g key={member}>
                <line x1="0" x2="100%" y1={`${yOf(i)}em`} y2={`${yOf(i)}em`} stroke="var(--line2)" />
                {append && arrow(append.atUs, yOf(middle) - towards * HALF_BAR, append.dueAtUs, edge)}
                {ack && arrow(ack.atUs, edge, ack.dueAtUs, yOf(middle) - towards * gapAt(ack.dueAtUs))}
              </g>
            );
          })}
          {commit !== undefined && (
            <line
              x1={percent(commit)}
              x2={percent(commit)}
              y1="1.5em"
              y2={`${yOf(middle)}em`}
              className={css.commitLine}
            />
          )}
        </svg>
        {lanes.map((lane, i) => (
          <div key={lane.member}>
            <span className={css.member} style={{ top: `${yOf(i)}em` }}>
              <b>{nameOf(lane.member)}</b>
              {i === middle && <small>{t('evidence.raft.leader')}</small>}
            </span>
            <Lane
              {...{ lane, replication, x, trackInEm }}
              y={yOf(i)}
              labelY={Math.abs(i - middle) === 1 ? (yOf(i) + yOf(middle)) / 2 : undefined}
            />
          </div>
        ))}
        {commit !== undefined && (
          <>
            <i className={css.commitDot} style={{ left: percent(commit), top: `${yOf(middle)}em` }} />
            <b className={css.commit} style={{ left: percent(commit), translate: percent(-commit) }}>
              {t('evidence.raft.committed', { at: (committedAtUs ?? 0) - originUs })}
            </b>
          </>
        )}
        <div className={css.scale} style={{ left: percent(x(startUs)), right: percent(1 - x(endUs)) }}>
          <span>{formatDuration(startUs - originUs)}</span>
          <span>{t(originUs === startUs ? 'evidence.raft.scale.own' : 'evidence.raft.scale')}</span>
          <span>{formatDuration(endUs - originUs)}</span>
        </div>
      </div>
      <figcaption>{conclusionOf(replication, nameOf, t)}</figcaption>
    </figure>
  );
}
