/** The client reads the stored records, compares them with what it wants, and changes no value. */
import { counted, type Evidence } from '../../../protocol/evidence.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, column, row } from '../../diagram/box.ts';
import { bottomOf, lerpPoint, type Point, point, rightOf } from '../../diagram/geometry.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { apiserverPanel, etcdPanel } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import {
  bold,
  centred,
  clipped,
  code,
  GROUND,
  inkOf,
  LINE,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { cueOf, type Drawing, type Sketch } from '../../shapes/sketch.ts';
import { recordPaint } from '../../shapes/things/record.ts';
import { type OutputLine, wrapCode } from '../parts/output.ts';
import { drawPlaces, foldedNodesWidthOf, INSET } from '../parts/places.ts';
import { clientPanel, outputBox } from '../parts/terminal.ts';
import { absencePill, passedGates, REQUEST_COLOUR, roomFor } from '../parts/trails.ts';
import { ANSWERED_AT, fieldBox, type NamedRecord, recordBox, recordHeading } from './boxes.ts';
import type { EqualField } from './equal-fields.ts';
import type { Label } from './request.ts';

const ROWS_MAX = 4;
const STORED_MAX = 3;
const TRAILS = ['request', 'response', 'patch'];

export interface Comparison {
  readonly cluster: Snapshot;
  readonly t: Translate;
  readonly client: string;
  /** The file or the words that say what is desired. */
  readonly source: string;
  readonly isApply: boolean;
  /** Some patches were not empty, although they changed nothing. */
  readonly hasPatches?: boolean;
  readonly records: readonly NamedRecord[];
  /** Of the only record. Several records are compared as wholes. */
  readonly fields: readonly EqualField[];
  /** One field of each of several records, by key. */
  readonly samples: ReadonlyMap<string, EqualField | undefined>;
  /** What each side of the comparison rests on. */
  readonly sides: Readonly<Record<'desired' | 'actual', Evidence | undefined>>;
  readonly request: Label;
  readonly response: Label;
  readonly lines: readonly OutputLine[];
  /** The bookkeeping field that is written although every value is equal. */
  readonly recorded?: string;
  /** The write removes that field. */
  readonly isRemoved?: boolean;
  /** The write of kubectl's annotation, which follows the comparison, and whether the record had one. */
  readonly patch?: (Label & { readonly isFirst: boolean }) | undefined;
}

/** When the record arrives. */
const comparedAt = ({ patch }: Comparison): number => cueOf({ index: 1, count: patch ? 3 : 2 });

/** Inside a card, its evidence covers the count. */
const moreBox = (n: number, t: Translate, { label }: Scale, evidence?: Evidence): Box | false =>
  n > 0 && { ...word(t('replay.unchanged.more', { n }), label, 'var(--t2)'), evidence };

function sideBox(
  side: 'desired' | 'actual',
  comparison: Comparison,
  scale: Scale,
  width: number,
  count: number,
): Box {
  const { t, records, fields, samples, source, patch } = comparison;
  const [first] = records;
  const inner = width - 6 * scale.gap;
  const contents =
    fields.length > 0
      ? fields.map(({ name, value }) => fieldBox(name, value, scale, inner))
      : records.map((record) => {
          const sample = records.length <= STORED_MAX && scale.subject >= 16 && samples.get(record.key);
          return column(
            {},
            recordHeading(record, scale, inner),
            sample && fieldBox(sample.name, sample.value, scale, inner),
          );
        });
  const isActual = side === 'actual';
  const heading = first && fields.length > 0 ? `${first.kind} ${first.name}` : t('replay.unchanged.stored');
  const titles = [source, heading].map((title) =>
    wrapCode(title, { size: scale.label, isBold: true }, inner, 2).map((line) =>
      clipped(line, scale.label, inner + 1, 'var(--t2)', true),
    ),
  );
  const annotation = isActual ? (patch?.isFirst ? 'none' : 'older') : 'current';
  // The rows of both sides run level.
  const headingHeight = Math.max(...titles.map((lines) => column({}, ...lines).height));
  const paint =
    isActual && first
      ? recordPaint({ ...first, isCopy: true })
      : surface(GROUND, { stroke: LINE, strokeWidth: 1.6 });
  return column(
    { id: side, width, gap: scale.gap, padding: scale.gap, paint: INSET },
    bold(t(`replay.unchanged.${side}`), scale.subject),
    column(
      {
        grow: 1,
        gap: scale.gap,
        padding: scale.gap,
        paint,
        evidence: comparison.sides[side],
        ...(isActual && { cue: comparedAt(comparison) - 0.06 }),
      },
      column({ height: headingHeight }, ...(titles[Number(isActual)] ?? [])),
      ...contents
        .slice(0, count)
        .map((content) =>
          column(
            { grow: 1, justify: 'centre', padding: scale.gap, paint: surface(tint(TONES.good, 0.13)) },
            content,
          ),
        ),
      moreBox(contents.length - count, t, scale),
      patch &&
        column(
          { padding: scale.gap, paint: surface(tint(TONES.warning, 0.16)) },
          clipped(
            t(`replay.unchanged.annotation.${annotation}`),
            scale.label,
            inner,
            inkOf(TONES.warning),
            true,
          ),
        ),
    ),
  );
}

