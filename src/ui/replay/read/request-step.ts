/** A read's first click: what is asked, the gates, and where kube-apiserver gets the answer. */
import { plain } from '../../story/poses/fields.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, type Point, type Rect, rightOf } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { apiserverPanel, etcdPanel } from '../../forms/parts/panels.ts';
import {
  bold,
  code,
  INK,
  inkOf,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
  centred,
} from '../../shapes/basics.ts';
import { gateBox, GATES } from '../../shapes/control-plane/apiserver.ts';
import type { Drawing, Sketch } from '../../shapes/sketch.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { type Call, resourceKeyOf } from '../../cluster-model/messages/calls.ts';
import { drawPlaces, INSET, sheetsBox } from '../parts/places.ts';
import type { Shot } from '../parts/shot.ts';
import { caption, type Named } from '../parts/texts.ts';
import { clientPanel, commandBox } from '../parts/terminal.ts';
import { REQUEST_COLOUR, roomFor } from '../parts/trails.ts';
import { firstOf } from '../parts/typed.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { type ReadRequest, sheetsOf } from './reading.ts';
import { absentRecord, lettersIn, MISSING, recordCard } from './records.ts';
import { pluralOf, type Source } from './sources.ts';

const RESOURCES_MAX = 5;

/** A client may read the same thing twice, or list it to find its name. That counts once. */
export function verbOf(calls: readonly Call[]): string {
  const verbs = [...new Set(calls.map(({ attributes }) => attributes.verb))];
  const resources = new Set(calls.map(resourceKeyOf));
  const names = new Set(calls.map(({ attributes }) => attributes.name).filter(Boolean));
  const count = resources.size > 1 ? resources.size : names.size;
  return `${verbs.length > 1 ? 'read' : verbs[0]}${count > 1 ? ` ×${count}` : ''}`;
}

/** The names that the requests ask for. A watch names its object in a field selector. */
const namesOf = ({ calls }: Source): readonly string[] =>
  calls[0].attributes.verb === 'list'
    ? []
    : [...new Set(calls.map(({ attributes }) => attributes.name).filter(Boolean))];

function attributesOf({ sources, t }: ReadRequest, max: number): readonly (readonly [string, string])[] {
  const [first, second] = sources;
  const [{ attributes, query }] = first.calls;
  const scope = ['namespace', first.namespace || (first.isNamespaced ? t('replay.read.all') : '')] as const;
  if (second) {
    const shown = sources.slice(0, sources.length > max ? max - 1 : max);
    const n = sources.length - shown.length;
    return [
      ...shown.map(
        (source) =>
          [
            source.calls[0].attributes.verb,
            [pluralOf(source), ...namesOf(source).slice(0, 1)].join('/'),
          ] as const,
      ),
      ['…', n > 0 ? t('replay.read.otherKinds', { n }) : ''],
      scope,
    ];
  }
  const names = namesOf(first);
  return [
    ['verb', attributes.verb],
    ['resource', [attributes.resource, attributes.subresource].filter(Boolean).join('/')],
    scope,
    ['name', names.length > 1 ? `${names[0]} +${names.length - 1}` : names.join()],
    ['labelSelector', first.selector],
    ['fieldSelector', names.length > 0 ? '' : (query.get('fieldSelector') ?? '')],
  ];
}

/** The newest revision of any member. */
const revisionAt = ({ trace, us }: Snapshot): number =>
  Math.max(
    0,
    ...trace.parts().map((part) => {
      const detail = part.startsWith('etcd') ? trace.viewStateAt(part, us)?.detail : undefined;
      return detail?.kind === 'etcd' ? detail.revision : 0;
    }),
  );

function revisionBox(id: string, { cluster, t }: ReadRequest, { scale, isNarrow }: Sketch): Box {
  const paint = surface(tint(TONES.good, 0.05), { stroke: TONES.good, strokeWidth: 1.6 });
  return row(
    { gap: scale.gap },
    !isNarrow && word(t('replay.read.revision'), scale.label, 'var(--t2)'),
    row({ id, padding: [1, 8], paint }, code(String(revisionAt(cluster)), scale.subject, inkOf(TONES.good))),
  );
}

/** The record that a read by name gets from etcd. */
function storedBox(
  { sources: [first], cluster, t }: ReadRequest,
  fields: readonly Field[],
  { scale, area, isNarrow }: Sketch,
): Box {
  const [found] = first.returned;
  const room = { width: scale.subject * (area.width < 1000 ? 16 : 25), size: scale.subject, scale };
  const card = found
    ? recordCard(found, { colour: cluster.colourOf(found.object) }, room, fields.slice(0, isNarrow ? 0 : 2))
    : recordCard(absentRecord(first.resource, first.kind, first.missing[0] ?? ''), MISSING, room, [
        { ...plain('', t('replay.read.missing')), tone: 'bad' },
      ]);
  return row({ justify: 'centre' }, card);
}

