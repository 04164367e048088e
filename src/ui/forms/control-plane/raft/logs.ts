/** The members' logs on one index axis, the commit line, and entries on their way to the followers. */
import { type Evidence, observed, observedAll } from '../../../../protocol/evidence.ts';
import { row } from '../../../diagram/box.ts';
import { ramp } from '../../../diagram/easing.ts';
import { bottomOf, clamp, type Point, point, rect, rightOf } from '../../../diagram/geometry.ts';
import { routeThrough } from '../../../diagram/route.ts';
import { bold, centred, code, INK, QUIET, surface, TONES, word } from '../../../shapes/basics.ts';
import { trailLabel } from '../../../shapes/trail-label.ts';
import { ANCHORS } from '../../../shapes/sketch.ts';
import { citeVotes, votersOf } from './margin.ts';
import { citeMembers, leaderOf, type Member } from './members.ts';
import { hasEntry, type Write } from './messages.ts';
import { NEWEST_SLOT, reachOf, type Stop } from './motion.ts';
import {
  colourOfKey,
  drawArrow,
  drawVerb,
  entryBox,
  nameOfKey,
  NOW,
  RAFT,
  rowOf,
  type Scene,
  tagBox,
  tallyBox,
  travelOf,
  WELL,
} from './pieces.ts';

const DOWN_OPACITY = 0.4;

const commitOf = ({ members }: Stop): number => Math.max(...members.map(({ committed }) => committed));

interface Axis extends Scene {
  readonly pitch: number;
  readonly entry: { readonly width: number; readonly height: number };
  readonly indices: readonly number[];
  readonly xOf: (index: number) => number;
  /** Entries and their indices fade out at both ends. */
  readonly opacityOf: (index: number) => number;
  /** Where a write comes up from kube-apiserver. */
  readonly portX: number;
}

function axisOf(scene: Scene): Axis {
  const {
    layout: { body, unit, rowHeight, gauge },
    pose,
    sketch,
  } = scene;
  const pitch = unit * 3.3;
  const count = Math.floor(body.width / pitch);
  const spare = gauge ? 0 : sketch.isNarrow ? 1 : 3;
  const newest = Math.min(NEWEST_SLOT, count - 1 - spare);
  const first = pose.blend(({ firstIndex }) => firstIndex) + NEWEST_SLOT - newest;
  const left = body.x + (gauge ? (body.width - pitch * (newest + 1)) / 2 : 3);
  const slots = gauge ? newest + 1 : count;
  return {
    ...scene,
    pitch,
    entry: { width: pitch - 6, height: Math.min(unit * 2.3, rowHeight * 0.62) },
    indices: Array.from({ length: slots + 1 }, (_, i) => Math.floor(first) + i).filter((i) => i > 0),
    xOf: (index) => left + (index - first + 0.5) * pitch,
    opacityOf: (index) => ramp(index - first, -0.5, 0) * ramp(index - first, slots - 0.5, slots - 1),
    portX: Math.min(left + (newest + 2.3) * pitch, rightOf(body) - unit * 1.2),
  };
}

/** To a neighbour an entry goes straight, and otherwise around the rows in between. */
function appendPath(
  { layout: { yOf }, entry, pitch }: Axis,
  x: number,
  from: number,
  to: number,
  inset = 0,
): readonly Point[] {
  const direction = Math.sign(to - from);
  const [down, across] = [inset * (entry.height / 2 + 2) * direction, inset * (entry.width / 2 + 3)];
  if (Math.abs(to - from) === 1) return [point(x, yOf(from) + down), point(x, yOf(to) - down)];
  const [start, end, lane] = [yOf(from) + down / 2, yOf(to), x + pitch * 0.85];
  return [point(x + across, start), point(lane, start), point(lane, end), point(x + across, end)];
}

function requestPath(axis: Axis, { index, leader }: Write, inset = 0): readonly Point[] {
  const { layout, xOf, portX, entry } = axis;
  const y = layout.yOf(rowOf(axis, leader)) - (inset * entry.height) / 5;
  return [
    point(portX, layout.clientY),
    point(portX, y),
    point(xOf(index) + inset * (entry.width / 2 + 4), y),
  ];
}

