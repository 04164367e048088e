/** Two editors' copies on either side of the stored record, and kube-apiserver's comparison of their versions. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { type Cited, observed, observedAll } from '../../../../protocol/evidence.ts';
import { type Box, type Child, column, row, SPACER } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { statusText } from '../../../trace/api-requests/status-text.ts';
import { APISERVER } from '../../../cluster-model/components/topology.ts';
import type { Field, Tone } from '../../../shapes/poses/pose.ts';
import { bold, centred, code, INK, inkOf, type Scale, TONES, word } from '../../../shapes/basics.ts';
import { imageOf, plain, specOf, usualFields } from '../../../story/poses/fields.ts';
import { defineForm } from '../../declare.ts';
import { flow } from '../../parts/layout.ts';
import { outcomeMark } from '../../parts/marks.ts';
import { etcdPanel, panel, standsFor, titleRow } from '../../parts/panels.ts';
import { fieldRow, paper, stackedField } from '../../parts/records.ts';
import { declaration, type Reading } from './declaration.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { noteOf } from '../cards.ts';
import { type Attempt, type Editor, editorsOf, versionOf } from '../editors.ts';
import { ANSWERED, ARRIVED, drawExchange, drawStorage, exchangeOf } from '../exchange.ts';

const MARKS_MAX = 4;

function fieldsOf({ cluster, t }: Reading, object: KubeObject): readonly Field[] {
  const [{ replicas }, image] = [specOf(object), imageOf(object)];
  return replicas !== undefined && image !== undefined
    ? [plain('replicas', replicas), plain('image', image)]
    : usualFields(object, cluster, t)
        .slice(0, 2)
        .map(({ name, value }) => plain(name, value));
}

interface Sheet extends Cited {
  readonly object: KubeObject;
  /** The fields that differ from this version are marked. */
  readonly base: KubeObject | undefined;
  readonly tone: Tone;
}

function sheetBox(
  reading: Reading,
  { object, base, tone, evidence }: Sheet,
  { scale, isNarrow }: Sketch,
): Box {
  const { key, cluster } = reading;
  const [colour, before] = [cluster.colourOf(cluster.get(key) ?? object), fieldsOf(reading, base ?? object)];
  // At the smallest scale, a field's name and value do not fit on one line.
  const [fieldBox, lettersMax] = scale.lettersMax > 16 ? [fieldRow, 12] : [stackedField, 16];
  return paper(
    { key, evidence, kind: object.kind, name: object.metadata.name ?? '', colour },
    { ...scale, lettersMax: Math.min(scale.lettersMax, 22) },
    row(
      { gap: scale.gap },
      word('resourceVersion', scale.label, 'var(--t2)'),
      SPACER,
      base && versionOf(base) !== versionOf(object) && code(`${versionOf(base)} →`, scale.label, 'var(--t2)'),
      code(versionOf(object), scale.subject * (isNarrow ? 1.1 : 1.5), tone === 'plain' ? INK : TONES[tone]),
    ),
    ...fieldsOf(reading, object).map((field, i) =>
      fieldBox(
        {
          ...field,
          name: elide(field.name, lettersMax),
          look: field.value === before[i]?.value ? 'text' : 'stamp',
        },
        colour,
        { ...scale, lettersMax },
      ),
    ),
  );
}

function editorNameOf(reading: Reading, index: number): string {
  return (
    reading.setting('with:editors')?.split(',')[index] ??
    reading.t('form.conflict.terminal', { n: index + 1 })
  );
}

function editorBox(
  reading: Reading,
  { attempts, copy, evidence }: Editor,
  index: number,
  sketch: Sketch,
): Box {
  const [{ trace, key, cluster, t }, { scale }] = [reading, sketch];
  const name = editorNameOf(reading, index);
  const writes = attempts.filter(({ request }) => request.verb !== 'GET');
  const isSaved = writes.at(-1) === attempts.at(-1) && writes.at(-1)?.code === '200';
  const isCurrent = versionOf(copy) === versionOf(cluster.get(key));
  const state = isCurrent ? 'current' : isSaved ? 'saved' : 'outdated';
  const isJudged = !reading.has('hide:verdict');
  const tone = isJudged ? ({ saved: 'plain', current: 'good', outdated: 'bad' } as const)[state] : 'plain';
  const base = trace
    .objectHistory(key)
    .map(({ object }) => object as KubeObject)
    .find((object) => versionOf(object) === versionOf(copy));
  // The copy is not the record, so it cannot be selected.
  const { target: _target, ...sheet } = sheetBox(reading, { object: copy, base, tone, evidence }, sketch);
  const marks = writes.slice(-MARKS_MAX).map(({ code: own }) => outcomeMark(own === '200', scale.subject));
  return panel(
    { id: `editor:${index}`, grow: 1, width: sketch.isNarrow ? 0 : scale.subject * 12.6 },
    scale,
    titleRow(
      'client',
      name,
      scale,
      SPACER,
      row(
        { gap: 4, cue: ANSWERED, evidence: observedAll(writes.map(({ answer }) => answer)) },
        marks.length > 0 && !sketch.isNarrow && word(t('form.conflict.tries'), scale.label, 'var(--t2)'),
        writes.length > MARKS_MAX && word('…', scale.label),
        ...marks,
      ),
    ),
    { ...sheet, id: `copy:${index}`, paint: sheet.paint && { ...sheet.paint, isDashed: true } } as Box,
    row(
      { height: scale.label * 1.5 },
      reading.has('hide:request') && attempts.at(-1)?.code === '409'
        ? noteOf(statusText('409'), 'bad', scale)
        : isJudged && noteOf(t(`form.conflict.${state}`), tone, scale, ANSWERED),
    ),
  );
}

