/** What passes between the members, in the left margin: heartbeats, faults on their links, and votes. */
import { lastHop } from '../../../trace/hop-search.ts';
import { allOf, type Evidence, observed, observedAll } from '../../../../protocol/evidence.ts';
import { isOnLink } from '../../../../protocol/fault.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { row } from '../../../diagram/box.ts';
import { ramp } from '../../../diagram/easing.ts';
import { bottomOf, lerp, lerpPoint, type Point, point } from '../../../diagram/geometry.ts';
import { routeThrough } from '../../../diagram/route.ts';
import { linkFaultWordOf } from '../../../cluster-model/components/link-fault.ts';
import { isSevered } from '../../../cluster-model/components/severed.ts';
import { centred, GROUND, icon, surface, TONES, word } from '../../../shapes/basics.ts';
import { ANCHORS } from '../../../shapes/sketch.ts';
import { envelope } from '../../parts/marks.ts';
import { leaderOf, type Member } from './members.ts';
import { isGranted, isVote } from './messages.ts';
import { drawArrow, drawVerb, pillBox, RAFT, rowOf, type Scene } from './pieces.ts';

const isResponse = ({ verb }: HopEvent): boolean => verb.endsWith('Resp');
const middleOf = (points: readonly Point[]): Point => lerpPoint(points[1] as Point, points[2] as Point, 0.5);

/** Where the margin's caption is. */
const footOf = ({ layout: { panel, body, unit, gauge }, sketch }: Scene): Point =>
  point(
    panel.x + unit * 0.4,
    sketch.isNarrow && gauge ? bottomOf(body) + unit * 0.7 : bottomOf(panel) - unit * 0.9,
  );

/** As `aside` goes from 0 to 1, a link moves out around the votes. */
function courseOf(scene: Scene, [a, b]: readonly [Member, Member], aside: number) {
  const { layout } = scene;
  const skipped = rowOf(scene, b.id) - rowOf(scene, a.id) - 1;
  const inset = layout.unit * lerp(skipped === 0 ? 0.5 : -0.3, -1.1, aside);
  const [top, bottom] = [layout.yOf(rowOf(scene, a.id)) + inset, layout.yOf(rowOf(scene, b.id)) - inset];
  const lane = Math.max(0, 0.62 - 0.22 * skipped - (skipped > 0 ? 0.24 : 0));
  const path = layout.marginPath(top, bottom, lane * (1 - aside));
  return { path, corner: layout.marginPath(top, bottom, 0.5)[a.down ? 1 : 2] as Point };
}

const HEARTBEAT_SPAN_IN_SECONDS = 2;

/** Entries count as heartbeats too. */
function heartbeatOf({ reading, pose }: Scene, ends: readonly Member[]): Evidence | undefined {
  const leader = leaderOf(pose.members);
  const follower = ends.find((one) => one !== leader);
  const isHeartbeat = ({ verb, from, to }: HopEvent) =>
    from === leader?.id && to === follower?.id && (verb === 'MsgHeartbeat' || verb === 'MsgApp');
  return observedAll([
    lastHop(reading.trace, Math.max(pose.us, pose.to.us), HEARTBEAT_SPAN_IN_SECONDS, isHeartbeat),
  ]);
}