const signBox = (sign: string, colour: string, size: number): Box =>
  centred(
    {
      width: size,
      height: size,
      paint: surface(tint(colour, 0.16), { stroke: colour, strokeWidth: 2.4, radius: size }),
    },
    code(sign, size * 0.7, inkOf(colour)),
  );

function verdictBox(comparison: Comparison, { scale, isNarrow }: Sketch): Box {
  const { t, isApply, recorded, patch } = comparison;
  const options = { id: 'verdict', gap: scale.gap, cue: comparedAt(comparison) };
  // The values and the annotation each get a sign, level with their rows.
  if (patch)
    return centred(
      { ...options, padding: [2 * scale.gap, scale.gap] },
      row({ height: scale.subject * 2.5 }),
      centred({ grow: 1 }, signBox('=', TONES.good, scale.label * 2)),
      signBox('≠', TONES.warning, scale.label * 2),
    );
  return centred(
    { ...options, padding: [0, scale.gap] },
    signBox('=', TONES.good, scale.subject * 2.4),
    bold(t('replay.unchanged.equal'), scale.subject, inkOf(TONES.good)),
    isApply &&
      !isNarrow &&
      centred(
        {},
        ...t(recorded || comparison.hasPatches ? 'replay.unchanged.values' : 'replay.unchanged.emptyPatch')
          .split(' ')
          .map((one) => bold(one, scale.label)),
      ),
  );
}

function clientBox(comparison: Comparison, sketch: Sketch, width: number, height: number): Box {
  const { scale } = sketch;
  const { client, lines, fields, records, t } = comparison;
  const verdict = verdictBox(comparison, sketch);
  const inner = width - 2 * scale.padding;
  const output = outputBox({ lines, t }, scale, { width: inner, height: height * 0.24, cue: ANSWERED_AT });
  const boxOf = (count: number) => {
    const side = (name: 'desired' | 'actual') =>
      sideBox(name, comparison, scale, (inner - verdict.width) / 2, count);
    return clientPanel(
      client,
      scale,
      {
        width,
        height: Math.min(
          height,
          scale.subject * (10 + 3 * Math.min(count, Math.max(fields.length, records.length))),
        ),
      },
      row({ grow: 1, align: 'stretch' }, side('desired'), verdict, side('actual')),
      output,
    );
  };
  let count = ROWS_MAX;
  while (count > (comparison.patch ? 1 : 2) && boxOf(count).height > height) count -= 1;
  return boxOf(count);
}

const recordedBox = (field: string, title: string, { label, gap }: Scale): Box =>
  column(
    { padding: gap, paint: surface('var(--now)'), cue: ANSWERED_AT },
    word(title, label, 'var(--nowink)'),
    code(field, Math.max(13, label - 1), 'var(--nowink)'),
  );

