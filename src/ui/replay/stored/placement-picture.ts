/** The Outcome of a change to a Node: the same new Pods at the node, before the command and after it. */
import { counted, type Evidence } from '../../../protocol/evidence.ts';
import { type Box, column, firstFitting, row, wrapped } from '../../diagram/box.ts';
import { centreOf, point, rightOf } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { outcomeMark } from '../../forms/parts/marks.ts';
import { nodePanel } from '../../forms/parts/panels.ts';
import { podKeyOf } from '../../forms/parts/pods.ts';
import {
  bold,
  centred,
  code,
  FLOOR,
  icon,
  INK,
  inkOf,
  paragraph,
  SMALL,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { postBox } from '../../shapes/nodes/marks.ts';
import { ANCHORS, cueOf, type Sketch } from '../../shapes/sketch.ts';
import { blockLook, closedPod, podInk, podTarget } from '../../shapes/things/pod.ts';
import { spanOf } from '../../shapes/timing.ts';
import { podStateOf } from '../../story/poses/nodes.ts';
import { lettersIn } from '../no-change/boxes.ts';
import { wrapCode } from '../parts/output.ts';
import { valueBox } from './cards.ts';
import type { Others, Scene } from './links.ts';
import type { VerdictBar } from './pieces.ts';
import { admits, includes, type Placement } from './placement.ts';

const SOFT = 'var(--t2)';
const NEW_POD = blockLook({ state: 'starting' }, TONES.plain).paint;

/** How many new Pods are drawn, how many running Pods and marks, and the barrier's height in lines. */
const FORMS = [
  [2, 4, 10],
  [2, 4, 8],
  [2, 3, 7],
  [2, 2, 5],
  [1, 2, 0],
  [1, 1, 0],
] as const;

/** Changes come first, and what the command has removed stays in sight. */
function markBoxes(
  { marks }: Placement,
  side: number,
  size: number,
  width: number,
  { t }: Scene,
): readonly Box[] {
  const [was = [], own = []] = [marks[0], marks[side]];
  return [...own, ...was.filter((one) => !includes(own, one))]
    .map(
      (one) =>
        ({ one, mark: includes(was, one) ? (includes(own, one) ? undefined : 'removed') : 'set' }) as const,
    )
    .toSorted((a, b) => Number(!a.mark) - Number(!b.mark))
    .map(({ one: { text, effect }, mark }) => {
      const name = effect === 'label' ? '' : effect;
      return wrapped(width, 6, [
        row(
          { gap: 4 },
          name !== '' && icon('barrier', size, mark === 'removed' ? SOFT : TONES.warning),
          valueBox({ name, value: text, mark }, INK, size, width - size - 4, 4),
        ),
        ...(mark ? [row({}, word(t(`replay.stored.${mark}`), Math.min(16, size), SOFT))] : []),
      ]);
    });
}

function stateBox(
  sketch: Sketch,
  placement: Placement,
  side: number,
  [most, count, rise]: (typeof FORMS)[number],
  scene: Scene,
): Box {
  const [{ area, scale, isNarrow }, { name, versions, marks, probes, pods }, { cluster, t }] = [
    sketch,
    placement,
    scene,
  ];
  const { subject, label, padding, gap } = scale;
  const width = (isNarrow ? area.width : (area.width - 12) / 2) - 2 * padding;
  const [left, lane] = [Math.max(subject * 7.6, width * 0.27), subject * 5.4];
  const inner = Math.max(subject * 10.5, width - left - lane - 2 * padding);
  const barrier = marks[side]?.find(({ effect }) => effect === 'cordon' || effect === 'taint')?.effect;
  const lanes = probes.slice(0, most).map(({ spec, verdicts, inferences }, i) => {
    const evidence = inferences[side];
    const verdict = verdicts[side] ?? 'allowed';
    const title = bold(t('replay.stored.node.pod'), subject);
    const lines = spec === '' ? [] : wrapCode(spec, { size: label }, left - 12, 6);
    const pod = centred(
      { id: `new:${side}:${i}`, width: left, height: subject * 2.8, padding: gap, paint: NEW_POD, evidence },
      title,
      ...lines.map((line) => word(line, label, INK)),
    );
    const height = Math.max(pod.height + gap, (subject * rise) / probes.length);
    const isOut = verdict !== 'allowed' && verdict !== 'avoided';
    const post = barrier && (verdict === 'cordon' ? 'rope' : isOut ? 'fence' : 'open');
    const result = centred(
      {
        grow: 1,
        height: pod.height,
        evidence,
        cue: cueOf({ index: side, count: 2 }),
        ...(!isOut && { paint: NEW_POD }),
      },
      isOut ? paragraph(t(`scene.out.${verdict}`), label, inner - subject * 2, inkOf(TONES.bad)) : title,
      verdict === 'avoided' && word(t('replay.stored.node.score'), label, inkOf(TONES.warning)),
    );
    const slot = row(
      { gap: subject * 0.6, align: 'stretch' },
      { ...postBox(post, height), id: `post:${side}:${i}`, width: subject },
      row({ id: `slot:${side}:${i}`, grow: 1 }, result),
    );
    return { pod: row({ height: slot.height }, pod), slot };
  });
  const running = pods.map((pod) => ({ evidence: cluster.evidenceOf(podKeyOf(pod)) }));
  const blocks = pods.slice(0, count).map((pod) => {
    const [key, look] = [podKeyOf(pod), { colour: cluster.colourOf(pod), state: podStateOf(pod) }];
    const text = code(elide(pod.metadata.name ?? '', lettersIn(inner - 12, label)), label, podInk(look));
    return closedPod(
      key,
      { ...look, evidence: cluster.evidenceOf(key) },
      { target: podTarget(key), padding: [gap / 2, 6], grow: 1 },
      text,
    );
  });
  const more = (n: number, evidence?: Evidence) =>
    n > 0 && { ...word(t('replay.stored.more', { n }), label, SOFT), evidence };
  const isShort = marks.flat().every(({ text }) => text.length <= lettersIn(inner - subject * 6, subject));
  const tags = markBoxes(placement, side, isShort ? subject : label, inner, scene);
  const residents = column(
    { gap: 2 },
    row(
      { gap, evidence: counted(running) },
      word(t(`replay.stored.node.${side === 0 ? 'has' : 'keeps'}`, { n: pods.length }), label, INK),
    ),
    wrapped(inner, 3, blocks),
    more(pods.length - count, counted(running.slice(count))),
  );
  const node = nodePanel(
    name,
    scale,
    { id: `host:${side}`, width: inner + 2 * padding },
    column({ grow: 1, gap: 2, evidence: versions[side] }, ...tags.slice(0, count), more(tags.length - count)),
    column({}, ...lanes.map(({ slot }) => slot)),
    residents,
  );
  const question = t(
    `replay.stored.node.${placement.isSchedulerDown ? 'schedulerDown.question' : 'question'}`,
  );
  const heading = column(
    { grow: 1, gap },
    bold(t(side === 0 ? 'replay.stored.before' : 'replay.stored.after'), subject * 1.2),
    !isNarrow && paragraph(question, label, left + lane - gap, SOFT),
  );
  return row(
    { id: `state:${side}`, grow: 1, width: width + 2 * padding, padding, paint: FLOOR, align: 'stretch' },
    column(
      { width: left + lane, grow: 1 },
      heading,
      ...lanes.map(({ pod }) => pod),
      row({ height: residents.height + gap + padding * 0.8 }),
    ),
    node,
  );
}

function drawAttempts(sketch: Sketch, { probes }: Placement, side: number, { t }: Scene): void {
  const { subject, label } = sketch.scale;
  const [span, cue] = [spanOf(side, 2), cueOf({ index: side, count: 2 })];
  for (const [i, { verdicts, inferences }] of probes.entries()) {
    const evidence = inferences[side];
    const [id, isOpen] = [`${side}:${i}`, admits(verdicts[side])];
    if (!sketch.items.some((item) => item.id === `new:${id}`)) return;
    const [pod, post] = [sketch.rectOf(`new:${id}`), centreOf(sketch.rectOf(`post:${id}`))];
    const [colour, end] = [
      TONES[isOpen ? 'good' : 'bad'],
      isOpen ? sketch.rectOf(`slot:${id}`).x : post.x - subject * 0.6,
    ];
    sketch.wire(`try:${id}`, [point(rightOf(pod), post.y), point(end, post.y)], {
      colour,
      width: 4,
      evidence,
      span,
    });
    const verdict = bold(
      t(isOpen ? 'replay.stored.allowed' : 'replay.stored.node.keptOff'),
      label,
      inkOf(colour),
    );
    const middle = (rightOf(pod) + sketch.rectOf(`host:${side}`).x) / 2;
    sketch.label(`try:${id}`, { ...verdict, cue, evidence }, point(middle, post.y - 5), ANCHORS.bottom);
    if (!isOpen) sketch.label(`out:${id}`, { ...outcomeMark(false, subject * 1.1), cue }, post);
  }
}

export function drawPlacement(
  sketch: Sketch,
  placement: Placement,
  scene: Scene,
  others: Others | undefined,
  verdict: VerdictBar,
): void {
  const { area, scale, isNarrow } = sketch;
  sketch.fill(
    firstFitting(scale.subject > SMALL.subject ? FORMS.slice(0, -2) : FORMS, area, (form) =>
      column(
        { gap: 6 },
        (isNarrow ? column : row)(
          { grow: 1, gap: isNarrow ? 6 : 12, align: 'stretch' },
          ...[0, 1].map((side) => stateBox(sketch, placement, side, form, scene)),
        ),
        others && { ...paragraph(others.text, scale.label, area.width, SOFT), evidence: others.evidence },
        verdict(area.width, sketch),
      ),
    ),
  );
  for (const side of [0, 1]) drawAttempts(sketch, placement, side, scene);
}