function drawLink(scene: Scene, [a, b]: readonly [Member, Member], voting: number): void {
  const { sketch, layout, pose, step, reading } = scene;
  const [leader, ends, { faults }] = [leaderOf(pose.members), [a.id, b.id] as const, pose.motion];
  const [isCut, areUp] = [isSevered([ends], faults), !a.down && !b.down];
  // A member that is down has no votes in its margin, so its cut link only moves aside.
  const [aside, opacity] = isCut && !areUp ? [voting, 1] : [0, 1 - voting];
  if (opacity === 0) return;
  const { path, corner } = courseOf(scene, [a, b], aside);
  const [points, id] = [b === leader ? path.toReversed() : path, `link:${ends.join('~')}`];
  if (isCut) {
    const size = layout.unit * 1.6;
    const paint = surface(GROUND, { stroke: TONES.bad, strokeWidth: 2, radius: size });
    sketch.wire(id, points, { colour: TONES.bad, width: 3, isDotted: true, opacity });
    return sketch.label(
      id,
      centred({ width: size, height: size, paint, opacity }, icon('cut', layout.unit, TONES.bad)),
      lerpPoint(middleOf(points), corner, aside),
    );
  }
  const fault = faults.find((one) => isOnLink(one, ...ends));
  const isNamed = step.links.some((link) => link.split('~').toSorted().join() === ends.toSorted().join());
  const isLed = [a, b].some((one) => one === leader) && areUp;
  const evidence = isLed ? heartbeatOf(scene, [a, b]) : undefined;
  const colour = fault ? TONES.warning : isNamed ? RAFT : 'var(--line3)';
  if (fault || isNamed || isLed) sketch.wire(id, points, { colour, width: 3, evidence, opacity });
  if (fault)
    sketch.label(
      id,
      { ...pillBox(linkFaultWordOf(reading.t, fault), colour, sketch.scale.label), opacity },
      // A phone's margin is too narrow for it beside the other links.
      point(layout.panel.x + 4, sketch.isNarrow ? layout.body.y : middleOf(points).y),
      ANCHORS.left,
    );
}

export function drawLinks(scene: Scene): void {
  const { pose, sketch, reading } = scene;
  const { members, motion } = pose;
  // Votes travel in the same margin.
  const opacity = 1 - ramp(pose.shareOf(motion.rounds.flat().find(isVote)), 0, 0.2);
  for (const [i, a] of members.entries())
    for (const b of members.slice(i + 1)) drawLink(scene, [a, b], 1 - opacity);
  const leader = leaderOf(members);
  if (opacity > 0 && leader && members.some((one) => one !== leader && !one.down))
    sketch.place(
      'heartbeats',
      row(
        { gap: 6, opacity },
        row({ width: sketch.scale.subject, height: 3, paint: surface('var(--line3)') }),
        word(reading.t('raft.heartbeats'), sketch.scale.label, 'var(--t2)'),
      ),
      footOf(scene),
      ANCHORS.left,
    );
}

const faultOn = ({ pose }: Scene, { from, to }: HopEvent) =>
  pose.motion.faults.find((one) => isOnLink(one, from, to));

/** What a round of requests asks, above its arrows, and the fault that holds it up. */
function drawQuestion(scene: Scene, id: string, round: readonly HopEvent[], share: number): void {
  const {
    sketch,
    layout,
    reading: { t },
  } = scene;
  const { scale, isNarrow } = sketch;
  const top = Math.min(...round.flatMap(({ from, to }) => [rowOf(scene, from), rowOf(scene, to)]));
  const fault = round.map((hop) => faultOn(scene, hop)).find(Boolean);
  const box = row(
    { gap: 4 },
    pillBox(t(round[0]?.verb === 'MsgPreVote' ? 'raft.asksPreVote' : 'raft.asksVote'), RAFT, scale.label),
    fault && scene.step.form === 'election' && pillBox(linkFaultWordOf(t, fault), TONES.warning, scale.label),
  );
  const reach = round.some(({ to }) => rowOf(scene, to) === top) ? 1.6 : 0.8;
  const at = isNarrow
    ? footOf(scene)
    : point(layout.marginPath(0, 0, 0.06)[1]?.x ?? 0, layout.yOf(top) - layout.unit * reach);
  drawVerb(sketch, id, box, { at, share, evidence: observedAll(round), anchor: ANCHORS.left });
}

