/** The client reads the stored records, compares them with what it wants, and changes no value. */
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, column, row } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, rightOf } from '../../diagram/geometry.ts';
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
import type { Drawing, Sketch } from '../../shapes/sketch.ts';
import { recordPaint } from '../../shapes/things/record.ts';
import { type OutputLine, wrapCode } from '../parts/output.ts';
import { drawPlaces, foldedNodesWidthOf, INSET } from '../parts/places.ts';
import { clientPanel, outputBox } from '../parts/terminal.ts';
import { absencePill, drawExchange, passedGates, REQUEST_COLOUR, roomFor } from '../parts/trails.ts';
import { ANSWERED_AT, fieldBox, type NamedRecord, recordBox, recordHeading } from './boxes.ts';
import type { EqualField } from './equal-fields.ts';

const ROWS_MAX = 4;
const STORED_MAX = 3;

export interface Comparison {
  readonly cluster: Snapshot;
  readonly t: Translate;
  readonly client: string;
  /** The file or the words that say what is desired. */
  readonly source: string;
  readonly isApply: boolean;
  readonly records: readonly NamedRecord[];
  /** Of the only record. Several records are compared as wholes. */
  readonly fields: readonly EqualField[];
  /** One field of each of several records, by key. */
  readonly samples: ReadonlyMap<string, EqualField | undefined>;
  readonly verb: string;
  readonly lines: readonly OutputLine[];
  /** The bookkeeping field that is written although every value is equal. */
  readonly recorded?: string;
}

const moreBox = (n: number, t: Translate, { label }: Scale): Box | false =>
  n > 0 && word(t('replay.unchanged.more', { n }), label, 'var(--t2)');

function sideBox(
  side: 'desired' | 'actual',
  { t, records, fields, samples, source }: Comparison,
  scale: Scale,
  width: number,
  count: number,
): Box {
  const [first] = records;
  const inner = width - 6 * scale.gap;
  const contents =
    fields.length > 0
      ? fields.map(({ name, value }) => fieldBox(name, value, scale, inner))
      : records.map((record) => {
          const sample = records.length <= STORED_MAX && scale.subject >= 20 && samples.get(record.key);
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
      { grow: 1, gap: scale.gap, padding: scale.gap, paint, ...(isActual && { cue: ANSWERED_AT - 0.06 }) },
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
    ),
  );
}

function verdictBox({ t, isApply, recorded }: Comparison, { scale, isNarrow }: Sketch): Box {
  const size = scale.subject * 2.4;
  return centred(
    { id: 'verdict', gap: scale.gap, padding: [0, scale.gap], cue: ANSWERED_AT },
    centred(
      {
        width: size,
        height: size,
        paint: surface(tint(TONES.good, 0.16), { stroke: TONES.good, strokeWidth: 2.4, radius: size }),
      },
      bold('=', scale.subject * 1.7, inkOf(TONES.good)),
    ),
    bold(t('replay.unchanged.equal'), scale.subject, inkOf(TONES.good)),
    isApply &&
      !isNarrow &&
      centred(
        {},
        ...t(recorded ? 'replay.unchanged.values' : 'replay.unchanged.emptyPatch')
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
  while (count > 2 && boxOf(count).height > height) count -= 1;
  return boxOf(count);
}

const recordedBox = (field: string, t: Translate, { label, gap }: Scale): Box =>
  column(
    { padding: gap, paint: surface('var(--now)'), cue: ANSWERED_AT },
    word(t('replay.unchanged.written'), label, 'var(--nowink)'),
    code(field, Math.max(13, label - 1), 'var(--nowink)'),
  );

function storedBoxes(
  { records, fields, recorded, t }: Comparison,
  scale: Scale,
  width: number,
): readonly (Box | false)[] {
  const count = recorded ? 1 : STORED_MAX;
  const stamp = recorded !== undefined && recordedBox(recorded, t, scale);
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
    moreBox(records.length - STORED_MAX, t, scale),
    records.length > 1 && stamp,
  ];
}

export const compareDrawing =
  (comparison: Comparison): Drawing =>
  (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const { cluster, t, records, verb, recorded } = comparison;
    const gates = passedGates(recorded ? 3 : 2, scale);
    const request = { verb, colour: REQUEST_COLOUR, index: 0, count: 2 };
    const response = {
      verb: t('replay.unchanged.records', { n: records.length }),
      colour: records[0]?.colour ?? REQUEST_COLOUR,
      index: 1,
      count: 2,
    };
    const inlet = roomFor(sketch, verb, response.verb) - (isNarrow ? 0 : 10);
    const note = {
      ...absencePill(t(recorded ? 'replay.unchanged.noValue' : 'replay.noWrite'), scale),
      cue: ANSWERED_AT,
    };
    if (isNarrow) {
      const apiserver = apiserverPanel(scale, { note: gates });
      const client = clientBox(
        comparison,
        sketch,
        Math.max(area.width, scale.subject * 23),
        area.height - inlet - apiserver.height - 62,
      );
      drawPlaces(sketch, { cluster, t, client, apiserver, etcdNote: note, inlet });
      drawExchange(sketch, request, response);
      return;
    }
    const etcd = etcdPanel(scale, { note }, ...storedBoxes(comparison, scale, scale.subject * 13.5));
    const pitch = scale.label + 18;
    const apiserver = apiserverPanel(scale, {}, row({ id: 'lanes', height: pitch * 1.8 }));
    const width = Math.max(
      scale.subject * 24,
      area.width - inlet - foldedNodesWidthOf(sketch) - etcd.width - 12,
    );
    drawPlaces(sketch, {
      cluster,
      t,
      client: clientBox(comparison, sketch, width, area.height),
      apiserver,
      etcd,
      subjects: records.flatMap(({ key }) => cluster.get(key) ?? []),
      inlet,
      rise: 20,
    });
    const [lanes, edge, top] = [
      sketch.rectOf('lanes'),
      rightOf(sketch.rectOf('client')),
      bottomOf(sketch.rectOf('etcd')),
    ];
    const [y, x, middle] = [
      centreOf(lanes).y - pitch / 2,
      rightOf(lanes) - scale.subject * 2,
      edge + inlet / 2,
    ];
    sketch.trail('request', [point(edge, y), point(x, y), point(x, top)], {
      ...request,
      at: point(middle, y),
    });
    const corner = point(x + scale.subject * 1.2, y + pitch);
    sketch.trail('response', [point(corner.x, top), corner, point(edge, corner.y)], {
      ...response,
      at: point(middle + 6, corner.y),
    });
    sketch.label('gates', gates, point(lanes.x + scale.subject * 2, y));
  };
