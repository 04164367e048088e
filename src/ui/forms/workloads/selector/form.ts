/** A selector as an outline around the Pods that match it. A workload also counts them, and owns them. */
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
import { elide } from '../../../diagram/measure-text.ts';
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
import { valueBox } from '../../../shapes/records/record.ts';
import { ANCHORS, cueOf, type Sketch } from '../../../shapes/sketch.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { trailLabel } from '../../../shapes/trail-label.ts';
import { plain } from '../../../story/poses/fields.ts';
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

const tagBox = (label: string, colour: string, scale: Scale): Box =>
  valueBox({ ...plain('', label), look: 'label' }, colour, scale);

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
      { ...tagBox(pod.label, colour, small), id: `tag:${pod.key}` },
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
      { id: 'matching', paint, grow: Number(!isNarrow) },
      [...podCells(sketch, reading, inside, colour, max), ...missingCells(sketch, reading, desired - count)],
      row(
        { gap: scale.gap, justify: 'centre' },
        bold(
          t(inside.length > 0 ? 'form.selector.matches' : 'form.selector.none'),
          scale.subject,
          inkOf(colour),
        ),
        tagBox(text, colour, scale),
      ),
    ),
    name !== undefined &&
      group(
        { id: 'planned' },
        [
          centred(
            { gap: scale.gap },
            podBlock({ ...planned, name }, scale, '', podSizeOf(sketch)),
            tagBox(text, colour, scale),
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
  const { object, desired, count, was, changeCount } = selection;
  const tone = TONES[count === desired ? 'good' : 'warning'];
  const cue = changeCount > 0 && { cue: cueOf({ index: changeCount - 1, count: changeCount }) };
  return panel(
    { id: 'controllers', justify: 'centre', width: isNarrow ? 0 : scale.subject * 16 },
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
    was !== undefined &&
      centred({ paint: HIGHLIGHT, ...cue }, bold(t('form.selector.was', { was, count }), scale.subject)),
  );
}

function drawOwnership(
  sketch: Sketch,
  { key, t }: Reading,
  pods: readonly Candidate[],
  colour: string,
): void {
  const record = sketch.rectOf(recordId(key));
  const [x, y] = [centreOf(record).x, bottomOf(record) + sketch.scale.label * 1.8];
  for (const pod of pods) {
    const block = sketch.rectOf(podId(pod.key));
    const end = point(centreOf(block).x, block.y);
    sketch.wire(`owns:${pod.key}`, [point(x, bottomOf(record)), point(x, y), point(end.x, y), end], {
      colour,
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

function drawVerbs(sketch: Sketch, { t }: Reading, { key, turns }: Candidate): void {
  const scale = sketch.isNarrow ? sketch.scale : { ...sketch.scale, subject: sketch.scale.label };
  const block = sketch.rectOf(podId(key));
  const labels = turns.map(({ verb, ...turn }) => ({
    ...trailLabel(turn.index, t(`form.selector.${verb}`), verb === 'delete' ? TONES.bad : INK, scale),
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
            fieldRow(
              { ...plain('selector', isNarrow ? elide(text, 13) : text), look: 'label' },
              colour,
              scale,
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
      colour,
    );
    for (const pod of shown) drawVerbs(sketch, reading, pod);
  };
});