function drawVote(scene: Scene, hop: HopEvent, round: readonly HopEvent[], opacity: number): void {
  const { sketch, layout, pose, reading } = scene;
  const { unit, marginPath, rowHeight } = layout;
  const [from, to] = [layout.yOf(rowOf(scene, hop.from)), layout.yOf(rowOf(scene, hop.to))];
  const [id, share, direction] = [`vote:${hop.id}:`, pose.shareOf(hop), Math.sign(to - from)];
  const evidence = observed(hop);
  // Messages that cross keep to their own sides.
  const side = round.some((other) => other.from === hop.to) ? direction : 0;
  if (!isResponse(hop)) {
    const reach = unit * (0.6 + 0.25 * side) * direction;
    const points = marginPath(from - (side === 0 ? 0 : reach), to + reach, 0.12 - 0.06 * side);
    const colour = faultOn(scene, hop) ? TONES.warning : RAFT;

    drawArrow(sketch, id, points, { share, evidence, opacity, colour });
    if (share % 1 > 0) {
      sketch.wire(`${id}ahead`, points, { colour, opacity, isDotted: true });
      sketch.label(id, envelope(`${id}ballot`, RAFT, unit * 0.8), routeThrough(points, 12).at(share));
    }
    return;
  }
  const colour = TONES[isGranted(hop) ? 'good' : 'bad'];
  const inset = unit * (side === 0 ? 0.65 : 0.4 - 0.2 * side) * direction;
  const points = marginPath(from + (side === 0 ? inset / 2 : inset), to - inset, 0.64 - 0.06 * side);
  const y =
    Math.abs(to - from) > rowHeight + 1
      ? from + rowHeight * 0.55 * direction
      : (from + to) / 2 - unit * 0.62 * side;
  drawArrow(sketch, id, points, { share, evidence, opacity, colour });
  const answer = reading.t(isGranted(hop) ? 'raft.yes' : 'raft.no');
  const isNamed = hop.verb.includes('Pre') && scene.step.form === 'election' && !sketch.isNarrow;
  const pill = pillBox(isNamed ? reading.t('raft.preVote', { answer }) : answer, colour, sketch.scale.label);
  drawVerb(sketch, id, pill, {
    at: point(marginPath(0, 0, 0.64)[1]?.x ?? 0, y),
    share: share * opacity,
    evidence,
  });
}

export function drawVotes(scene: Scene): void {
  const { motion, shareOf } = scene.pose;
  const rounds = motion.rounds.filter((round) => round.some(isVote));
  const requests = rounds.filter((round) => !round.some(isResponse));
  for (const round of rounds) {
    const exchange = requests.findLastIndex((one) => rounds.indexOf(one) <= rounds.indexOf(round));
    // A new request replaces the exchange before it.
    const next = requests[exchange + 1]?.[0];
    const opacity = next && next.atUs <= motion.fromUs ? 0 : 1 - ramp(shareOf(next), 0, 0.3);
    if (opacity === 0) continue;
    // A pre-vote that is still on its way at the hold decides nothing, and would cross the one that does.
    const shown = round.filter((hop) => hop.verb !== 'MsgPreVoteResp' || hop.dueAtUs <= motion.toUs);
    for (const hop of shown) drawVote(scene, hop, shown, opacity);
    if (requests.includes(round))
      drawQuestion(scene, `exchange:${exchange}`, round, shareOf(round[0]) * opacity);
  }
}

const grantsTo = ({ pose }: Scene, { id, term }: Member): readonly HopEvent[] =>
  pose.motion.rounds
    .flat()
    .filter(
      (hop) =>
        hop.verb === 'MsgVoteResp' &&
        isGranted(hop) &&
        hop.to === id &&
        hop.label.startsWith(`term ${term} `),
    );

const hasArrived = ({ pose }: Scene, hop: HopEvent): boolean => pose.shareOf(hop) > 0.95;

/** A candidate and those whose votes have reached it. Empty for any other member. */
export function votersOf(scene: Scene, member: Member): readonly string[] {
  const { id, role } = member;
  const granted = grantsTo(scene, member);
  return role === 'Candidate' || (role === 'Leader' && granted.length > 0)
    ? [id, ...granted.filter((hop) => hasArrived(scene, hop)).map(({ from }) => from)]
    : [];
}

/** Its own vote is in its state. */
export function citeVotes(scene: Scene, member: Member): Evidence | undefined {
  const arrived = grantsTo(scene, member).filter((hop) => hasArrived(scene, hop));
  return member.evidence && allOf(member.evidence, ...arrived.map((hop) => observed(hop)));
}
