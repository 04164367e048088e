/** A selector as an outline around the Pods that match it. A workload also counts them, and owns them. */
import { controllerOf } from '../../../../kube/api/owner-references.ts';
import type { KubeObject, LabelSelector } from '../../../../kube/json/value.ts';
import { formatLabelSelector, matchesLabelSelector } from '../../../../kube/notation/labels.ts';
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import { selectorAt } from '../../../../kube/relations/selectors.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { type Box, column, row, SPACER } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point } from '../../../diagram/geometry.ts';
import {
  bold,
  centred,
  INK,
  inkOf,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { valueBox } from '../../../shapes/records/record.ts';
import { trailLabel } from '../../../shapes/trail-label.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { plain, specOf } from '../../../story/poses/fields.ts';
import { shortLabels } from '../../../story/poses/names.ts';
import { defineForm } from '../../declare.ts';
import { figure, HIGHLIGHT } from '../../parts/marks.ts';
import { panel } from '../../parts/panels.ts';
import { type FormPod, formPodOf, podBlock } from '../../parts/pods.ts';
import { fieldRow, paper } from '../../parts/records.ts';
import { declaration, type Reading } from './declaration.ts';
import { ANCHORS, cueOf, type Sketch, type Turn } from '../../../shapes/sketch.ts';

const INSIDE_MAX = 5;
const OUTSIDE_MAX = 2;

type Verb = 'create' | 'adopt' | 'release' | 'delete';

interface Change {
  readonly key: string;
  readonly verb: Verb;
}

interface Candidate extends FormPod {
  readonly labels: string;
  readonly isMatch: boolean;
  readonly isOwned: boolean;
  readonly isGone: boolean;
}

interface Selection {
  readonly selects: (pod: Pod) => boolean;
  readonly owns: (pod: Pod | undefined) => boolean;
  readonly prefix: string;
}

function selectorOf(key: string, object: KubeObject): LabelSelector | undefined {
  const selector = selectorAt({ key, object }, 'spec.selector');
  return object.kind === 'Service' && selector ? ({ matchLabels: selector } as LabelSelector) : selector;
}

function verbOf(before: Pod | undefined, after: Pod | undefined, { owns }: Selection): Verb | undefined {
  // A Pod without a node has no grace period.
  if (after === undefined) return owns(before) && !before?.metadata.deletionTimestamp ? 'delete' : undefined;
  if (owns(after) && !owns(before)) return before === undefined ? 'create' : 'adopt';
  if (owns(before) && !owns(after)) return 'release';
  return owns(after) && after.metadata.deletionTimestamp && !before?.metadata.deletionTimestamp
    ? 'delete'
    : undefined;
}

/** What the owner did during the step, every count that it met, and the last version of each Pod. */
function changesOf({ trace, sinceUs, us }: Reading, selection: Selection) {
  const pods = new Map(
    trace.objectsAt(sinceUs, selection.prefix).map(({ key, object }) => [key, object as Pod]),
  );
  const gone = new Set<string>();
  const count = () =>
    [...pods].filter(([key, pod]) => !gone.has(key) && isPodActive(pod) && selection.selects(pod)).length;
  const [changes, counts] = [[] as Change[], [] as number[]];
  for (const { key, object } of trace.objectWrites.slice(trace.objectEpoch(sinceUs), trace.objectEpoch(us))) {
    if (!key.startsWith(selection.prefix)) continue;
    const after = (object ?? undefined) as Pod | undefined;
    const verb = verbOf(pods.get(key), after, selection);
    if (verb) changes.push({ key, verb });
    if (after) pods.set(key, after);
    else gone.add(key);
    counts.push(count());
  }
  for (const key of gone) if (changes.every((change) => change.key !== key)) pods.delete(key);
  return { changes, counts, pods, gone, count: count() };
}

const tagBox = (labels: string, isMatch: boolean, colour: string, scale: Scale): Box =>
  valueBox({ ...plain('', labels), look: 'label' }, isMatch ? colour : QUIET, scale);

function drawOwnership(
  sketch: Sketch,
  key: string,
  colour: string,
  pods: readonly Candidate[],
  owns: string,
): void {
  const record = sketch.rectOf(recordId(key));
  const [x, y] = [centreOf(record).x, bottomOf(record) + sketch.scale.label * 1.8];
  for (const pod of pods.filter(({ isOwned, isGone }) => isOwned && !isGone)) {
    const block = sketch.rectOf(podId(pod.key));
    const end = point(centreOf(block).x, block.y);
    sketch.wire(`owns:${pod.key}`, [point(x, bottomOf(record)), point(x, y), point(end.x, y), end], {
      colour,
    });
  }
  if (pods.some(({ isOwned }) => isOwned))
    sketch.label('owns', word(owns, sketch.scale.label, inkOf(colour)), point(x + 8, y - 4), [0, 1]);
}

const podSizeOf = ({ scale, isNarrow }: Sketch) => ({
  width: scale.subject * (isNarrow ? 5.4 : 6.2),
  height: scale.subject * (isNarrow ? 3.6 : 4.4),
});

/** A Pod that a question supposes. */
const plannedCell = (name: string, labels: string, colour: string, sketch: Sketch): Box =>
  centred(
    { gap: sketch.scale.gap },
    podBlock(
      { key: 'planned', name, app: '', colour, state: 'off', isOutdated: false, isSubject: false },
      sketch.scale,
      '',
      podSizeOf(sketch),
    ),
    tagBox(labels, true, colour, sketch.scale),
  );

function drawVerbs(
  sketch: Sketch,
  shown: readonly Candidate[],
  turnsOf: (pod: Candidate) => readonly (Turn & { verb: Verb })[],
  { t }: Reading,
): void {
  const { scale, isNarrow } = sketch;
  for (const pod of shown) {
    const block = sketch.rectOf(podId(pod.key));
    const labels = turnsOf(pod).map((turn) => ({
      ...trailLabel(
        turn.index,
        t(`form.selector.${turn.verb}`),
        turn.verb === 'delete' ? TONES.bad : INK,
        isNarrow ? scale : { ...scale, subject: scale.label },
      ),
      cue: cueOf(turn) - 0.1,
    }));
    if (labels.length > 0)
      sketch.label(
        `verbs:${pod.key}`,
        centred({ gap: 2 }, ...labels),
        point(centreOf(block).x, block.y - 4),
        ANCHORS.bottom,
      );
  }
}

export const selectorForm = defineForm(declaration, (reading) => {
  const { key, cluster, t } = reading;
  const object = cluster.get(key);
  const selector = object && selectorOf(key, object);
  if (object === undefined || selector === undefined) return undefined;
  const { name = '', namespace, uid } = object.metadata;
  const selection: Selection = {
    prefix: `pods/${namespace}/`,
    selects: (pod) => matchesLabelSelector(selector, pod.metadata.labels),
    owns: (pod) => pod !== undefined && controllerOf(pod)?.uid === uid,
  };
  const { changes, counts, pods, gone, count } = changesOf(reading, selection);
  const colour = cluster.colourOf(object);
  const [labelKey = ''] = Object.keys(selector.matchLabels ?? {});
  // A new Pod keeps its place in the next step.
  const byAge = [...pods].toSorted(
    ([a, one], [b, other]) =>
      (one.metadata.creationTimestamp ?? '').localeCompare(other.metadata.creationTimestamp ?? '') ||
      a.localeCompare(b),
  );
  const candidates = byAge.map(([podKey, pod]): Candidate => {
    const isGone = gone.has(podKey) || !isPodActive(pod);
    const value = pod.metadata.labels?.[labelKey];
    return {
      ...formPodOf(pod, reading),
      // A relabelled Pod is still the same Pod.
      ...(pod.metadata.name?.startsWith(name) && { colour }),
      ...(isGone && { state: 'off' }),
      app: '',
      isGone,
      isMatch: selection.selects(pod),
      isOwned: selection.owns(pod),
      labels: value === undefined ? t('form.selector.noLabel') : shortLabels(`${labelKey}=${value}`),
    };
  });
  const desired = object.kind === 'Service' ? undefined : (specOf(object).replicas ?? 1);
  const was = counts.findLast((one) => one !== count);
  const text = shortLabels(formatLabelSelector(selector));
  const [inside, outside] = [true, false].map((isMatch) =>
    candidates.filter((pod) => pod.isMatch === isMatch),
  ) as [Candidate[], Candidate[]];
  const planned = reading.setting('with:pod');
  const turnsOf = (pod: Candidate) =>
    changes.flatMap(({ key: own, verb }, index): (Turn & { verb: Verb })[] =>
      own === pod.key ? [{ verb, index, count: changes.length }] : [],
    );

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const size = podSizeOf(sketch);
    const cell = (pod: Candidate) => {
      const turns = turnsOf(pod);
      const note = pod.isGone
        ? t('stage.gone')
        : desired !== undefined && !pod.isOwned
          ? t('form.selector.noOwner')
          : '';
      return column(
        { gap: scale.gap, align: 'centre', ...(turns[0]?.verb === 'create' && { cue: cueOf(turns[0]) }) },
        podBlock(pod, scale, note, size),
        {
          ...tagBox(pod.labels, pod.isMatch, colour, {
            ...scale,
            subject: isNarrow ? 13 : scale.subject * 0.85 + 2,
          }),
          id: `tag:${pod.key}`,
        },
      );
    };
    const rest = (all: readonly Candidate[], max: number) =>
      all.length > max && bold(`+${all.length - max}`, scale.subject, QUIET);
    const missing = Array.from({ length: Math.min(2, Math.max(0, (desired ?? 0) - count)) }, (_, i) =>
      centred(
        {
          id: `missing:${i}`,
          ...size,
          paint: surface(tint(TONES.warning), {
            stroke: TONES.warning,
            strokeWidth: 2,
            isDashed: true,
            radius: 9,
          }),
        },
        bold(t('stage.noPod'), scale.label, inkOf(TONES.warning)),
      ),
    );
    const group = (
      id: string,
      cells: readonly (Box | false)[],
      caption: Box,
      paint: Box['paint'],
      grow: number,
    ) =>
      column(
        {
          id,
          grow,
          gap: scale.padding,
          padding: isNarrow ? 4 : scale.padding * 1.3,
          justify: 'end',
          ...(paint && { paint }),
        },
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
    const tone = TONES[count === desired ? 'good' : 'warning'];
    const cue =
      changes.length > 0 ? { cue: cueOf({ index: changes.length - 1, count: changes.length }) } : {};
    const controllerBox = (wanted: number) =>
      panel(
        { id: 'controllers', justify: 'centre', width: isNarrow ? 0 : scale.subject * 16 },
        scale,
        bold(t('stage.controller', { kind: object.kind ?? '' }), scale.label, 'var(--t2)'),
        row(
          { gap: scale.padding, justify: 'centre', align: 'start' },
          figure(String(wanted), t('stage.desired'), INK, scale),
          row(
            { gap: scale.padding, align: 'start', ...cue },
            figure(count === wanted ? '=' : '≠', '', tone, scale),
            figure(String(count), t('form.selector.matching'), tone, scale),
          ),
        ),
        was !== undefined &&
          changes.length > 0 &&
          centred({ paint: HIGHLIGHT, ...cue }, bold(t('form.selector.was', { was, count }), scale.subject)),
      );
    sketch.fill(
      column(
        {},
        row(
          { gap: scale.padding, align: 'stretch', justify: 'centre' },
          paper(
            { key, kind: object.kind ?? '', name, colour },
            scale,
            fieldRow({ ...plain('selector', text), look: 'label' }, colour, scale),
            desired !== undefined && fieldRow(plain('replicas', desired), colour, scale),
          ),
          desired !== undefined && SPACER,
          desired !== undefined && controllerBox(desired),
        ),
        row({ grow: 1, height: scale.label * (isNarrow ? 5 : 5.4) }),
        (isNarrow ? column : row)(
          { gap: isNarrow ? scale.subject * 2.2 : scale.padding, align: 'stretch' },
          group(
            'matching',
            [...inside.slice(0, INSIDE_MAX).map(cell), ...missing, rest(inside, INSIDE_MAX)],
            row(
              { gap: scale.gap, justify: 'centre' },
              bold(t('form.selector.matches'), scale.subject, inkOf(colour)),
              tagBox(text, true, colour, scale),
            ),
            surface(tint(colour, 0.09), { stroke: colour, strokeWidth: 2.5, isDashed: true, radius: 22 }),
            isNarrow ? 0 : 1,
          ),
          planned !== undefined &&
            group(
              'planned',
              [plannedCell(planned, text, colour, sketch)],
              centred(
                { height: scale.subject * 1.4 },
                bold(t('form.gateway.absent'), scale.label, 'var(--t2)'),
              ),
              undefined,
              0,
            ),
          outside.length > 0 &&
            group(
              'others',
              [...outside.slice(0, OUTSIDE_MAX).map(cell), rest(outside, OUTSIDE_MAX)],
              row(
                { justify: 'centre', height: isNarrow ? 0 : scale.subject * 1.4 },
                bold(t('form.selector.others'), scale.label, 'var(--t2)'),
              ),
              undefined,
              0,
            ),
        ),
      ),
    );
    const shown = [...inside.slice(0, INSIDE_MAX), ...outside.slice(0, OUTSIDE_MAX)];
    drawOwnership(sketch, key, colour, shown, t('stage.owns'));
    drawVerbs(sketch, shown, turnsOf, reading);
  };
});