/** A long value gets a line of its own, and then a smaller font. */
function fieldBox(
  [name, value]: readonly [string, string],
  scale: Scale,
  width: number,
  isTight: boolean,
): Box {
  const [label, room] = [word(name, scale.label, 'var(--t2)'), width - 2 * scale.padding];
  const beside = lettersIn(room - label.width - 2 * scale.gap, scale.subject);
  const options = {
    padding: [isTight ? 1 : scale.gap, scale.padding],
    paint: surface(tint(QUIET, 0.09)),
  } as const;
  if (isTight || value.length <= beside)
    return row(
      { ...options, gap: scale.gap },
      label,
      SPACER,
      code(elide(value, isTight ? 18 : beside), scale.subject),
    );
  const size = [scale.subject, scale.label].find((one) => value.length <= lettersIn(room, one)) ?? 13;
  return column(options, label, row({}, SPACER, code(elide(value, lettersIn(room, size)), size)));
}

function gatesBox(
  {
    calls,
    sources: [
      {
        calls: [{ facts, attributes }],
      },
      other,
    ],
    t,
  }: ReadRequest,
  { scale, isNarrow }: Sketch,
): Box {
  const results = [
    elide(facts?.user.replace(/^system:serviceaccount:[^:]*:/, '') ?? '', 18),
    other || isNarrow || (attributes.resource ?? '').length > 12
      ? t('replay.read.mayRead')
      : t('replay.read.may', { verb: calls[0]?.attributes.verb ?? '', resource: attributes.resource ?? '' }),
    t('replay.read.noAdmission'),
  ];
  return row(
    { gap: scale.gap * 2, grow: 1 },
    ...GATES.map((id, i) => {
      const { width, height } = gateBox(id, 'good', scale.subject * 1.3);
      return centred(
        { id: `station:${id}`, grow: 1, gap: scale.gap },
        bold(t(`scene.gate.${id}`), isNarrow ? scale.label : scale.subject, i < 2 ? INK : QUIET),
        row({ id: `place:${id}`, width, height }),
        { ...word(results[i] ?? '', scale.label, i < 2 ? inkOf(TONES.good) : QUIET), cue: 0.42 + i * 0.06 },
      );
    }),
    !isNarrow && row({ width: scale.subject }),
  );
}

/** The request passes two gates, and turns off before the third. */
function drawTrails(sketch: Sketch, read: ReadRequest): void {
  const { calls, origin } = read;
  const { scale, isNarrow } = sketch;
  const [client, server, cache] = ['client', 'apiserver', 'cache'].map((id) => sketch.rectOf(id)) as [
    Rect,
    Rect,
    Rect,
  ];
  const { y } = centreOf(sketch.rectOf('place:authentication'));
  const turn = point(
    (rightOf(sketch.rectOf('station:authorization')) + sketch.rectOf('station:admission').x) / 2,
    y,
  );
  const count = origin === 'cached' || origin === 'direct' ? 2 : 1;
  const edge = server.x + scale.padding / 2 - 1;
  const entry = isNarrow ? [point(edge, bottomOf(client)), point(edge, y)] : [point(rightOf(client), y)];
  const at = isNarrow
    ? point(edge + scale.subject * 4, (bottomOf(client) + server.y) / 2)
    : point((rightOf(client) + server.x) / 2 - 3, y);
  const end = origin === 'cached' || origin === 'watched' ? [point(turn.x, cache.y)] : [];
  sketch.trail('request', [...entry, turn, ...end], {
    verb: verbOf(calls),
    colour: REQUEST_COLOUR,
    at,
    index: 0,
    count,
  });
  for (const [i, id] of GATES.entries()) {
    const gate = gateBox(id, i < 2 ? 'good' : 'plain', scale.subject * 1.3);
    sketch.label(`mark:${id}`, gate, centreOf(sketch.rectOf(`place:${id}`)));
  }
  if (count === 2) drawStorageTrail(sketch, read, turn);
}

