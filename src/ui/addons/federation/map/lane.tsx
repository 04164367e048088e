/** The wire from Karmada to a member: its Work, what Karmada knows of the member, and the messages on their way. */
import { Scissors } from 'lucide-react';
import { useCallback, useRef } from 'react';
import { clusterOf } from '../../../../protocol/cluster-id.ts';
import { ramp } from '../../../diagram/easing.ts';
import { bottomOf, lerp, point, rectAround } from '../../../diagram/geometry.ts';
import { useText } from '../../../kit/i18n.ts';
import { subjectAttribute } from '../../../kit/subject.ts';
import { Box, Fade, Glyph, Icon, Label, Place } from '../../../scene/shapes/basics.tsx';
import { FAILED } from '../../../scene/shapes/block.tsx';
import { Trail } from '../../../scene/shapes/component.tsx';
import { Paper } from '../../../scene/shapes/record.tsx';
import { usePlayhead, useSession, useSessionState } from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { subjectWires } from '../../../widgets/subjects/subject-keys.ts';
import type { MemberProps } from './cluster-card.tsx';
import css from './federation.module.css';
import { CELL, TEXT_SIZE } from './layout.ts';
import { type InFlightMessage, messagesInFlight } from './messages.ts';
import { wireOf } from './motion.ts';
import type { Overview } from './overview.ts';
import { PhaseBadge, ReplicaCell } from './shapes.tsx';
import { useAllClusters } from './use-all-clusters.ts';

const READY = 'var(--st-ready)';

export function Lane(props: MemberProps) {
  const { frame, member, column } = props;
  const { now, layout, motion } = frame;
  const ends = [now.karmada.name, member.name];
  const keys = [ends, ...subjectWires(frame.subjects)]
    .filter((wire) => ends.every((name) => wire.some((end) => end === name || clusterOf(end) === name)))
    .map((wire) => wire.join('~'));
  const wire = wireOf(layout, column);
  const [colour, sent] = [motion.sent.get(member.name), frame.during('send')];
  const isProbed = motion.probed.includes(member.name);
  const isAdded = motion.tiles.some(({ piece, from }) => !from && piece.member === member.name);
  const badgeAt = (side: number) =>
    point(column.wireX - (layout.isNarrow ? 24 : 38) * side, column.box.y - 22);
  return (
    <>
      <g data-subject={subjectAttribute(...keys)} opacity={frame.opacity(...keys)}>
        <path
          d={`M${column.wireX} ${bottomOf(layout.karmada)}V${column.box.y}`}
          stroke={member.outage === null ? 'var(--t3)' : FAILED}
          strokeWidth={2}
          strokeDasharray={member.outage === null ? undefined : '1 6'}
        />
      </g>
      {isProbed && (
        <>
          <Trail
            route={wire}
            share={frame.during('probe')}
            colour={member.status?.isReady ? READY : FAILED}
          />
          <PhaseBadge frame={frame} phase="probe" at={badgeAt(colour ? 2 : 1)} />
        </>
      )}
      {colour !== undefined && (
        <>
          <Trail route={wire} share={sent} colour={colour} />
          <PhaseBadge frame={frame} phase="send" at={badgeAt(1)} />
        </>
      )}
      <Work {...props} />
      <MemberStatus {...props} />
      {member.outage !== null && <OutageMark {...props} />}
      {colour !== undefined && isAdded && sent > 0 && frame.during('run') === 0 && (
        <ReplicaCell box={rectAround(wire.at(sent), CELL.width, CELL.height)} colour={colour} />
      )}
    </>
  );
}

