/** Each member's role and election timer, and whether enough of them run. */
import { type Box, column, row, SPACER } from '../../../diagram/box.ts';
import { mix } from '../../../diagram/frame.ts';
import { point, rect } from '../../../diagram/geometry.ts';
import type { Translate } from '../../../kit/i18n.ts';
import {
  bold,
  centred,
  GROUND,
  icon,
  INK,
  LINE,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { ANCHORS } from '../../../shapes/sketch.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { citeMembers, connectedOf, type Member, quorumSizeOf, TIMEOUT_MAX_IN_US } from './members.ts';
import { isIsolated, NOW, RAFT, type Scene } from './pieces.ts';

const ROLES = {
  Leader: [NOW, 'leader'],
  Candidate: [RAFT, 'candidate'],
  PreCandidate: [RAFT, 'candidate'],
  Follower: ['var(--t2)', 'etcd'],
} as const;

/** A low canvas, such as a tablet's above the Evidence panel, has room only for the names. */
const AVATAR_MIN_IN_PX = 8;

const roleText = (t: Translate, { down, role, term }: Member): string =>
  down ? t(`canvas.fault.${down}`) : t(`raft.role.${role}`, { term });

function avatarBox(scene: Scene, index: number): Box {
  const { pose, layout, step, reading, sketch } = scene;
  const { id, down, role } = pose.members[index] as Member;
  const { size } = layout.avatar;
  const blend = (valueOf: (one: Member) => number | boolean) =>
    pose.blend(({ members }) => Number(valueOf(members[index] as Member)));
  const disc = { width: size * 0.8, height: size * 0.8 };
  const framed = (inner: Box) => centred({ width: size, height: size }, inner);
  if (down || (step.form === 'election' && role !== 'Leader' && isIsolated(scene, id))) {
    const paint = surface(tint(TONES.bad, 0.2), { radius: size, stroke: TONES.bad, isDashed: down !== null });
    return framed(centred({ ...disc, paint }, icon(down ? 'fault' : 'cut', size * 0.4, TONES.bad)));
  }
  const [colour, symbol] = ROLES[role];
  const paint = surface(
    mix(
      GROUND,
      NOW,
      blend((one) => one.role === 'Leader'),
    ),
    { radius: size },
  );
  if (role === 'Leader')
    return framed(centred({ ...disc, paint }, icon(symbol, size * 0.4, 'var(--nowink)')));
  // There, the timer is a bar.
  if (step.form === 'election')
    return framed(
      centred(
        { ...disc, paint: { ...paint, stroke: colour, strokeWidth: 2 } },
        icon(symbol, size * 0.4, colour),
      ),
    );
  const leftInUs = blend((one) => one.leftInUs);
  const share = leftInUs / TIMEOUT_MAX_IN_US;
  // A pre-candidate's timer starts again, which would hide that it expired first.
  const isTiming = step.form === 'logs' && step.parts.includes('timers') && role !== 'PreCandidate';
  const seconds = reading.t('raft.seconds', { seconds: (leftInUs / SECOND_IN_US).toFixed(1) });
  return centred(
    {
      width: size,
      height: size,
      paint: { kind: 'ring', start: share, share, colour: isTiming ? RAFT : 'var(--line3)' },
    },
    isTiming ? bold(seconds, sketch.scale.label) : icon(symbol, size * 0.4, colour),
  );
}

export function drawMembers(scene: Scene): void {
  const { sketch, layout, pose, step, reading } = scene;
  const { scale, isNarrow } = sketch;
  for (const [i, member] of pose.members.entries()) {
    const { id, down, role } = member;
    const text = roleText(reading.t, member);
    const label = reading.t('canvas.label.member', { name: id, word: text });
    const box = (isNarrow ? column : row)(
      {
        id: `member:${id}`,
        evidence: member.evidence,
        width: isNarrow ? 0 : layout.unit * 10,
        gap: isNarrow ? 0 : scale.gap,
        align: isNarrow ? 'start' : 'centre',
        target: { kind: 'part', id, label },
      },
      layout.avatar.size >= AVATAR_MIN_IN_PX && avatarBox(scene, i),
      column(
        {},
        bold(id, scale.subject, down ? QUIET : INK),
        word(isNarrow ? text.replace(/[,，].*/, '') : text, scale.label, down ? TONES.bad : ROLES[role][0]),
        step.form === 'election' &&
          isIsolated(scene, id) &&
          bold(reading.t('canvas.fault.isolate'), scale.label, TONES.bad),
      ),
    );
    sketch.fill(box, rect(layout.avatar.left, layout.yOf(i) - box.height / 2, 0, 0));
  }
  if (step.form === 'logs' && step.parts.includes('timers'))
    sketch.place(
      'timer',
      bold(reading.t('raft.timer'), scale.label, RAFT),
      point(layout.avatar.left + layout.avatar.size / 2, layout.body.y + 2),
      ANCHORS.bottom,
    );
}

/** The connected members are stacked against the line that a quorum must reach. */
export function drawQuorum({ sketch, layout: { gauge }, pose, reading: { t } }: Scene): void {
  if (gauge === undefined) return;
  const { scale, isNarrow } = sketch;
  const all = pose.members.length;
  const connected = connectedOf(pose.members, pose.motion.faults);
  const [count, quorum] = [connected.length, quorumSizeOf(all)];
  const isPartitioned = pose.members.filter(({ down }) => down === null).length > count;
  const colour = TONES[count >= quorum ? 'good' : 'bad'];
  const names = [...connected, ...pose.members.filter((one) => !connected.includes(one))];
  const slots = names.map(({ id }, i) => {
    const paint =
      i < count
        ? surface(tint(TONES.good, 0.35), { stroke: TONES.good, strokeWidth: 2 })
        : surface(GROUND, { stroke: 'var(--line3)', isDashed: true });
    return centred(
      { id: `quorum:${i}`, grow: 1, height: scale.subject * 1.2, paint },
      bold(id, scale.label, i < count ? INK : QUIET),
    );
  });
  const bar = row({ width: 3, height: 3, grow: isNarrow ? 0 : 1, paint: surface(NOW) });
  const name = bold(t('raft.quorum', { quorum }), scale.label, NOW);
  const stack = isNarrow
    ? row({ gap: 4, align: 'stretch' }, ...slots.toSpliced(quorum, 0, bar))
    : column({ gap: 4, grow: 1 }, ...slots.toSpliced(quorum, 0, row({ gap: 6 }, bar, name)));
  sketch.fill(
    column(
      {
        id: 'quorum',
        evidence: citeMembers(pose.members),
        gap: scale.gap,
        padding: scale.padding * 0.7,
        paint: surface(GROUND, { stroke: LINE, radius: 12 }),
      },
      row(
        {},
        bold(t(isPartitioned ? 'raft.connected' : 'raft.running', { count, all }), scale.subject),
        SPACER,
        isNarrow && name,
      ),
      stack,
      row(
        { gap: 4 },
        icon(count >= quorum ? 'check' : 'cross', scale.subject, colour),
        bold(t(count >= quorum ? 'raft.hasQuorum' : 'raft.noQuorum'), scale.subject, colour),
      ),
    ),
    gauge,
  );
}
