/** All clusters at once: Karmada at the top, and each member below its share of the replicas. */
import { allOf, type Cited, type Evidence } from '../../../protocol/evidence.ts';
import { column, row } from '../../diagram/box.ts';
import { bottomOf, centreOf, type Point, point } from '../../diagram/geometry.ts';
import { outcomeMark, statusBox } from '../../forms/parts/marks.ts';
import { standsFor } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import { cachedLayout, type Clip, clipBetween } from '../clip.ts';
import { ANCHORS, cueOf, type Drawing, type Sketch, type Turn } from '../../shapes/sketch.ts';
import { drawingFrameOf } from '../cluster/layout/form-places.ts';
import { spanOf } from '../../shapes/timing.ts';
import { TONES } from '../../shapes/basics.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { recordId } from '../../shapes/things/record.ts';
import { type Changes, changesOf, type Phase } from './changes.ts';
import type { Member, Overview } from './overview.ts';
import { clusterId, karmadaBox, memberBox, type Style } from './shapes.ts';
import './texts.ts';

export interface FederationPose {
  readonly now: Overview;
  /** The trails show what has changed since. */
  readonly before: Overview;
  readonly subjects: readonly string[];
  readonly hasButtons: boolean;
}

const COLOUR = 'var(--w-raft)';
const GAP = 10;
/** Above a narrower member, a trail has room only for its verb. */
const KIND_WIDTH_MIN = 400;

const turnOf = ({ phases }: Changes, phase: Phase): Turn => ({
  index: Math.max(0, phases.indexOf(phase)),
  count: Math.max(1, phases.length),
});

/** What Karmada knows of a member. A healthy one has it only as a subject. */
function statusOf({ status }: Member, { scale, subjects, isNarrow, t }: Style) {
  if (status === null || (status.isReady && status.taints.length === 0 && !subjects.includes(status.key)))
    return undefined;
  const small = { ...scale, label: isNarrow ? 13 : Math.min(scale.subject, scale.label + 2) };
  const taint = status.taints.includes('NoExecute') ? 'NoExecute' : status.taints[0];
  return column(
    { id: status.key, evidence: status.evidence, gap: 2, target: standsFor(status.key) },
    statusBox(
      status.isReady ? { text: 'Ready', tone: 'good' } : { text: t('canvas.clusters.notReady'), tone: 'bad' },
      small,
    ),
    taint !== undefined && statusBox({ text: taint, tone: 'warning', icon: 'barrier' }, small),
  );
}

interface Verb extends Cited {
  readonly turn: Turn;
  readonly colour: string;
  readonly at: Point;
  /** Undefined for a health check. */
  readonly verb: string | undefined;
  /** What is sent, if the right of the lane is free to name it. */
  readonly kind: string | undefined;
}

function drawVerb(
  sketch: Sketch,
  id: string,
  { turn, colour, at, verb, kind, evidence }: Verb,
  style: Style,
): void {
  const { scale, width, t } = style;
  const hasKind = verb !== undefined && kind !== undefined && width >= KIND_WIDTH_MIN;
  const text = hasKind ? `${verb} ${kind}` : (verb ?? t('canvas.clusters.probe'));
  const size = hasKind ? Math.min(15, scale.label) : scale.label;
  const label = trailLabel(turn.index, text, colour, { ...scale, subject: size, label: size }, evidence);
  sketch.label(
    id,
    { ...label, cue: spanOf(turn.index, turn.count)[0] },
    point(at.x + (hasKind ? 12 : -18), at.y),
    hasKind ? ANCHORS.left : ANCHORS.right,
  );
}

/** Karmada's request to a member in this step. It has no evidence if there is none. */
function callOf(
  { name, push, status }: Member,
  { sent, probed }: Changes,
): { phase: Phase; evidence: Evidence | undefined } {
  if (sent.has(name)) return { phase: 'send', evidence: push };
  return { phase: 'probe', evidence: probed.includes(name) ? status?.probe : undefined };
}

