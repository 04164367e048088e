/** The records on the left, the open node on the right, and below them the waits, to scale. */
import { type Box, type Child, column, row } from '../../diagram/box.ts';
import { envelope, outcomeMark } from '../../forms/parts/marks.ts';
import { bold, centred, GROUND, LINE, surface, tint, TONES, word } from '../../shapes/basics.ts';
import type { Drawing } from '../../shapes/sketch.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { Health } from '../fault/health.ts';
import { verdictBox } from '../fault/picture.ts';
import { clusterAt } from '../parts/places.ts';
import { drawLinks } from './links.ts';
import { clientsBox, openNode, peersBox } from './node.ts';
import { planeBox } from './records.ts';
import type { Site } from './site.ts';
import type { Context, Meter, Stage, Wait } from './stage.ts';

/** Each bar is followed by what happens at its end. The bars' lengths are in proportion. */
function waitsBox({ sketch: { scale, area, isNarrow }, t }: Context, all: readonly Wait[]): Box {
  const waits = isNarrow ? all.slice(-1) : all;
  const results = waits.map(({ result, share = 1 }) =>
    row({ padding: [0, 8] }, (share < 1 ? word : bold)(result, scale.label)),
  );
  const room = area.width - results.reduce((sum, { width }) => sum + width, 0);
  const totalInUs = waits.reduce((sum, { inUs }) => sum + inUs, 0);
  const bars = waits.flatMap(({ label, inUs, share = 1 }, i) => {
    const [width, height] = [(room * inUs) / totalInUs, scale.label * 1.8];
    const names = [
      bold(label, scale.label),
      bold(t('stage.seconds', { seconds: Math.round(inUs / SECOND_IN_US) }), scale.label),
    ];
    const name = names.find((one) => one.width + 8 <= width * Math.max(share, 1 - share));
    const passed = surface(tint(TONES.warning, 0.36), { radius: 3 });
    const bar = row(
      { id: `wait:${i}`, width, paint: surface(GROUND, { stroke: LINE, radius: 3 }) },
      centred({ id: `wait:${i}:passed`, width: width * share, height, paint: passed }, share > 0.5 && name),
      share <= 0.5 && centred({ grow: 1 }, name),
    );
    return [bar, results[i]];
  });
  return row({ id: 'waits' }, ...bars);
}

function meterBox({ sketch: { scale, area, isNarrow }, t }: Context, meter: Meter): Box {
  const title = bold(meter.title, scale.label);
  const nameOf = (name: 'usual' | 'now') =>
    word(meter.names?.[name] ?? t(`replay.node.${name}.label`), scale.label, 'var(--t2)');
  const indent = Math.max(nameOf('usual').width, nameOf('now').width);
  const room = area.width - indent - scale.label * 6.6 - (isNarrow ? 0 : title.width + 24);
  const bar = (name: 'usual' | 'now', colour: string) =>
    row(
      { gap: 6 },
      row({ width: indent }, nameOf(name)),
      row({
        width: Math.max(3, (room * meter[name][0]) / Math.max(meter.usual[0], meter.now[0])),
        height: scale.label * 0.9,
        paint: surface(colour, { radius: 2 }),
      }),
      bold(meter[name][1], scale.label),
    );
  const bars = column({}, bar('usual', TONES.plain), bar('now', TONES.warning));
  return (isNarrow ? column : row)({ id: 'meter', gap: isNarrow ? 0 : 24 }, title, bars);
}

/** Ten packets, of which the fault's share is lost. */
function lossBox({ sketch: { scale, isNarrow }, t }: Context, share: number): Box {
  const isLost = (i: number) => Math.round((i + 1) * share) > Math.round(i * share);
  const packets = Array.from({ length: 10 }, (_, i) =>
    isLost(i) ? outcomeMark(false, scale.subject * 1.2) : envelope(`packet:${i}`, TONES.plain, scale.subject),
  );
  const title = !isNarrow && bold(t('replay.node.lossy.label'), scale.label);
  return row({ id: 'loss', gap: scale.gap, justify: 'centre' }, title, ...packets);
}

function stripBox(context: Context): Child {
  const { waits, meter, fault, isRepair } = context;
  if (waits) return waitsBox(context, waits);
  return fault.kind === 'loss' && !isRepair
    ? lossBox(context, fault.share)
    : meter && meterBox(context, meter);
}

/** In units of the label's size: the room for the trails between the open node and the others. */
const PASSAGES = { node: 0.5, rules: 3.2, network: 8, pod: 2.6 } as const;

/** The packets' wires are drawn over it. */
const networkBox = ({ sketch: { scale, isNarrow }, t }: Context): Box =>
  column(
    {
      id: 'network',
      grow: 1,
      justify: 'end',
      align: isNarrow ? 'centre' : 'start',
      padding: isNarrow ? 0 : scale.gap + 2,
      paint: surface(tint(TONES.plain, 0.1), { stroke: LINE, isDashed: true, radius: 13 }),
    },
    bold(t('replay.node.network.label'), scale.subject),
  );

function nodesBox(context: Context, width: number): Box {
  const { subject, sketch, service } = context;
  const height = Math.min(PASSAGES[subject], sketch.isNarrow ? 4.7 : 10) * sketch.scale.label;
  const [passage, peers] = [
    column(
      { height, padding: [4, 0], grow: subject === 'node' ? 0 : 1 },
      subject === 'network' && networkBox(context),
    ),
    (subject !== 'pod' || service) && peersBox(context, width),
  ];
  return column(
    { width, grow: 1 },
    openNode(context, width),
    ...(subject === 'pod' ? [passage, clientsBox(context, width)] : []),
    peers && passage,
    peers,
  );
}

function bodyBox(context: Context): Box {
  const { area, scale, isNarrow } = context.sketch;
  if (isNarrow)
    return column(
      { grow: 1, gap: scale.label * 2.6 },
      planeBox(context, area.width),
      nodesBox(context, area.width),
    );
  const [left, gap] = [area.width * 0.36, scale.label * 10.2];
  return row(
    { grow: 1, align: 'stretch' },
    planeBox(context, left),
    row({ width: gap }),
    nodesBox(context, area.width - left - gap),
  );
}

export function stageDrawing(site: Site, stage: Stage, us: number): Drawing {
  return (sketch) => {
    const { trace } = site;
    const context = {
      ...site,
      ...stage,
      us,
      sketch,
      cluster: clusterAt(trace, us),
      health: new Health(trace, us),
    };
    const whole = (last: Child) =>
      column({ gap: sketch.scale.gap + 2 }, verdictBox(context), bodyBox(context), last);
    const full = whole(stripBox(context));
    sketch.fill(sketch.isNarrow && full.height > sketch.area.height ? whole(undefined) : full);
    drawLinks(context);
  };
}