function storedBoxes(
  { records, fields, recorded, isRemoved, t }: Comparison,
  scale: Scale,
  width: number,
): readonly (Box | false)[] {
  const count = recorded ? 1 : STORED_MAX;
  const written = recorded === 'managedFields' ? 'written' : 'annotated';
  const title = t(`replay.unchanged.${isRemoved ? 'unannotated' : written}`);
  const stamp = recorded !== undefined && recordedBox(recorded, title, scale);
  const rows = fields
    .slice(0, count)
    .map(({ name, value }) => fieldBox(name, value, scale, width - 3 * scale.gap));
  return [
    ...records
      .slice(0, STORED_MAX)
      .map((record) =>
        recordBox(
          record,
          scale,
          width,
          ...rows,
          moreBox(fields.length - count, t, scale),
          records.length === 1 && stamp,
        ),
      ),
    moreBox(records.length - STORED_MAX, t, scale, counted(records.slice(STORED_MAX))),
    records.length > 1 && stamp,
  ];
}

export const compareDrawing =
  (comparison: Comparison): Drawing =>
  (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const { cluster, t, records, request, response, recorded, patch } = comparison;
    const gates = passedGates(recorded ? 3 : 2, scale);
    const labels = [request, response, ...(patch ? [patch] : [])];
    const verbs = labels.map(({ verb }) => verb);
    const drawTrails = (wayOf: (index: number) => readonly [readonly Point[], Point]) => {
      for (const [index, { verb, evidence }] of labels.entries()) {
        const [points, at] = wayOf(index);
        const colour = (index === 1 && records[0]?.colour) || REQUEST_COLOUR;
        const trail = { verb, evidence, colour, at, index, count: verbs.length };
        sketch.trail(TRAILS[index] ?? '', index === 1 ? points.toReversed() : points, trail);
      }
    };
    const inlet = roomFor(sketch, ...verbs) - (isNarrow ? 0 : 10);
    const note = !recorded && { ...absencePill(t('replay.noWrite'), scale), cue: ANSWERED_AT };
    if (isNarrow) {
      const apiserver = apiserverPanel(scale, { note: gates });
      const client = clientBox(
        comparison,
        sketch,
        Math.max(area.width, scale.subject * 23),
        area.height - inlet - apiserver.height - 62,
      );
      drawPlaces(sketch, { cluster, t, client, apiserver, etcdNote: note, inlet });
      drawTrails((index) => {
        const way = wayBetween(
          sketch.rectOf('client'),
          sketch.rectOf('apiserver'),
          0,
          (index + 0.5) / verbs.length,
        );
        return [way, lerpPoint(...way, index === 1 ? 0.56 : 0.44)];
      });
      return;
    }
    const etcd = etcdPanel(scale, { note }, ...storedBoxes(comparison, scale, scale.subject * 13.5));
    const pitch = scale.label + 18;
    const apiserver = apiserverPanel(scale, {}, row({ id: 'lanes', height: pitch * (verbs.length - 0.2) }));
    const subjects = records.flatMap(({ key }) => cluster.get(key) ?? []);
    const width = Math.max(
      scale.subject * 24,
      area.width - inlet - foldedNodesWidthOf(sketch, { cluster, subjects }) - etcd.width - 12,
    );
    drawPlaces(sketch, {
      cluster,
      t,
      client: clientBox(comparison, sketch, width, area.height),
      apiserver,
      etcd,
      subjects,
      inlet,
      rise: 20,
    });
    const [lanes, edge, top] = [
      sketch.rectOf('lanes'),
      rightOf(sketch.rectOf('client')),
      bottomOf(sketch.rectOf('etcd')),
    ];
    const levelOf = (index: number) => lanes.y + pitch * (index + 0.4);
    drawTrails((index) => {
      const [x, y] = [rightOf(lanes) - scale.subject * (verbs.length - index - 0.4) * 1.2, levelOf(index)];
      return [[point(edge, y), point(x, y), point(x, top)], point(edge + inlet / 2 + (index % 2) * 6, y)];
    });
    sketch.label('gates', gates, point(lanes.x + 4, levelOf(patch ? 2 : 0)), [0, 0.5]);
    const first = passedGates(2, scale).children.map((gate, i) => ({ ...gate, id: `read-gate:${i}` }));
    if (patch)
      sketch.label('read-gates', row({ gap: 4 }, ...first), point(lanes.x + 4, levelOf(0)), [0, 0.5]);
  };
