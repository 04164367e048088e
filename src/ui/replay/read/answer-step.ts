/** A read's second click: the records that kube-apiserver returns, and the output that they become. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { type Box, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { bottomOf, boundsOf } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { apiserverPanel } from '../../forms/parts/panels.ts';
import {
  bold,
  clipped,
  code,
  GROUND,
  icon,
  LINE,
  noteBox,
  QUIET,
  type Scale,
  surface,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { valueBox } from '../../shapes/records/record.ts';
import type { Drawing, Sketch } from '../../shapes/sketch.ts';
import { recordId } from '../../shapes/things/record.ts';
import { spanOf } from '../../shapes/timing.ts';
import { statusField } from '../../story/poses/fields.ts';
import type { OutputLine } from '../parts/output.ts';
import { drawPlaces, foldedHeightOf, foldedNodesWidthOf, INSET, sheetsBox } from '../parts/places.ts';
import { lineId, OUTPUT_ID, type Terminal, terminalPanel } from '../parts/terminal.ts';
import { drawBand, drawExchange, passedGates, REQUEST_COLOUR, roomFor } from '../parts/trails.ts';
import { copyKeyOf, recordCard, recordRow, rowHeightOf, summaryOf } from './records.ts';
import { type ReadRequest, verbOf } from './request-step.ts';
import type { Source } from './sources.ts';

const ARRIVED = spanOf(1, 2)[0];
const SHEETS_MAX = 4;
const UNMATCHED_MAX = 2;

export interface ReadAnswer extends ReadRequest {
  /** A line that is a record's row has that record's key. */
  readonly terminal: Terminal;
  /** The keys of the Pods whose node cannot report. */
  readonly stale: readonly string[];
}

/** What the server's side shows, and the records that the output's lines are joined to. */
interface Found {
  readonly box: Box;
  readonly bands: readonly {
    readonly from: string;
    readonly keys: readonly string[];
    readonly colour: string;
  }[];
}

interface Room {
  readonly width: number;
  readonly rowsMax: number;
}

const groupId = ({ resource }: Source): string => `source:${resource}`;

const excluded = (text: string, { label }: Scale, width: number): Box =>
  row({ gap: 5 }, icon('barrier', label, QUIET), clipped(text, label, width - label - 5, 'var(--t2)'));

function elsewhereBox({ elsewhere }: Source, { t }: ReadAnswer, scale: Scale, width: number): Child {
  const counts = [...groupBy(elsewhere, ({ object }) => object.metadata.namespace)].map(
    ([name, all]) => `${name} (${all.length})`,
  );
  return counts.length > 0 && excluded(`${t('replay.read.elsewhere')}: ${counts.join(', ')}`, scale, width);
}

/** The label that the selector asks about, or else the record's status. */
function endOf(
  { key, object }: KeyedObject,
  isReturned: boolean,
  read: ReadAnswer,
  scale: Scale,
  lettersMax: number,
): readonly Child[] {
  const {
    cluster,
    t,
    stale,
    sources: [
      {
        calls: [{ query }],
      },
    ],
  } = read;
  const [label] = /[\w./-]+/.exec(query.get('labelSelector') ?? '') ?? [];
  if (stale.includes(key)) return [noteBox({ text: t('replay.read.stale'), tone: 'warning' }, scale.label)];
  const mark =
    query.has('labelSelector') || query.has('fieldSelector')
      ? icon(isReturned ? 'good' : 'barrier', scale.label, isReturned ? TONES.good : QUIET)
      : undefined;
  if (label === undefined)
    return [code(elide(summaryOf(object, cluster, t), lettersMax), scale.label, 'var(--t2)'), mark];
  const [value, short] = [object.metadata.labels?.[label], label.split('/').at(-1) ?? ''];
  if (value === undefined)
    return [word(elide(t('replay.read.noLabel', { label: short }), lettersMax), scale.label), mark];
  const tag = { name: '', value: elide(`${short}=${value}`, lettersMax), look: 'label' } as const;
  return [
    valueBox(tag, isReturned ? cluster.colourOf(object) : QUIET, { ...scale, subject: scale.label }),
    mark,
  ];
}

/** The rows of the output get a place first, and among them those that fail. */
function shownOf({ returned }: Source, { terminal, stale }: ReadAnswer, max: number): readonly KeyedObject[] {
  const order = terminal.lines.flatMap(({ key }) => key ?? []);
  const rankOf = ({ key, object }: KeyedObject) =>
    (order.includes(key) ? 0 : 2) +
    (stale.includes(key) || ['bad', 'warning'].includes(statusField(object)?.tone ?? '') ? 0 : 1);
  const kept = new Set(
    returned.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, returned.length > max ? max - 1 : max),
  );
  return returned.filter((one) => kept.has(one));
}