function comparisonBox({ t }: Reading, attempt: Attempt | undefined, scale: Scale): Child {
  if (attempt === undefined) return false;
  if (attempt.request.verb === 'GET') return noteOf(t('form.conflict.read'), 'plain', scale);
  const isOk = attempt.code !== '409';
  const colour = inkOf(TONES[isOk ? 'good' : 'bad']);
  const figure = (name: 'sent' | 'stored', version: string) =>
    centred(
      {},
      code(version, scale.subject * 1.5, colour),
      word(t(`form.conflict.${name}`), scale.label, 'var(--t2)'),
    );
  return row(
    {
      id: `comparison:${attempt.request.id}`,
      evidence: observed(attempt.request, attempt.answer),
      gap: scale.padding,
      cue: ARRIVED,
    },
    ...(attempt.copy
      ? [
          figure('sent', versionOf(attempt.copy)),
          bold(isOk ? '=' : '≠', scale.subject * 1.8, colour),
          figure('stored', versionOf(attempt.stored)),
        ]
      : []),
    attempt.code === '409' && column({}, noteOf('the object has been modified', 'bad', scale)),
    attempt.code === '200' && column({}, noteOf(t('form.conflict.written'), 'good', scale)),
  );
}

export const conflictForm = defineForm(declaration, (reading) => {
  const { key, cluster } = reading;
  const stored = cluster.get(key);
  if (stored === undefined) return undefined;
  const editors = editorsOf(reading, stored);
  const attempts = editors.flatMap((one) => one.attempts).toSorted((a, b) => a.request.atUs - b.request.atUs);
  const latest = reading.has('hide:request') ? undefined : attempts.at(-1);
  const hasWritten = latest?.code === '200' && latest.request.verb !== 'GET';
  const base = hasWritten ? latest.stored : undefined;
  const exchange = latest && exchangeOf(reading, latest.request);

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const [left, right] = editors.map((editor, i) => editorBox(reading, editor, i, sketch));
    const store = etcdPanel(
      scale,
      { grow: isNarrow ? 0 : 1, width: scale.subject * 14 },
      {
        ...sheetBox(
          reading,
          { object: stored, base, tone: 'plain', evidence: cluster.evidenceOf(key) },
          sketch,
        ),
        cue: ARRIVED,
      },
    );
    const server = panel(
      {
        id: 'apiserver',
        target: standsFor(APISERVER),
        justify: 'centre',
        padding: [2, scale.padding],
        height: scale.subject * 3.4,
      },
      scale,
      flow(
        sketch,
        { gap: scale.gap, height: isNarrow ? scale.subject * 5 : 0 },
        row({ width: scale.subject * 13 }, titleRow('apiserver', APISERVER, scale)),
        comparisonBox(reading, latest, scale),
      ),
    );
    const [cards, gap] = [
      { gap: scale.gap * 2, align: 'stretch' } as const,
      row({ height: scale.subject * (isNarrow ? 3 : 2.3) }),
    ];
    sketch.fill(
      isNarrow
        ? column({ justify: 'centre' }, store, row({ height: 24 }), server, gap, row(cards, left, right))
        : column({ justify: 'centre' }, row(cards, left, store, right), gap, server),
    );
    drawStorage(sketch, exchange, ARRIVED, reading.t('form.conflict.write'));
    if (exchange === undefined) return;
    const from = sketch.rectOf(`editor:${editors.findIndex((one) => one.attempts.at(-1) === latest)}`);
    const answer = exchange.response;
    const response = answer && !isNarrow ? { ...answer, verb: statusText(answer.verb) } : answer;
    // The arrows move inward, so that their labels stay on the canvas.
    const to = sketch.rectOf('apiserver');
    const inset = isNarrow ? 0 : scale.subject * 3;
    drawExchange(
      sketch,
      from,
      { ...to, x: to.x + inset, width: to.width - 2 * inset },
      { ...exchange, response },
    );
  };
});