function Work({ frame, member, column }: MemberProps) {
  const t = useText();
  const worksIn = ({ placements }: Overview) =>
    placements.flatMap(({ shares }) => shares[member.name] ?? []).filter(({ work }) => work !== 'none');
  const [works, earlier] = [worksIn(frame.now), worksIn(frame.before)];
  const keys = works.flatMap(({ workKey }) => workKey ?? []);
  const isGoing = works.every(({ work }) => work === 'going');
  const shown = lerp(Math.sign(earlier.length), Math.sign(works.length), ramp(frame.during('send'), 0, 0.3));
  return (
    <Fade opacity={shown}>
      <Place at={point(column.wireX, bottomOf(frame.layout.karmada))}>
        <Box box={rectAround(point(0, 0), 84, 32)} radius={5} fill="var(--s1)" />
        <g data-subject={subjectAttribute(...keys)} opacity={frame.opacity(frame.now.karmada.name, ...keys)}>
          {isGoing && <title>{t('canvas.clusters.work.going')}</title>}
          <Paper width={84} height={32} fold={10} colour="var(--t2)" isCopy={isGoing} />
          <Label x={-2} y={0} size={TEXT_SIZE} anchor="middle">
            Work
          </Label>
        </g>
      </Place>
    </Fade>
  );
}

/** The readiness and the taint in Karmada's Cluster object. A healthy member has them only as a subject. */
function MemberStatus({ frame, member, column: { wireX } }: MemberProps) {
  const t = useText();
  const known = frame.during('probe') < 0.9 ? frame.before : frame.now;
  const status = known.members.find(({ name }) => name === member.name)?.status;
  if (!status) return null;
  const { key, isReady, taints } = status;
  if (isReady && taints.length === 0 && !frame.subjects.includes(key)) return null;
  const [x, y] = [wireX + (frame.layout.isNarrow ? 30 : 62), bottomOf(frame.layout.karmada) + 27];
  return (
    <g data-subject={key} opacity={frame.opacity(key)}>
      <Glyph status={isReady ? 'ready' : 'failed'} x={x + 6} y={y} size={20} />
      <Label x={x + 22} y={y} size={TEXT_SIZE} weight={600} fill={isReady ? READY : FAILED}>
        {isReady ? 'Ready' : t('canvas.clusters.notReady')}
      </Label>
      <Label x={x + 22} y={y + 24} size={TEXT_SIZE} weight={600} fill="var(--st-warning)">
        {taints.includes('NoExecute') ? 'NoExecute' : taints[0]}
      </Label>
    </g>
  );
}

function OutageMark({ frame, member: { outage, sinceUs }, column: { wireX, box } }: MemberProps) {
  const t = useText();
  const us = useSessionState((state) => state.playheadUs);
  const at = point(wireX, box.y - 24);
  return (
    <>
      <Box box={rectAround(at, 30, 30)} fill={FAILED} />
      <Icon icon={Scissors} {...at} size={18} colour="var(--pill-ink)" />
      {outage !== null && !frame.layout.isNarrow && (
        <Label x={wireX - 24} y={at.y} size={18} anchor="end" fill="var(--t2)">
          {t(`canvas.clusters.${outage}For`, { since: us - sinceUs })}
        </Label>
      )}
    </>
  );
}

/** What Karmada and kubectl ask of a member, and its responses. A lesson step shows only its own message. */
export function Messages({ frame: { now, step }, member: { name } }: Omit<MemberProps, 'column'>) {
  const above = now.karmada.name;
  const messages = useAllClusters(
    useCallback((trace: TraceWindow, us: number) => messagesInFlight(trace, us, name, above), [name, above]),
    'frames',
  );
  return messages
    .filter(({ hop, by }) => step === undefined || hop === step.event || by === 'kubectl')
    .map((message) => <Pill key={message.hop} message={message} />);
}

function Pill({ message }: { readonly message: InFlightMessage }) {
  const session = useSession();
  const isReduced = useSessionState((state) => state.reducedMotion);
  const isSelected = useSessionState((state) => state.selection?.id === String(message.hop));
  const box = useRef<HTMLButtonElement>(null);
  const { atUs, dueAtUs, isInward } = message;
  usePlayhead((us) => {
    const share = isReduced ? 0.5 : ramp(us, atUs, Math.max(atUs + 1, dueAtUs));
    box.current?.style.setProperty('--share', String(isInward ? share : 1 - share));
  });
  return (
    <button
      ref={box}
      type="button"
      className={css.pill}
      data-answer={message.isAnswer}
      aria-pressed={isSelected}
      onClick={() => session.select({ kind: 'hop', id: String(message.hop) })}
    >
      {message.by === 'kubectl' && 'kubectl: '}
      {message.verb} {message.what}
    </button>
  );
}
