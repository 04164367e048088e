/** Each member's election timer, and the votes that a candidate has. */
import { type Box, row } from '../../../diagram/box.ts';
import { centreOf, point, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import { bold, centred, clipped, GROUND, surface, tint, TONES, word } from '../../../shapes/basics.ts';
import { ANCHORS } from '../../../shapes/sketch.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { statusBox } from '../../parts/marks.ts';
import { citeVotes, votersOf } from './margin.ts';
import { etcdDetailAt, type Member, quorumSizeOf, TIMEOUT_MAX_IN_US } from './members.ts';
import { isIsolated, NOW, RAFT, rowOf, type Scene, WELL } from './pieces.ts';

function drawTimer(scene: Scene, index: number, track: Rect): void {
  const {
    sketch,
    pose,
    reading: { t },
  } = scene;
  const { id, role, down, evidence } = pose.members[index] as Member;
  const { scale, isNarrow } = sketch;
  const write = (box: Box, offset = 0) =>
    sketch.place(
      `timer:${id}:text`,
      { ...box, evidence },
      point(track.x + 10 + offset, centreOf(track).y),
      ANCHORS.left,
    );
  sketch.paint(`timer:${id}`, WELL, track);
  if (down) return;
  if (role === 'Leader') return void write(word(t('raft.sendsHeartbeats'), scale.label, 'var(--t2)'));
  // Its timer starts again, which would hide that it has expired.
  if (role !== 'Follower')
    return void write(
      statusBox(
        { text: t('raft.timedOut'), tone: 'warning' },
        { ...scale, label: isNarrow ? scale.label : scale.subject },
      ),
    );
  const leftInUs = pose.blend(({ members }) => members[index]?.leftInUs ?? 0);
  const width = Math.max(2, (track.width * leftInUs) / TIMEOUT_MAX_IN_US);
  const colour = isIsolated(scene, id) ? TONES.bad : RAFT;
  sketch.paint(`timer:${id}:left`, surface(tint(colour, 0.3), { stroke: colour, radius: 9 }), {
    ...track,
    width,
  });
  const left = bold(t('raft.left', { seconds: (leftInUs / SECOND_IN_US).toFixed(1) }), scale.subject);
  write(left, left.width + 16 > width && width + left.width + 10 < track.width ? width : 0);
}

/** One cell for each vote that a quorum needs. */
function votesBox(scene: Scene, member: Member, cell: Rect): Box | undefined {
  const {
    sketch: { scale },
    pose,
  } = scene;
  const [voters, quorum] = [votersOf(scene, member), quorumSizeOf(pose.members.length)];
  const colour = voters.length >= quorum ? TONES.good : NOW;
  const cells = Array.from({ length: quorum }, (_, i) => {
    const paint = voters[i] ? surface(colour) : surface(GROUND, { stroke: 'var(--line3)', isDashed: true });
    return centred(
      { grow: 1, height: cell.height, paint },
      voters[i] !== undefined && bold(voters[i], scale.label, GROUND),
    );
  });
  return voters.length > 0
    ? row({ id: `votes:${member.id}`, evidence: citeVotes(scene, member), gap: 4 }, ...cells)
    : undefined;
}

/** An isolated member's links stay cut, so it can neither vote nor keep a quorum. */
function drawIsolation(scene: Scene, { id, role }: Member, cell: Rect): void {
  const {
    sketch,
    layout,
    pose,
    reading: { trace, t },
  } = scene;
  const y = layout.yOf(rowOf(scene, id));
  for (const [i, other] of pose.members.entries())
    if (other.id !== id)
      sketch.wire(`cut:${id}:${i}`, layout.marginPath(y, layout.yOf(i), 0.9), {
        colour: TONES.bad,
        width: 3,
        isDotted: true,
      });
  if (sketch.isNarrow || role === 'Leader' || role === 'Candidate' || scene.reading.has('hide:quorum'))
    return;
  const hasLed = trace
    .faultsAt(pose.us)
    .some(({ sinceUs }) => etcdDetailAt(trace, id, sinceUs - 1)?.role === 'Leader');
  const text = clipped(
    t(hasLed ? 'raft.steppedDown' : 'raft.cannotVote'),
    sketch.scale.label,
    cell.width,
    TONES.bad,
    true,
  );
  sketch.fill(
    centred({ id: `alone:${id}`, paint: surface(tint(TONES.bad, 0.14), { radius: 9 }) }, text),
    cell,
  );
}

export function drawElection(scene: Scene): void {
  const {
    sketch,
    layout: { body, unit, rowHeight, yOf },
    pose,
    reading: { t },
  } = scene;
  const { scale, isNarrow } = sketch;
  const height = Math.min(unit * 2.2, rowHeight * (isNarrow ? 0.4 : 0.62));
  const width = isNarrow ? body.width : body.width * 0.55;
  const votesX = isNarrow ? body.x : body.x + width + unit;
  sketch.place('timers', bold(t('raft.timer'), scale.label, RAFT), point(body.x, body.y), [0, 1]);
  const needed = t('raft.votesNeeded', {
    count: scene.reading.has('hide:quorum') ? '?' : quorumSizeOf(pose.members.length) - 1,
  });
  if (!isNarrow) sketch.place('votes', bold(needed, scale.label), point(votesX, body.y), [0, 1]);
  for (const [i, member] of pose.members.entries()) {
    const top = yOf(i) - (isNarrow ? height + 2 : height / 2);
    drawTimer(scene, i, rect(body.x, top, width, height));
    const cell = rect(votesX, isNarrow ? top + height + 4 : top, rightOf(body) - votesX, height);
    const votes = votesBox(scene, member, cell);
    if (votes) sketch.fill(votes, cell);
    else if (!isNarrow) sketch.paint(`ballots:${member.id}`, WELL, cell);
    if (isIsolated(scene, member.id)) drawIsolation(scene, member, cell);
  }
}