function listOf(source: Source, read: ReadAnswer, scale: Scale, { width, rowsMax }: Room): Found {
  const { cluster, t } = read;
  const { returned, others, namespace } = source;
  const unmatched = others.slice(
    0,
    Math.min(
      Math.max(UNMATCHED_MAX, rowsMax - returned.length - 1),
      Math.floor(rowsMax / (returned.length > 0 ? 2.5 : 1.5)),
    ),
  );
  const shown = shownOf(source, read, Math.max(2, rowsMax - unmatched.length));
  const letters = Math.floor(width / scale.label / 0.66) - 4;
  const rowOf = (one: KeyedObject, isReturned: boolean) =>
    recordRow(
      one,
      isReturned ? cluster.colourOf(one.object) : undefined,
      scale,
      width - 2 * (scale.gap + 2),
      ...endOf(one, isReturned, read, scale, Math.floor(letters * 0.36)),
    );
  const scope = returned.some(({ object }) => object.metadata.namespace)
    ? 'replay.read.allNamespaces'
    : 'replay.read.clusterScoped';
  const counts = [
    returned.length > shown.length && t('replay.read.more', { n: returned.length - shown.length }),
    others.length > unmatched.length && t('replay.read.unmatched', { n: others.length - unmatched.length }),
  ].filter(Boolean);
  const box = column(
    {
      id: groupId(source),
      gap: scale.gap,
      padding: scale.gap + 2,
      paint: surface(GROUND, { stroke: 'var(--t2)', strokeWidth: 1.5, radius: 9 }),
    },
    namespace === ''
      ? word(returned.length > 0 ? t(scope) : source.kind, scale.label, 'var(--t2)')
      : row(
          { gap: scale.gap },
          word(t('replay.read.namespace'), scale.label, 'var(--t2)'),
          code(elide(namespace, 20), scale.label),
        ),
    ...shown.map((one) => rowOf(one, true)),
    returned.length === 0 &&
      row(
        { height: scale.subject * 2, justify: 'centre' },
        bold(`${source.kind}: ${t('replay.read.none')}`, scale.subject, QUIET),
      ),
    ...unmatched.map((one) => rowOf(one, false)),
    counts.length > 0 && word(counts.join(' · '), scale.label, 'var(--t2)'),
  );
  const hasRows = read.terminal.lines.some(({ key }) => key);
  const bands = hasRows
    ? shown.map(({ key, object }) => ({
        from: recordId(copyKeyOf(key)),
        keys: [key],
        colour: cluster.colourOf(object),
      }))
    : [
        {
          from: groupId(source),
          keys: [],
          colour: returned[0] ? cluster.colourOf(returned[0].object) : QUIET,
        },
      ];
  return { box: column({ gap: scale.gap }, box, elsewhereBox(source, read, scale, width)), bands };
}

/** Other kinds are one row each, with a sheet for each record. */
function groupsOf(
  sources: readonly Source[],
  { cluster, t }: ReadAnswer,
  scale: Scale,
  rowsMax: number,
): Found {
  const filled = sources.filter(({ returned }) => returned.length > 0 || sources.length <= rowsMax);
  const shown = filled.slice(0, sources.length > rowsMax ? rowsMax - 1 : rowsMax);
  const colourOf = ({ object }: KeyedObject) => cluster.colourOf(object);
  const rest = sources.length - shown.length;
  const rows = shown.map((source) =>
    row(
      {
        id: groupId(source),
        gap: scale.gap,
        padding: [3, scale.padding],
        height: scale.subject * 1.7,
        paint: surface(GROUND, { stroke: LINE, radius: 8 }),
      },
      bold(elide(source.kind, scale.lettersMax - 8), (scale.subject + scale.label) / 2),
      SPACER,
      sheetsBox(source.returned.slice(0, SHEETS_MAX).map(colourOf), scale.subject * 1.1, true),
      word(
        source.returned.length > 0 ? `×${source.returned.length}` : t('replay.read.none'),
        scale.label,
        'var(--t2)',
      ),
    ),
  );
  return {
    box: column(
      { gap: scale.gap },
      ...rows,
      rest > 0 &&
        word(
          t(filled.length > shown.length ? 'replay.read.otherKinds' : 'replay.read.empty', { n: rest }),
          scale.label,
          'var(--t2)',
        ),
    ),
    bands: shown.flatMap((source) =>
      source.returned[0]
        ? {
            from: groupId(source),
            keys: [source.resource, ...source.returned.map(({ key }) => key)],
            colour: colourOf(source.returned[0]),
          }
        : [],
    ),
  };
}

