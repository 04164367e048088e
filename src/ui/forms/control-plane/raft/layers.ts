/** One write inside the members: through the gRPC server, Raft and the WAL into the store. */
import { type Evidence, observed, observedAll } from '../../../../protocol/evidence.ts';
import { row } from '../../../diagram/box.ts';
import { ramp } from '../../../diagram/easing.ts';
import {
  bottomOf,
  centreOf,
  clamp,
  lerp,
  point,
  type Rect,
  rect,
  rightOf,
} from '../../../diagram/geometry.ts';
import { bold, code, icon, QUIET, surface, tint, TONES } from '../../../shapes/basics.ts';
import { trailLabel } from '../../../shapes/trail-label.ts';
import { ANCHORS } from '../../../shapes/sketch.ts';
import { citeMembers, quorumSizeOf } from './members.ts';
import type { Write } from './messages.ts';
import { reachOf } from './motion.ts';
import {
  colourOfKey,
  drawArrow,
  drawVerb,
  entryBox,
  nameOfKey,
  NOW,
  pillBox,
  RAFT,
  rowOf,
  type Scene,
  tagBox,
  travelOf,
  WELL,
} from './pieces.ts';

/** Each layer's share of the width. A phone has no room for the server. */
const SHARES = { server: [0.17, 0], raft: [0.17, 0.27], wal: [0.49, 0.46], store: [0.17, 0.27] } as const;
type Layer = keyof typeof SHARES;
const LAYERS = Object.keys(SHARES) as readonly Layer[];

interface Layers extends Scene {
  readonly write: Write;
  readonly colour: string;
  readonly yOf: (member: string) => number;
}

function columnOf({ layout: { body, unit }, sketch }: Scene, layer: Layer): Rect {
  const widthOf = (one: Layer) => body.width * SHARES[one][sketch.isNarrow ? 1 : 0];
  const left = LAYERS.slice(0, LAYERS.indexOf(layer)).reduce((sum, one) => sum + widthOf(one), body.x);
  return rect(left, body.y, Math.max(0, widthOf(layer) - unit * 0.4), body.height);
}

const wellHeightOf = ({ layout }: Scene): number => Math.min(layout.unit * 2.7, layout.rowHeight * 0.68);