/** What an entry writes, and whether it is a deposed leader's, which differs from the committed one at its index. */
function contentOf({ pose: { to, members, motion } }: Axis, member: number, index: number) {
  const entryOf = (one?: Member) => one?.log.find((entry) => entry.index === index);
  const known = [to.members[member], ...motion.stops.flatMap((stop) => stop.members)]
    .map(entryOf)
    .find(Boolean);
  return {
    key: known?.about.replace(/^\w+ \/registry\//, '') ?? '',
    isStale: (entryOf(leaderOf(members)) ?? known)?.term !== known?.term,
  };
}

/** The message that brings an entry to a member, if the step shows it. */
function deliveryOf(axis: Axis, member: number, index: number) {
  const { write, rounds } = axis.pose.motion;
  const append = rounds.flat().find(({ to, label }) => rowOf(axis, to) === member && hasEntry(label, index));
  if (append)
    return {
      hop: append,
      path: appendPath(axis, axis.xOf(index), rowOf(axis, append.from), member),
      shrink: 0.55,
    };
  const isWritten = write?.index === index && rowOf(axis, write.leader) === member;
  return isWritten ? { hop: write.request, path: requestPath(axis, write), shrink: 0 } : undefined;
}

/** Beside a step's object, only Pods have their colours. */
const entryColourOf = ({ reading, step: { object } }: Axis, key: string): string =>
  ['', key].includes(object) || key.startsWith('pods/') ? colourOfKey(reading, key) : QUIET;

function drawEntry(axis: Axis, member: number, index: number): void {
  const {
    sketch,
    pose,
    reading,
    step: { object },
    entry,
  } = axis;
  const memberOf = ({ members }: Stop) => members[member] as Member;
  const delivery = deliveryOf(axis, member, index);
  const share = delivery
    ? pose.shareOf(delivery.hop)
    : clamp(pose.blend((stop) => memberOf(stop).lastIndex) - index + 1);
  const light = pose.blend((stop) => (memberOf(stop).down ? DOWN_OPACITY : 1));
  // An entry is faint until it has arrived.
  const opacity =
    axis.opacityOf(index) * light * (delivery ? Math.max(share, ramp(share, 0, 0.15) / 2) : share);
  if (opacity === 0) return;
  const { key, isStale } = contentOf(axis, member, index);
  const isNamed = pose.motion.write ? pose.motion.write.index === index : key !== '' && key === object;
  const size = 1 - (delivery?.shrink ?? 0) * Math.sin(reachOf(share) * Math.PI);
  const name = isNamed ? nameOfKey(object) : key === 'empty' ? reading.t('raft.noOp') : '';
  const box = entryBox(
    {
      evidence: delivery && share < 1 ? observed(delivery.hop) : memberOf(pose.to).evidence,
      opacity,
      width: entry.width * size,
      height: entry.height * size,
      colour: entryColourOf(axis, isNamed ? object : key),
      name: size < 0.95 ? '' : name,
      committed: isStale ? 0 : clamp(pose.blend(commitOf) - index + 1),
    },
    Math.max(13, sketch.scale.subject * 0.85),
  );
  const at = delivery
    ? routeThrough(delivery.path).at(reachOf(share))
    : point(axis.xOf(index), axis.layout.yOf(member));
  sketch.place(`entry:${member}:${index}`, box, at);
}

/** The committed entries that a member lacks. */
function drawGap(
  { sketch, pose, layout, xOf, entry, indices, opacityOf, reading }: Axis,
  member: number,
): void {
  const [last, commit] = [pose.blend(({ members }) => members[member]?.lastIndex ?? 0), pose.blend(commitOf)];
  const opacity = ramp(commit - last, 0.5, 1);
  const left =
    xOf(Math.max(last + 1, indices.find((index) => opacityOf(index) > 0.5) ?? 0)) - entry.width / 2;
  const width = xOf(commit) + entry.width / 2 - left;
  if (opacity === 0 || width <= 0) return;
  const text = bold(
    reading.t('raft.behind', { count: Math.round(commit - last) }),
    sketch.scale.subject,
    TONES.warning,
  );
  const paint = surface('none', { stroke: TONES.warning, strokeWidth: 2, isDashed: true });
  sketch.fill(
    centred(
      { id: `gap:${member}`, evidence: citeMembers(pose.members), paint, opacity },
      text.width < width && text,
    ),
    rect(left, layout.yOf(member) - entry.height / 2, width, entry.height),
  );
}

function drawAppends(axis: Axis): void {
  const { sketch, pose, indices, xOf, opacityOf } = axis;
  for (const hop of pose.motion.rounds.flat()) {
    const [from, to] = [rowOf(axis, hop.from), rowOf(axis, hop.to)];
    const carried = indices.filter((index) => hasEntry(hop.label, index) && opacityOf(index) > 0.5);
    for (const index of carried.slice(Math.abs(to - from) === 1 ? 0 : -1))
      drawArrow(sketch, `append:${hop.id}:${index}`, appendPath(axis, xOf(index), from, to, 1), {
        share: reachOf(pose.shareOf(hop)),
        evidence: observed(hop),
        colour: RAFT,
      });
  }
}

/** The four stages of the followed write, and how many disks have it. */
function drawWrite(axis: Axis, write: Write): void {
  const { sketch, pose, layout, reading, portX, step } = axis;
  const { unit, panel, clientY, body } = layout;
  const { t } = reading;
  const [colour, all, leader] = [
    colourOfKey(reading, step.object),
    pose.members.length,
    rowOf(axis, write.leader),
  ];
  const [asked, answered] = [travelOf(axis, write.request), travelOf(axis, write.response)];
  const [y, backX, below] = [
    layout.yOf(leader) - axis.entry.height / 5,
    portX + unit * 1.1,
    (bottomOf(panel) + clientY) / 2,
  ];
  const label = (index: number, verb: string, own: string, evidence: Evidence | undefined) =>
    trailLabel(index, verb, own, sketch.scale, evidence);
  drawArrow(sketch, 'request', requestPath(axis, write, 1), { ...asked, colour });
  drawArrow(sketch, 'response', [point(portX + 6, y), point(backX, y), point(backX, clientY)], answered);
  drawVerb(sketch, 'request', label(0, t('raft.write'), colour, asked.evidence), {
    at: point(portX - 6, below),
    ...asked,
    anchor: ANCHORS.right,
  });
  if (sketch.isNarrow) return;
  drawVerb(sketch, 'response', label(3, 'OK', TONES.good, answered.evidence), {
    at: point(backX + 6, below),
    ...answered,
    anchor: ANCHORS.left,
  });
  const follower = rowOf(axis, write.appends[0]?.to ?? write.leader);
  const between = layout.yOf(follower - Math.sign(follower - leader) / 2);
  const shift = Math.abs(follower - leader) > 1 ? axis.pitch * 0.85 - 4 : -unit;
  const appended = observedAll(write.appends);
  drawVerb(sketch, 'append', label(1, t('raft.replicate'), RAFT, appended), {
    at: point(axis.xOf(write.index) + shift, between),
    share: pose.shareOf(write.appends[0]),
    evidence: appended,
    anchor: ANCHORS.right,
  });
  const synced = write.fsyncs.filter(({ toUs }) => toUs <= pose.us);
  const count = synced.length;
  const evidence = observedAll(synced) ?? citeMembers(pose.members);
  const isCommitted = pose.blend(commitOf) > write.index - 0.5;
  const tally = row(
    { gap: 6 },
    isCommitted && label(2, '', NOW, evidence),
    tallyBox(count, all, t('raft.onDisk', { count, all }), sketch.scale.label),
  );
  drawVerb(sketch, 'disks', tally, {
    at: point(rightOf(body), panel.y + unit * 1.1),
    share: asked.share,
    evidence,
    anchor: ANCHORS.right,
  });
}

function drawAxis({
  sketch,
  layout: { body, unit },
  pose,
  xOf,
  indices,
  opacityOf,
  reading: { t },
}: Axis): void {
  const { label, subject } = sketch.scale;
  const [commit, y] = [pose.blend(commitOf), body.y - unit * 0.7];
  if (!sketch.isNarrow)
    sketch.place('index', word(t('raft.index'), label), point(body.x - 4, y), ANCHORS.right);
  for (const index of indices.filter((one) => opacityOf(one) > 0))
    sketch.place(
      `index:${index}`,
      { ...code(String(index), label, index < commit + 0.5 ? INK : QUIET), opacity: opacityOf(index) },
      point(xOf(index), y),
    );
  const [x, top] = [clamp(xOf(commit + 0.5), body.x, rightOf(body)), body.y - unit * 1.4];
  sketch.wire('commit', [point(x, top), point(x, bottomOf(body))], { colour: NOW, width: 3.5 });
  sketch.wire('commit:axis', [point(body.x, body.y), point(x, body.y)], { colour: NOW, width: 3.5 });
  sketch.place('commit', tagBox(t('raft.committed'), Math.min(subject, 20)), point(x + 1.75, top), [1, 1]);
}

export function drawLogs(scene: Scene): void {
  const axis = axisOf(scene);
  const { sketch, pose, layout, reading } = scene;
  const { body, yOf, gauge } = layout;
  const height = axis.entry.height + 12;
  for (const [i, member] of pose.members.entries()) {
    sketch.paint(`log:${member.id}`, WELL, rect(body.x, yOf(i) - height / 2, body.width, height));
    drawGap(axis, i);
    const count = gauge || sketch.isNarrow ? 0 : votersOf(scene, member).length;
    const tally =
      count && tallyBox(count, pose.members.length, reading.t('raft.votes', { count }), sketch.scale.label);
    if (tally)
      sketch.place(
        `votes:${member.id}`,
        { ...tally, evidence: citeVotes(scene, member) },
        point(rightOf(body) - 8, yOf(i)),
        ANCHORS.right,
      );
  }
  drawAxis(axis);
  drawAppends(axis);
  if (pose.motion.write) drawWrite(axis, pose.motion.write);
  for (const member of pose.members.keys()) for (const index of axis.indices) drawEntry(axis, member, index);
}