/** A list compares the cache's revision with etcd's. A get reads the record itself. */
function drawStorageTrail(sketch: Sketch, { origin, t }: ReadRequest, turn: Point): void {
  const { scale, isNarrow } = sketch;
  const [server, etcd] = [sketch.rectOf('apiserver'), sketch.rectOf('etcd')];
  const [near, far] = isNarrow ? [bottomOf(server), etcd.y] : [server.y, bottomOf(etcd)];
  const [y, trail] = [(near + far) / 2, { colour: REQUEST_COLOUR, index: 1, count: 2 }];
  if (origin === 'direct') {
    const at = point(turn.x, y + (isNarrow ? -4 : 4));
    sketch.trail('storage', [turn, point(turn.x, far)], { ...trail, verb: t('replay.read.read'), at });
    return;
  }
  const [own, stored] = [sketch.rectOf('revision:cache'), sketch.rectOf('revision:etcd')];
  const [x, verb] = [rightOf(stored) - scale.subject * 0.8, t('replay.read.check')];
  const ends = isNarrow ? [bottomOf(own), stored.y] : [own.y, bottomOf(stored)];
  const at = point(x + scale.subject - trailLabel(1, verb, INK, scale).width / 2, y);
  sketch.trail(
    'storage',
    ends.map((end) => point(x, end)),
    { ...trail, verb, at },
  );
}

function requestDrawing(read: ReadRequest, stored: readonly Field[]): Drawing {
  const { sources, cluster, origin, t } = read;
  const colours = sheetsOf(read);
  const sheets = ({ subject }: Scale, isCopy: boolean) =>
    colours.length > 0 ? sheetsBox(colours, subject * 1.7, isCopy) : word(t('replay.read.none'), subject);
  const cacheBox = (sketch: Sketch) => {
    const { scale } = sketch;
    return column(
      { id: 'cache', gap: scale.gap, padding: [scale.gap * 1.5, scale.padding], paint: INSET },
      row(
        { gap: scale.gap },
        bold(t('replay.read.cache'), scale.subject),
        word(t('replay.read.copies'), scale.label, 'var(--t2)'),
      ),
      row(
        { gap: 8 },
        sheets(scale, true),
        SPACER,
        origin === 'cached' && revisionBox('revision:cache', read, sketch),
      ),
    );
  };
  const etcdBox = (sketch: Sketch) => {
    const { scale, isNarrow } = sketch;
    if (origin === 'direct') return etcdPanel(scale, {}, storedBox(read, stored, sketch));
    const note = row(
      { grow: 6, gap: 8 },
      !isNarrow && sheets(scale, false),
      SPACER,
      revisionBox('revision:etcd', read, sketch),
      row({ width: scale.padding - 8 }),
    );
    return etcdPanel(scale, { note });
  };
  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const fields = attributesOf(read, isNarrow ? 3 : RESOURCES_MAX).filter(([, value]) => value !== '');
    const isTight = sketch.area.width < 1000;
    const inner = scale.subject * (isTight ? 13 : 20) - 2 * scale.padding;
    const asksEtcd = origin === 'cached' || origin === 'direct';
    const hasCache = origin === 'cached' || origin === 'watched';
    drawPlaces(sketch, {
      cluster,
      t,
      sheets: colours,
      subjects: sources[0].returned.map(({ object }) => object),
      client: clientPanel(
        read.client,
        scale,
        { width: inner + 2 * scale.padding },
        !isTight && commandBox({ name: read.client, command: read.command }, scale, inner),
        column(
          { grow: 1, gap: scale.gap, justify: 'centre' },
          ...fields.map((field) => fieldBox(field, scale, inner, isTight)),
        ),
      ),
      apiserver: apiserverPanel(scale, { grow: 1 }, gatesBox(read, sketch), hasCache && cacheBox(sketch)),
      ...(asksEtcd && { etcd: etcdBox(sketch), rise: scale.label + 34 }),
      inlet: roomFor(sketch, verbOf(read.calls)),
    });
    drawTrails(sketch, read);
  };
}

/** Its caption says what is asked for. `isRelated`: the first source leads to the others. `stored`: the fields of its first record. */
export function requestShot(read: ReadRequest, isRelated = false, stored: readonly Field[] = []): Shot {
  const { sources, origin, client } = read;
  const [first, second] = sources;
  const names = namesOf(first);
  const isWatch = origin === 'watched';
  const what = firstOf<Named<'what'>>(
    [
      [isWatch, names.length === 1 ? 'watch.askOne' : 'watch.ask'],
      [second !== undefined, isRelated ? 'read.askRelated' : 'read.askKinds'],
      [names.length > 0, names.length === 1 ? 'read.askOne' : 'read.askNames'],
      [first.selector !== '' || first.calls[0].query.has('fieldSelector'), 'read.askSelected'],
      [first.namespace !== '', 'read.askNamespace'],
      [first.isNamespaced, 'read.askEverywhere'],
    ],
    'read.askAll',
  );
  return {
    atUs: first.calls[0].request.dueAtUs,
    chapter: 'request',
    ...caption(what, `read.${origin}`, {
      client,
      kind: first.kind,
      resource: pluralOf(first),
      namespace: first.namespace,
      name: names[0] ?? '',
      selector: first.selector || (first.calls[0].query.get('fieldSelector') ?? ''),
      n: second ? sources.length : names.length,
    }),
    draw: requestDrawing(read, stored),
  };
}