/** The WAL column is a time axis. A follower acknowledges the entry when its bar ends. */
function drawFsyncs(scene: Layers): void {
  const {
    sketch,
    pose,
    write: { fsyncs, acks, leader },
    colour,
    yOf,
    layout: { unit, body, rowHeight },
    reading: { t },
  } = scene;
  const [wal, quorum] = [columnOf(scene, 'wal'), quorumSizeOf(pose.members.length)];
  const endsUs = fsyncs.map(({ toUs }) => toUs).toSorted((a, b) => a - b);
  const majorityUs = endsUs[quorum - 1] ?? Number.POSITIVE_INFINITY;
  const majority = new Set(fsyncs.filter(({ toUs }) => toUs <= majorityUs).map(({ member }) => member));
  const startUs = Math.min(...fsyncs.map(({ fromUs }) => fromUs));
  const xOf = (us: number) =>
    lerp(wal.x + 6, rightOf(wal) - unit * 1.6, ramp(us, startUs, endsUs.at(-1) ?? 0));
  for (const { id, member, fromUs, toUs } of fsyncs.filter((one) => one.fromUs < pose.us)) {
    const [y, isDone, width] = [
      yOf(member),
      toUs <= pose.us,
      xOf(clamp(pose.us, fromUs, toUs)) - xOf(fromUs),
    ];
    const text = bold(
      t('raft.fsync', { ms: (clamp(pose.us - fromUs, 0, toUs - fromUs) / 1000).toFixed(1) }),
      sketch.scale.label,
    );
    const paint = surface(tint(colour, isDone ? 0.45 : 0.14), { stroke: colour, strokeWidth: 2 });
    const hasText = text.width + unit + 14 < width;
    sketch.fill(
      row(
        { id: `fsync:${member}`, evidence: observed(id), paint, padding: [0, hasText ? 8 : 0] },
        hasText && text,
      ),
      rect(xOf(fromUs), y - unit * 0.85, width, unit * 1.7),
    );
    if (isDone && majority.has(member))
      sketch.place(
        `synced:${member}`,
        icon('check', unit, TONES.good),
        point(xOf(toUs) - 4, y),
        ANCHORS.right,
      );
  }
  for (const hop of acks.filter(({ from }) => majority.has(from))) {
    const [from, to, share] = [yOf(hop.from), yOf(leader), reachOf(pose.shareOf(hop))];
    const [direction, x, raftX] = [
      Math.sign(to - from),
      xOf(hop.atUs) - unit * 0.6,
      rightOf(columnOf(scene, 'raft')) - 4,
    ];
    const y = from + (rowHeight / 2) * direction;
    drawArrow(
      sketch,
      `ack:${hop.id}`,
      [
        point(x, from + unit * direction),
        point(x, y),
        point(raftX, y),
        point(raftX, to - unit * 0.6 * direction),
      ],
      { share, evidence: observed(hop) },
    );
    drawVerb(sketch, `ack:${hop.id}`, pillBox(t('raft.ack'), TONES.good, sketch.scale.label), {
      at: point(wal.x + 6, y),
      share,
      evidence: observed(hop),
      anchor: ANCHORS.left,
    });
  }

  if (majorityUs > pose.us) return;
  sketch.wire('majority', [point(xOf(majorityUs), body.y), point(xOf(majorityUs), bottomOf(body))], {
    colour: NOW,
    width: 3.5,
  });
  sketch.place(
    'majority',
    tagBox(t('raft.majority'), Math.min(unit, 20)),
    point(xOf(majorityUs) + 1.75, body.y + 4),
    [1, 1],
  );
}

function drawRequest(scene: Layers): void {
  const {
    sketch,
    pose,
    write,
    colour,
    yOf,
    layout: { unit, body, clientY, panel },
    reading,
  } = scene;
  const [server, raft] = [columnOf(scene, 'server'), columnOf(scene, 'raft')];
  const [askedY, leaderY] = [yOf(write.request.to), yOf(write.leader)];
  const [asked, answered] = [pose.shareOf(write.request), pose.shareOf(write.response)];
  const [x, isAnswered] = [body.x - unit * (sketch.isNarrow ? 1.1 : 0.6), answered > 0.3];
  const path = [
    point(x, clientY),
    point(x, askedY),
    point(body.x + unit * (sketch.isNarrow ? -0.2 : 0.8), askedY),
  ];
  drawArrow(sketch, 'request', path, {
    ...travelOf(scene, write.request),
    colour,
    opacity: 1 - ramp(answered, 0, 0.2),
  });
  drawArrow(sketch, 'response', path.toReversed(), travelOf(scene, write.response));
  const verb = pillBox(
    isAnswered ? 'OK' : reading.t('raft.write'),
    isAnswered ? TONES.good : colour,
    sketch.scale.label,
  );
  drawVerb(sketch, 'verb', verb, {
    at: point(x + 8, (bottomOf(panel) + clientY) / 2),
    share: asked,
    evidence: observedAll([isAnswered ? write.response : write.request]),
    anchor: ANCHORS.left,
  });
  if (asked < 0.8 || sketch.isNarrow) return;
  const text = sketch.place('call', code(write.request.verb, unit), point(centreOf(server).x, askedY));
  const turn = askedY === leaderY ? [] : [point(rightOf(server), askedY), point(rightOf(server), leaderY)];
  drawArrow(
    sketch,
    'proposal',
    [point(rightOf(text) + 4, askedY), ...turn, point(centreOf(raft).x - unit * 1.6, leaderY)],
    { share: 1, evidence: observed(write.forwarded ?? write.request), colour },
  );
}

