/** A selector as an outline around the Pods that match it. A workload also counts them, and owns them. */
import { allOf, inferred } from '../../../../protocol/evidence.ts';
import {
  type Box,
  type BoxOptions,
  type Child,
  column,
  firstFitting,
  row,
  SPACER,
} from '../../../diagram/box.ts';
import { bottomOf, centreOf, point } from '../../../diagram/geometry.ts';
import {
  bold,
  centred,
  INK,
  inkOf,
  QUIET,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { ANCHORS, cueOf, type Sketch } from '../../../shapes/sketch.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { trailLabel } from '../../../shapes/trail-label.ts';
import { plain } from '../../../story/poses/fields.ts';
import { tag } from '../../api/manifest/pieces.ts';
import { defineForm } from '../../declare.ts';
import { flow } from '../../parts/layout.ts';
import { figure, HIGHLIGHT } from '../../parts/marks.ts';
import { panel } from '../../parts/panels.ts';
import { foldPods, morePods, podBlock } from '../../parts/pods.ts';
import { fieldRow, paper } from '../../parts/records.ts';
import { recordOf } from '../history.ts';
import { declaration, type Reading } from './declaration.ts';
import { type Candidate, readSelection, type Selection } from './read-selection.ts';

const INSIDE_MAX = 5;
const OUTSIDE_MAX = 2;
const MISSING_MAX = 2;

const tagOf =
  (look: 'filled' | 'hollow') =>
  (content: string, colour: string, { subject, lettersMax }: Scale): Box =>
    tag(content, { size: subject, widthMax: subject * (lettersMax * 0.6 + 1.5) }, colour, look);
const [selectorTag, labelTag] = [tagOf('filled'), tagOf('hollow')];

const podSizeOf = ({ scale, isNarrow }: Sketch) => ({
  width: scale.subject * (isNarrow ? 5.4 : 6.2),
  height: scale.subject * (isNarrow ? 3.6 : 4.4),
});

/** The Pods that the step points at or changes get a place first, and other deleted ones last. */
function podCells(
  sketch: Sketch,
  { t }: Reading,
  pods: readonly Candidate[],
  colour: string,
  max: number,
): readonly Child[] {
  const { scale, isNarrow } = sketch;
  const small = { ...scale, subject: isNarrow ? 13 : scale.subject * 0.85 + 2, lettersMax: 16 };
  const isLast = ({ state }: Candidate) => Number(pods.length > max && state === 'off');
  const ordered = pods.toSorted((a, b) => isLast(a) - isLast(b));
  const [shown, folded] = foldPods(
    ordered.map((pod) => ({ ...pod, pod, isSubject: pod.isSubject || pod.turns.length > 0 })),
    max,
  );
  const cells = shown.map(({ pod, turns: [first] }) =>
    column(
      { gap: scale.gap, align: 'centre', ...(first?.verb === 'create' && { cue: cueOf(first) }) },
      podBlock(pod, scale, pod.note, podSizeOf(sketch)),
      { ...labelTag(pod.label, colour, small), id: `tag:${pod.key}` },
    ),
  );
  return [...cells, morePods(folded, scale, t, { height: podSizeOf(sketch).height })];
}

function missingCells(sketch: Sketch, { t }: Reading, count: number): readonly Box[] {
  const paint = surface(tint(TONES.warning), {
    stroke: TONES.warning,
    strokeWidth: 2,
    isDashed: true,
    radius: 9,
  });
  const isFolded = count > MISSING_MAX;
  const text = isFolded ? t('form.selector.missing', { count }) : t('stage.noPod');
  return Array.from({ length: isFolded ? 1 : Math.max(0, count) }, (_, i) =>
    centred(
      { id: `missing:${i}`, ...podSizeOf(sketch), paint },
      bold(text, sketch.scale.label, inkOf(TONES.warning)),
    ),
  );
}

/** The Pods inside the selector, the one that a question supposes, and those outside. */
function groupsBox(sketch: Sketch, reading: Reading, selection: Selection, max: number): Box {
  const [{ scale, isNarrow }, { t }] = [sketch, reading];
  const { candidates, colour, text, desired = 0, count } = selection;
  const [inside, outside] = [
    candidates.filter((pod) => pod.isMatch),
    candidates.filter((pod) => !pod.isMatch),
  ];
  const name = reading.setting('with:pod');
  const group = (options: BoxOptions, cells: readonly Child[], caption: Box) =>
    column(
      { gap: scale.padding, padding: isNarrow ? 4 : scale.padding * 1.3, justify: 'end', ...options },
      row(
        {
          gap: isNarrow ? 3 : scale.padding * 1.6,
          justify: 'centre',
          align: 'start',
          height: scale.subject * 4,
        },
        ...cells,
      ),
      caption,
    );
  const remark = (words: string) =>
    centred({ height: isNarrow ? 0 : scale.subject * 1.4 }, bold(words, scale.label, 'var(--t2)'));
  const paint = surface(tint(colour, 0.09), { stroke: colour, strokeWidth: 2.5, isDashed: true, radius: 22 });
  const planned = {
    key: 'planned',
    evidence: inferred('supposed'),
    app: '',
    colour,
    state: 'off',
    isOutdated: false,
    isSubject: false,
  } as const;
  return flow(
    sketch,
    { gap: isNarrow ? scale.subject * 2.2 : scale.padding },
    group(
      {
        id: 'matching',
        paint,
        grow: Number(!isNarrow),
        ...(reading.has('with:match') && { gap: scale.subject * 2 }),
      },
      [...podCells(sketch, reading, inside, colour, max), ...missingCells(sketch, reading, desired - count)],
      row(
        { gap: scale.gap, justify: 'centre' },
        bold(
          t(inside.length > 0 ? 'form.selector.matches' : 'form.selector.none'),
          scale.subject,
          inkOf(colour),
        ),
        { ...selectorTag(text, colour, scale), id: 'selector' },
      ),
    ),
    name !== undefined &&
      group(
        { id: 'planned' },
        [
          centred(
            { gap: scale.gap },
            podBlock({ ...planned, name }, scale, '', podSizeOf(sketch)),
            labelTag(text, colour, scale),
          ),
        ],
        remark(t('form.gateway.absent')),
      ),
    outside.length > 0 &&
      group(
        { id: 'others' },
        podCells(sketch, reading, outside, QUIET, max < INSIDE_MAX && !isNarrow ? 1 : OUTSIDE_MAX),
        remark(t('form.selector.others')),
      ),
  );
}

function controllerPanel({ scale, isNarrow }: Sketch, { t }: Reading, selection: Selection): Box {
  const { object, desired, was, surplus, changeCount } = selection;
  const count = selection.count + surplus;
  const remark =
    surplus > 0
      ? t('form.selector.surplus', { count: surplus })
      : was !== undefined && t('form.selector.was', { was, count });
  const evidence = allOf(selection.evidence, ...selection.candidates.map((pod) => pod.evidence));
  const tone = TONES[count === desired ? 'good' : 'warning'];
  const cue = changeCount > 0 && { cue: cueOf({ index: changeCount - 1, count: changeCount }) };
  return panel(
    { id: 'controllers', evidence, justify: 'centre', width: isNarrow ? 0 : scale.subject * 16 },
    scale,
    bold(t('stage.controller', { kind: object.kind ?? '' }), scale.label, 'var(--t2)'),
    row(
      { gap: scale.padding, justify: 'centre', align: 'start' },
      figure(String(desired), t('stage.desired'), INK, scale),
      row(
        { gap: scale.padding, align: 'start', ...cue },
        figure(count === desired ? '=' : '≠', '', tone, scale),
        figure(String(count), t('form.selector.matching'), tone, scale),
      ),
    ),
    remark !== false && centred({ paint: HIGHLIGHT, ...cue }, bold(remark, scale.subject)),
  );
}

const isSurplus = ({ turns }: Candidate): boolean => turns.at(-1)?.verb === 'delete';

function drawOwnership(
  sketch: Sketch,
  { key, t }: Reading,
  pods: readonly Candidate[],
  { colour, evidence }: Selection,
): void {
  const record = sketch.rectOf(recordId(key));
  const [x, y] = [centreOf(record).x, bottomOf(record) + sketch.scale.label * 1.8];
  // The red line to a surplus Pod lies beneath the others where they overlap.
  for (const pod of pods.toSorted((a, b) => Number(isSurplus(b)) - Number(isSurplus(a)))) {
    const block = sketch.rectOf(podId(pod.key));
    const end = point(centreOf(block).x, block.y);
    sketch.wire(`owns:${pod.key}`, [point(x, bottomOf(record)), point(x, y), point(end.x, y), end], {
      colour: isSurplus(pod) ? TONES.bad : colour,
      evidence: allOf(evidence, pod.evidence),
      isHeadless: true,
    });
  }
  if (pods.length > 0)
    sketch.label(
      'owns',
      word(t('stage.owns'), sketch.scale.label, inkOf(colour)),
      point(x + 8, y - 4),
      [0, 1],
    );
}

/** From the selector to each label that it matches. */
function drawMatches(sketch: Sketch, pods: readonly Candidate[], { colour, evidence }: Selection): void {
  const selector = sketch.rectOf('selector');
  const [{ x }, y] = [centreOf(selector), selector.y - sketch.scale.subject * 0.7];
  for (const { key, evidence: pod } of pods.filter(({ isMatch }) => isMatch)) {
    const label = sketch.rectOf(`tag:${key}`);
    const end = point(centreOf(label).x, bottomOf(label));
    const points = [point(x, selector.y), point(x, y), point(end.x, y), end];
    sketch.wire(`matches:${key}`, points, { colour, width: 3, evidence: allOf(evidence, pod) });
  }
}

function drawVerbs(sketch: Sketch, { t }: Reading, { key, turns }: Candidate): void {
  const scale = sketch.isNarrow ? sketch.scale : { ...sketch.scale, subject: sketch.scale.label };
  const block = sketch.rectOf(podId(key));
  const labels = turns.map(({ verb, evidence, ...turn }) => ({
    ...trailLabel(
      turn.index,
      t(`form.selector.${verb}`),
      verb === 'delete' ? TONES.bad : INK,
      scale,
      evidence,
    ),
    cue: cueOf(turn) - 0.1,
  }));
  if (labels.length > 0)
    sketch.label(
      `verbs:${key}`,
      centred({ gap: 2 }, ...labels),
      point(centreOf(block).x, block.y - 4),
      ANCHORS.bottom,
    );
}

export const selectorForm = defineForm(declaration, (reading) => {
  const selection = readSelection(reading);
  if (selection === undefined) return undefined;
  const { object, colour, text, desired, candidates } = selection;
  const isCrowded = candidates.filter((pod) => pod.isMatch).length > INSIDE_MAX;

  return (sketch) => {
    const { scale, isNarrow, area } = sketch;
    // A few Pods get smaller text before any of them folds away.
    const fewest = scale.subject === SMALL.subject ? 1 : isCrowded ? 3 : INSIDE_MAX;
    const counts = Array.from({ length: INSIDE_MAX - fewest + 1 }, (_, i) => INSIDE_MAX - i);
    sketch.fill(
      column(
        {},
        row(
          { gap: scale.padding, align: 'stretch', justify: 'centre' },
          paper(
            recordOf(reading.key, object, colour),
            scale,
            row(
              { gap: scale.gap * 2 },
              word('selector', scale.label, 'var(--t2)'),
              SPACER,
              selectorTag(text, colour, isNarrow ? { ...scale, lettersMax: 12 } : scale),
            ),
            desired !== undefined && fieldRow(plain('replicas', desired), colour, scale),
          ),
          ...(desired === undefined ? [] : [SPACER, controllerPanel(sketch, reading, selection)]),
        ),
        row({ grow: 1, height: scale.label * (isNarrow ? 5 : 5.4) }),
        firstFitting(counts, { width: area.width }, (max) => groupsBox(sketch, reading, selection, max)),
      ),
    );
    const shown = candidates.filter(({ key }) => sketch.items.some(({ id }) => id === podId(key)));
    drawOwnership(
      sketch,
      reading,
      shown.filter(({ isOwned }) => isOwned),
      selection,
    );
    if (reading.has('with:match')) drawMatches(sketch, shown, selection);
    for (const pod of shown) drawVerbs(sketch, reading, pod);
  };
});