function drawLane(
  sketch: Sketch,
  { karmada, inputs, members }: Overview,
  member: Member,
  changes: Changes,
  style: Style,
): void {
  const { name } = member;
  const { scale, isNarrow } = style;
  const [above, card] = [sketch.rectOf(clusterId(karmada.name)), sketch.rectOf(clusterId(name))];
  const x = isNarrow ? card.x + 10 : centreOf(card).x;
  const [points, y] = [[point(x, bottomOf(above)), point(x, card.y)], (bottomOf(above) + card.y) / 2];
  const [isCut, verb, id] = [
    member.outage !== null || !member.isUp,
    changes.sent.get(name),
    clusterId(name, 'wire'),
  ];
  const target = standsFor(`${karmada.name}~${name} ${name}~${karmada.name}`);
  sketch.wire(id, points, { target, ...(isCut && { colour: TONES.bad, isDashed: true }) });
  const status = statusOf(member, style);
  if (status)
    sketch.place(
      `${id} status`,
      { ...status, cue: cueOf(turnOf(changes, 'probe')) },
      point(x + (isNarrow ? 12 : 22), y),
      ANCHORS.left,
    );
  if (isCut) sketch.label(`${id} cut`, outcomeMark(false, Math.min(22, scale.subject * 1.2)), point(x, y));
  const { phase, evidence } = callOf(member, changes);
  if (evidence === undefined) return;
  const [turn, colour] = [turnOf(changes, phase), isCut ? TONES.bad : COLOUR];
  const span = spanOf(turn.index, turn.count);
  if (!isCut) sketch.wire(`${id} ${verb}`, points, { colour, width: 3.5, evidence, span });
  const at = point(x, y);
  // Labels with the same number and verb stand for one step.
  const alike = members.flatMap((other) =>
    other !== member && changes.sent.get(other.name) === verb ? (callOf(other, changes).evidence ?? []) : [],
  );
  if (!isNarrow)
    drawVerb(
      sketch,
      `${id} ${verb}`,
      {
        turn,
        colour,
        at,
        verb,
        evidence: allOf(evidence, ...alike),
        kind: status ? undefined : inputs.find(({ isTemplate }) => isTemplate)?.kind,
      },
      style,
    );
}

/** Replicas come from a member that has lost them, or else from the template. */
function drawDivision(
  sketch: Sketch,
  { inputs, placements }: Overview,
  changes: Changes,
  style: Style,
): void {
  const { t } = style;
  const { assigned, source } = changes;
  const template = inputs.find(({ isTemplate }) => isTemplate);
  const [latest] = placements.toSorted((a, b) => b.atUs - a.atUs);
  if (template === undefined || latest === undefined) return;
  const decision = latest.decision ?? latest.evidence;
  const evidence = source ? decision : allOf(decision, template.evidence);
  const turn = turnOf(changes, 'divide');
  const [from, y] = [
    sketch.rectOf(source ? clusterId(source, 'share') : recordId(template.key)),
    sketch.rectOf('binding').y - sketch.scale.subject * 0.85,
  ];
  if (assigned.length > 0 && !sketch.isNarrow) {
    const label = trailLabel(
      turn.index,
      t(source ? 'canvas.clusters.reassign' : 'canvas.clusters.assign'),
      template.colour,
      { ...sketch.scale, subject: 15, label: 15 },
      evidence,
    );
    const x = (centreOf(from).x + centreOf(sketch.rectOf(clusterId(assigned.at(-1) ?? '', 'share'))).x) / 2;
    sketch.label('divide', { ...label, cue: spanOf(turn.index, turn.count)[0] }, point(x, y));
  }
  for (const name of assigned) {
    const to = sketch.rectOf(clusterId(name, 'share'));
    const [start, end] = [source ? from.x + 10 : centreOf(from).x, centreOf(to).x];
    const points = [
      point(start, source ? from.y : bottomOf(from)),
      point(start, y),
      point(end, y),
      point(end, to.y - 2),
    ];
    if (sketch.isNarrow) continue;
    sketch.wire(`divide ${name}`, points, {
      colour: template.colour,
      width: 3,
      evidence,
      span: spanOf(turn.index, turn.count),
    });
  }
}

const federationDrawing =
  ({ now, before, subjects, hasButtons }: FederationPose, t: Translate): Drawing =>
  (sketch) => {
    const { isNarrow, area } = sketch;
    const scale = sketch.scale.subject > 20 ? { ...sketch.scale, subject: 22, label: 17 } : sketch.scale;
    const changes = changesOf(before, now);
    const cueIn = (phase: Phase) => cueOf(turnOf(changes, phase));
    const width = (area.width + GAP) / now.members.length - GAP;
    const style: Style = {
      scale,
      isNarrow,
      subjects,
      hasButtons,
      isDividing: changes.phases.includes('divide') || changes.phases.includes('probe'),
      width,
      t,
      cues: { divide: cueIn('divide'), send: cueIn('send'), run: cueIn('run') },
    };
    sketch.fill(
      column(
        { justify: 'centre' },
        karmadaBox(now, style),
        row({ id: 'lanes', height: scale.label * 2.5 + 8, grow: 1 }),
        row(
          { gap: GAP, align: 'stretch', grow: 1 },
          ...now.members.map((member) => memberBox(member, style)),
        ),
      ),
    );
    drawDivision(sketch, now, changes, style);
    for (const member of now.members) drawLane(sketch, now, member, changes, style);
  };

export function federationClipOf(pose: FederationPose, t: Translate): Clip {
  const layoutOf = (own: FederationPose) =>
    cachedLayout((canvas) => drawingFrameOf(federationDrawing(own, t), canvas));
  return clipBetween(
    pose.before === pose.now ? undefined : layoutOf({ ...pose, now: pose.before }),
    layoutOf(pose),
  );
}