function foundOf(read: ReadAnswer, scale: Scale, room: Room): Found {
  const { sources, cluster, t, origin } = read;
  const [first, ...rest] = sources;
  const [found, second] = first.returned;
  if (origin !== 'direct' || second)
    return rest.length > 0 ? groupsOf(sources, read, scale, room.rowsMax) : listOf(first, read, scale, room);
  const card = recordCard(
    first,
    cluster,
    t,
    scale,
    true,
    Math.max(0, Math.min(4, room.rowsMax - 1 - rest.length)),
  );
  const groups = groupsOf(rest, read, scale, Math.max(2, room.rowsMax - 3));
  const similar = found
    ? []
    : first.others
        .slice(0, Math.max(0, room.rowsMax - 3))
        .map((one) => recordRow(one, undefined, scale, room.width));
  const isRow = read.terminal.lines.some(({ key }) => key === found?.key);
  const colour = found ? cluster.colourOf(found.object) : TONES.bad;
  return {
    box: column(
      { gap: scale.gap },
      card,
      rest.length > 0 && groups.box,
      ...similar,
      !found && elsewhereBox(first, read, scale, room.width),
    ),
    bands: [{ from: card.id ?? '', keys: isRow && found ? [found.key] : [], colour }, ...groups.bands],
  };
}

function drawBands(sketch: Sketch, { bands }: Found): void {
  const rectOf = (id: string) => sketch.items.find((item) => item.id === id)?.rect;
  const linesOf = (keys: readonly string[]) => keys.flatMap((key) => rectOf(lineId(key)) ?? []);
  const output = sketch.rectOf(OUTPUT_ID);
  const taken = Math.min(bottomOf(output), ...bands.flatMap(({ keys }) => linesOf(keys).map(({ y }) => y)));
  for (const { from, keys, colour } of bands) {
    // A document belongs to its record as a whole, up to the lines of other records.
    const lines = keys.length === 0 ? [{ ...output, height: taken - output.y }] : linesOf(keys);
    if (lines.length > 0) drawBand(sketch, from, boundsOf(lines), sketch.rectOf(from), colour, ARRIVED);
  }
}

export function answerDrawing(read: ReadAnswer): Drawing {
  const { cluster, t, sources, calls, origin, terminal } = read;
  const count = sources.reduce((sum, { returned }) => sum + returned.length, 0);
  const isMissing = count === 0 && sources[0].missing.length > 0;
  const [request, response] = [verbOf(calls), isMissing ? '404' : t('replay.read.records', { n: count })];
  const lead = sources.flatMap(({ returned }) => returned)[0];
  const title =
    origin === 'cached'
      ? 'replay.read.cache'
      : origin === 'direct' && sources.length === 1
        ? 'replay.read.fetched'
        : 'replay.read.sources';
  return (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const inlet = roomFor(sketch, request, response);
    const free = area.width - inlet - foldedNodesWidthOf(sketch);
    const longest = Math.max(30, ...terminal.lines.map(({ text }) => text.length));
    const width = isNarrow
      ? area.width
      : Math.min(free * 0.57, longest * scale.subject * 0.56 + 4 * scale.padding);
    const height = isNarrow ? area.height * 0.47 : area.height - foldedHeightOf(sketch);
    const rowsMax = Math.max(
      2,
      Math.floor((height - scale.subject * (isNarrow ? 8.5 : 9)) / (rowHeightOf(scale) + scale.gap)),
    );
    const found = foundOf(read, scale, {
      width: (isNarrow ? width : free - width) - 2 * (scale.padding + scale.gap) - 18,
      rowsMax,
    });
    const colours = new Map(
      found.bands.flatMap(({ keys, colour }) =>
        keys.map(
          (key) =>
            [
              key,
              key.includes('/') ? cluster.colourOf(cluster.get(key) ?? (lead as KeyedObject).object) : colour,
            ] as const,
        ),
      ),
    );
    const lines = terminal.lines.map(
      (line): OutputLine =>
        line.key && colours.has(line.key) ? { ...line, colour: colours.get(line.key) ?? '' } : line,
    );
    drawPlaces(sketch, {
      cluster,
      t,
      client: terminalPanel({ ...terminal, lines }, sketch, {
        width,
        height: isNarrow ? area.height * 0.34 : height + 30,
        cue: ARRIVED + 0.12,
      }),
      apiserver: apiserverPanel(
        scale,
        { grow: 1, note: passedGates(2, scale) },
        column(
          { id: 'cache', grow: 1, gap: scale.gap, padding: scale.gap + 2, paint: INSET },
          bold(t(title), scale.label, 'var(--t2)'),
          found.box,
        ),
      ),
      inlet,
      isLow: true,
    });
    if (!isNarrow) drawBands(sketch, found);
    const colour = isMissing ? TONES.bad : lead ? cluster.colourOf(lead.object) : REQUEST_COLOUR;
    drawExchange(
      sketch,
      { verb: request, colour: REQUEST_COLOUR, index: 0, count: 2 },
      { verb: response, colour, index: 1, count: 2 },
    );
  };
}