function drawEntries(scene: Layers): void {
  const {
    sketch,
    pose,
    write,
    colour,
    yOf,
    step,
    layout: { unit, rowHeight },
  } = scene;
  const [raftX, storeX] = [centreOf(columnOf(scene, 'raft')).x, centreOf(columnOf(scene, 'store')).x];
  const [leaderY, height] = [yOf(write.leader), wellHeightOf(scene) - 10];
  const place = (
    id: string,
    x: number,
    y: number,
    opacity: number,
    committed: number,
    evidence: Evidence | undefined,
  ) =>
    opacity > 0 &&
    sketch.place(
      id,
      entryBox(
        { colour, evidence, name: nameOfKey(step.object), committed, opacity, width: unit * 3.1, height },
        Math.max(13, unit * 0.85),
      ),
      point(x, y),
    );
  for (const hop of write.appends) {
    const y = yOf(hop.to);
    const [edge, side] = [(height / 2 + 2) * Math.sign(y - leaderY), raftX - unit * 1.6];
    const around = [
      point(side, leaderY + edge * 0.6),
      point(side - unit, leaderY + edge * 0.6),
      point(side - unit, y),
      point(side, y),
    ];
    const points =
      Math.abs(y - leaderY) < rowHeight + 1 ? [point(raftX, leaderY + edge), point(raftX, y - edge)] : around;
    drawArrow(sketch, `append:${hop.id}`, points, { ...travelOf(scene, hop), colour: RAFT });
  }
  for (const [i, { id, evidence }] of pose.members.entries()) {
    const share =
      id === write.leader
        ? ramp(pose.shareOf(write.request), 0.7, 1)
        : pose.shareOf(write.appends.find(({ to }) => to === id));
    const reached = (field: 'committed' | 'applied') =>
      pose.blend(({ members }) => Number((members[i]?.[field] ?? 0) >= write.index));
    place(
      `proposed:${id}`,
      raftX,
      lerp(leaderY, yOf(id), share),
      ramp(share, 0, 0.15),
      reached('committed'),
      evidence,
    );
    place(
      `applied:${id}`,
      storeX - unit * 2 * (1 - reached('applied')),
      yOf(id),
      reached('applied'),
      1,
      evidence,
    );
  }
}

export function drawLayers(scene: Scene): void {
  const { sketch, pose, layout, reading, step } = scene;
  const { write } = pose.motion;
  const has = (field: 'lastIndex' | 'applied') =>
    pose.members.some((one) => one[field] >= (write?.index ?? Number.POSITIVE_INFINITY));
  const isReached = {
    server: pose.shareOf(write?.request) > 0.5,
    raft: has('lastIndex'),
    wal: has('lastIndex'),
    store: has('applied'),
  };
  const events = { server: [write?.request], raft: write?.appends, wal: write?.fsyncs, store: [] };
  const height = wellHeightOf(scene);
  for (const [i, layer] of LAYERS.entries()) {
    const { x, width } = columnOf(scene, layer);
    if (width === 0) continue;
    const name = reading.t(`raft.layer.${layer}`);
    const evidence = observedAll(events[layer] ?? []) ?? citeMembers(pose.members);
    const title = sketch.isNarrow
      ? bold(name.replace(/.*(WAL).*/, '$1'), sketch.scale.label)
      : trailLabel(i, name, isReached[layer] ? NOW : QUIET, sketch.scale, evidence);
    sketch.place(
      `layer:${layer}`,
      title,
      point(x, layout.panel.y + layout.unit * (sketch.isNarrow ? 2.4 : 1.1)),
      ANCHORS.left,
    );
    for (const [member, { id }] of pose.members.entries())
      sketch.paint(`${layer}:${id}`, WELL, rect(x, layout.yOf(member) - height / 2, width, height));
  }
  if (write === undefined) return;
  const layers = {
    ...scene,
    write,
    colour: colourOfKey(reading, step.object),
    yOf: (member: string) => layout.yOf(rowOf(scene, member)),
  };
  for (const draw of [drawRequest, drawFsyncs, drawEntries]) draw(layers);
}
