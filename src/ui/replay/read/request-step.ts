/** A read's first click: what is asked, the gates, and where kube-apiserver gets the answer. */
import { countOf, fact } from '../../../protocol/cited-text.ts';
import { type Calls, citeEtcdRequests, citeRequests } from '../command/call-evidence.ts';
import { type Cited, type Evidence, stateOf } from '../../../protocol/evidence.ts';
import { spanOf } from '../../shapes/timing.ts';
import { tubeWires } from '../../shapes/tube.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, type Point, rightOf } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { apiserverPanel, etcdPanel } from '../../forms/parts/panels.ts';
import {
  bold,
  centred,
  clipped,
  code,
  INK,
  inkOf,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { gateBox, GATES } from '../../shapes/control-plane/apiserver.ts';
import type { Drawing, Sketch } from '../../shapes/sketch.ts';
import { trailLabel, verbLabel } from '../../shapes/trail-label.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import { firstOf } from '../parts/first-of.ts';
import { countedSheetsBox, drawPlaces, foldedNodesWidthOf, INSET } from '../parts/places.ts';
import type { Shot } from '../parts/shot.ts';
import { caption, type Named } from '../parts/texts.ts';
import { clientPanel, commandBox } from '../parts/terminal.ts';
import { REQUEST_COLOUR, roomFor } from '../parts/trails.ts';
import { originOf, type ReadRequest, sheetsOf } from './reading.ts';
import { lettersIn } from './records.ts';
import { kindShelf, namespaceShelves, type ShelfRoom, shelvesOf } from './shelves.ts';
import {
  askedVariablesOf,
  countOfKinds,
  hasScopes,
  isCached,
  kindsOf,
  pluralOf,
  type Source,
} from './sources.ts';

const RESOURCES_MAX = 5;
const GATE_SIZE_IN_EM = 1.15;
const TUBE_WIDTH = 16;

/** Every request counts, even one that repeats an earlier one. */
export function requestLabelOf(calls: Calls): Cited & { readonly verb: string } {
  const verbs = new Set(calls.map(({ attributes }) => attributes.verb));
  const verb = verbs.size > 1 ? 'read' : calls[0].attributes.verb;
  return { verb: calls.length > 1 ? `${verb} ×${calls.length}` : verb, evidence: citeRequests(calls) };
}

/** The names that the requests ask for, without a prefix that was tried first. A watch names its object in a field selector. */
const namesOf = ({ calls, missing }: Source): readonly string[] =>
  calls[0].attributes.verb === 'list'
    ? []
    : [
        ...new Set(
          calls.flatMap(({ attributes: { name }, code }) =>
            name && (code !== 404 || missing.includes(name)) ? name : [],
          ),
        ),
      ];

function attributesOf({ sources, t }: ReadRequest, max: number): readonly (readonly [string, string])[] {
  const [first, second] = sources;
  const [{ attributes, query }] = first.calls;
  const scope = [
    'namespace',
    first.namespace || t(first.isNamespaced ? 'replay.read.all' : 'replay.read.none'),
  ] as const;
  if (second) {
    const isEmpty = ({ returned }: Source) => Number(returned.length === 0);
    const shown =
      sources.length > max ? sources.toSorted((a, b) => isEmpty(a) - isEmpty(b)).slice(0, max - 1) : sources;
    const n = sources.length - shown.length;
    return [
      ...shown.map((source) => [source.calls[0].attributes.verb, pluralOf(source)] as const),
      ['…', n > 0 ? t('replay.read.otherKinds', { n }) : ''],
      // Otherwise, each kind's shelf has its own.
      ...(hasScopes(sources) ? [] : [scope]),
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
function revisionAt({ trace, us }: Snapshot): Partial<Cited> & { readonly revision: number } {
  const members = trace.parts().flatMap((part) => {
    const detail = part.startsWith('etcd') ? trace.viewStateAt(part, us)?.detail : undefined;
    return detail?.kind === 'etcd' ? { revision: detail.revision, evidence: stateOf(part, us) } : [];
  });
  return members.toSorted((a, b) => b.revision - a.revision)[0] ?? { revision: 0 };
}

function revisionBox(id: string, { cluster, t }: ReadRequest, { scale, isNarrow }: Sketch): Box {
  const { revision, evidence } = revisionAt(cluster);
  const paint = surface(tint(TONES.good, 0.05), { stroke: TONES.good, strokeWidth: 1.6 });
  return row(
    { gap: scale.gap },
    !isNarrow && word(t('replay.read.revision'), scale.label, 'var(--t2)'),
    row({ id, padding: [1, 8], paint, evidence }, code(String(revision), scale.subject, inkOf(TONES.good))),
  );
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
    other || isNarrow || (attributes.verb + attributes.resource).length > 15
      ? t('replay.read.mayRead')
      : t('replay.read.may', { verb: calls[0]?.attributes.verb ?? '', resource: attributes.resource ?? '' }),
    t('replay.read.noAdmission'),
  ];
  return row(
    { gap: scale.gap * 2, grow: 1 },
    ...GATES.map((id, i) => {
      const { width, height } = gateBox(id, 'good', scale.subject * GATE_SIZE_IN_EM);
      return centred(
        { id: `station:${id}`, grow: 1, gap: 2 },
        bold(t(`scene.gate.${id}`), isNarrow ? scale.label : scale.subject, i < 2 ? INK : QUIET),
        row({ id: `place:${id}`, width, height }),
        { ...word(results[i] ?? '', scale.label, i < 2 ? inkOf(TONES.good) : QUIET), cue: 0.42 + i * 0.06 },
      );
    }),
    !isNarrow && row({ width: scale.subject }),
  );
}

/** The sources that etcd answers, and those that the watch cache does. */
function splitOf({ sources, origin }: ReadRequest): Readonly<Record<'direct' | 'cached', readonly Source[]>> {
  const placeOf = (one: Source) =>
    origin !== 'watched' ? originOf(one) : isCached(one) ? 'cached' : 'direct';
  const from = (place: string) => sources.filter((one) => placeOf(one) === place);
  return { direct: from('direct'), cached: from('cached') };
}

/** The same for each request, because a client may list a kind and then get its objects by name. */
function splitCallsOf(read: ReadRequest): Readonly<Record<'direct' | 'cached', readonly Call[]>> {
  const { direct, cached } = splitOf(read);
  const sources = [...direct, ...cached];
  const calls = sources.flatMap((source) => source.calls);
  const fromCache = sources
    .filter(isCached)
    .flatMap((source) => source.calls)
    .filter(({ attributes }) => read.origin === 'watched' || attributes.verb !== 'get');
  return { direct: calls.filter((call) => !fromCache.includes(call)), cached: fromCache };
}

/** Reads by name and Events turn up to etcd, and other lists down to the cache. They are numbered in the order of their requests. */
function drawBothTrails(sketch: Sketch, read: ReadRequest, turn: Point): void {
  const { direct, cached } = splitCallsOf(read);
  const [start, end] = [rightOf(sketch.rectOf('client')), sketch.rectOf('apiserver').x];
  const ways = [
    ['storage', direct, -1, bottomOf(sketch.rectOf('etcd'))],
    ['request', cached, 1, sketch.rectOf('cache').y],
  ] as const;
  for (const [id, own, side, goal] of ways) {
    const y = turn.y + side * 7;
    const [first, ...rest] = own;
    if (first === undefined) continue;
    sketch.trail(id, [point(start, y), point(turn.x, y), point(turn.x, goal)], {
      ...requestLabelOf([first, ...rest]),
      colour: REQUEST_COLOUR,
      at: point((start + end) / 2 - 3, y + side * (sketch.scale.label + 2)),
      index: Number(!own.includes(read.sources[0].calls[0])),
      count: 2,
    });
  }
}

/** A watch's changes come through a cache that etcd always feeds, which is no message of this request. */
function storageEvidenceOf(read: ReadRequest): Evidence | undefined {
  const { calls, origin, cluster } = read;
  const { direct, cached } = splitOf(read);
  if (direct.length + cached.length === 0) return undefined;
  if (origin === 'watched') return stateOf(calls[0].request.to, cluster.us);
  const asked = (direct.length > 0 ? direct : cached).flatMap((source) => source.calls);
  return citeEtcdRequests(cluster.trace, asked);
}

/** The request passes two gates, and turns off before the third. */
function drawTrails(sketch: Sketch, read: ReadRequest, verb: string): void {
  const { scale, isNarrow } = sketch;
  const { cached } = splitOf(read);
  const [client, server] = [sketch.rectOf('client'), sketch.rectOf('apiserver')];
  const { y } = centreOf(sketch.rectOf('place:authentication'));
  const turn = point(
    (rightOf(sketch.rectOf('station:authorization')) + sketch.rectOf('station:admission').x) / 2,
    y,
  );
  if (!isNarrow && cached.length > 0 && splitCallsOf(read).direct.length > 0) {
    drawBothTrails(sketch, read, turn);
    return;
  }
  const { evidence } = requestLabelOf(read.calls);
  const storage = storageEvidenceOf(read);
  const count = storage ? 2 : 1;
  const edge = server.x + scale.padding / 2 - 1;
  const entry = isNarrow ? [point(edge, bottomOf(client)), point(edge, y)] : [point(rightOf(client), y)];
  const label = { ...trailLabel(0, verb, REQUEST_COLOUR, scale, evidence), cue: spanOf(0, count)[0] };
  const at = isNarrow
    ? point(edge + label.width / 2 + 12, (bottomOf(client) + server.y) / 2)
    : point((rightOf(client) + server.x) / 2 - 3, y);
  const points = [...entry, turn, ...(cached.length > 0 ? [point(turn.x, sketch.rectOf('cache').y)] : [])];
  const span = spanOf(0, count);
  if (read.origin === 'watched' && !isNarrow)
    sketch.wires.push(...tubeWires('tube', points, TUBE_WIDTH, { span }));
  sketch.wire('request', points, {
    colour: REQUEST_COLOUR,
    width: 3,
    evidence,
    isHeadless: cached.length === 0 && count === 2,
    span,
  });
  sketch.label('request', label, at);
  if (storage) drawStorageTrail(sketch, read, turn, storage);
}

/** A get reads the record itself. A list compares the cache's revision with etcd's. For a watch, etcd feeds the cache. */
function drawStorageTrail(sketch: Sketch, read: ReadRequest, turn: Point, evidence: Evidence): void {
  const { scale, isNarrow } = sketch;
  const [server, etcd, { origin, t }] = [sketch.rectOf('apiserver'), sketch.rectOf('etcd'), read];
  const [near, far] = isNarrow ? [bottomOf(server), etcd.y] : [server.y, bottomOf(etcd)];
  const { direct, cached } = splitOf(read);
  const isFeed = origin === 'watched';
  const verb = t(isFeed ? 'replay.watch.feed' : direct.length > 0 ? 'replay.read.read' : 'replay.read.check');
  const box = isFeed
    ? verbLabel(verb, REQUEST_COLOUR, (scale.subject + scale.label) / 2, evidence)
    : trailLabel(1, verb, REQUEST_COLOUR, scale, evidence);
  const label = { ...box, cue: spanOf(1, 2)[0] };
  const look = { colour: REQUEST_COLOUR, width: 3, evidence, span: spanOf(1, 2) };
  const x = direct.length > 0 ? turn.x : rightOf(server) - scale.padding * 2 - scale.subject * 0.8;
  const own = sketch.rectOf(isFeed || isNarrow ? 'cache' : 'revision:cache');
  const start =
    direct.length > 0 && !(isNarrow && cached.length > 0) ? turn.y : isNarrow ? bottomOf(own) : own.y;
  const points = [point(x, start), point(x, far)];
  sketch.wire('storage', isFeed ? points.toReversed() : points, { ...look, isDotted: isFeed });
  sketch.label('storage', label, point(x - 10, (near + far) / 2), [1, 0.5]);
}

/** One resource by namespace, or several by kind. */
function recordsBox(read: ReadRequest, own: readonly Source[], room: Omit<ShelfRoom, 'cluster' | 't'>): Box {
  const { sources, cluster, t } = read;
  const shelves =
    sources.length > 1
      ? own.map((one) => kindShelf(one, t, hasScopes(sources) && splitOf(read).direct.length === 0))
      : namespaceShelves(sources[0], cluster, t);
  return { ...shelvesOf(shelves, { ...room, cluster, t }).box, grow: 1 };
}

function cacheBox(read: ReadRequest, sketch: Sketch, width: number, records: Box): Box {
  const [{ sources, origin, t }, { scale }] = [read, sketch];
  const title = bold(t('replay.read.cache'), scale.subject);
  const revision =
    origin !== 'watched' && splitOf(read).direct.length === 0 && revisionBox('revision:cache', read, sketch);
  const room = width - title.width - (revision ? revision.width : 0) - 3 * scale.gap;
  const note = [
    sources.length > 1 ? '' : t('replay.read.copiesOf', { resource: kindsOf(sources[0]) }),
    t('replay.read.copies'),
  ]
    .map((text) => word(text, scale.label, 'var(--t2)'))
    .find((box) => box.width > 0 && box.width <= room);
  return column(
    { id: 'cache', grow: 3, gap: 4, padding: [scale.gap, scale.padding], paint: INSET },
    row({ gap: scale.gap }, title, note, SPACER, revision),
    records,
  );
}

/** It opens if it answers. Otherwise it has the originals of the cache's copies. */
function etcdBox(read: ReadRequest, sketch: Sketch, width: number, height: number): Box {
  const [{ sources, origin, t }, { scale }] = [read, sketch];
  const { direct, cached } = splitOf(read);
  const resource = sources.length > 1 ? t('replay.read.stored') : kindsOf(sources[0]);
  const name = clipped(resource, scale.label, width - scale.subject * 5, 'var(--t2)');
  const sheets = countedSheetsBox(sheetsOf(read), scale.subject * 1.3, scale.label);
  if (cached.length === 0)
    return etcdPanel(
      scale,
      { note: name, grow: 2 },
      recordsBox(read, direct, { scale, width, height, isCopy: false }),
    );
  const room = {
    scale,
    width: width - scale.subject * 4.5,
    height: Math.min(height, direct.length * 40),
    isCopy: false,
  };
  if (direct.length > 0) return etcdPanel(scale, { note: { ...recordsBox(read, direct, room), grow: 99 } });
  const nothing =
    sources.length > 1
      ? t('replay.read.noKinds')
      : t('replay.read.nothing', { resource: kindsOf(sources[0]) });
  const note = row(
    { grow: 9, gap: 8 },
    sheets.width > 0 ? sheets : clipped(nothing, scale.label, width - scale.subject * 11, 'var(--t2)'),
    sheets.width > 0 &&
      sheets.width + name.width <= width - scale.subject * (origin === 'watched' ? 6 : 13) &&
      name,
    SPACER,
    origin !== 'watched' && revisionBox('revision:etcd', read, sketch),
    row({ width: scale.padding - 8 }),
  );
  return etcdPanel(scale, { note });
}

function clientBox(read: ReadRequest, { scale, area, isNarrow }: Sketch): Box {
  const fields = attributesOf(read, isNarrow ? 3 : RESOURCES_MAX).filter(([, value]) => value !== '');
  const evidence = citeRequests(read.calls);
  const isTight = area.width < 1000;
  const inner = scale.subject * (isTight ? 13 : 20) - 2 * scale.padding;
  return clientPanel(
    read.client.value,
    scale,
    { width: inner + 2 * scale.padding },
    !isTight && commandBox({ name: read.client.value, command: read.command }, scale, inner, 5),
    ...fields.map((field) => ({ ...fieldBox(field, scale, inner, isTight), evidence })),
  );
}

function requestDrawing(read: ReadRequest): Drawing {
  const { sources, cluster, origin, t } = read;
  const { direct, cached } = splitOf(read);
  const subjects = sources[0].returned.map(({ object }) => object);
  return (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const verb =
      origin === 'watched' && area.width >= 1000 ? t('replay.watch.open') : requestLabelOf(read.calls).verb;
    const [client, inlet, rise] = [clientBox(read, sketch), roomFor(sketch, verb) - 12, scale.label + 24];
    const beside = isNarrow ? 0 : client.width + inlet + foldedNodesWidthOf(sketch, { cluster, subjects });
    const width = area.width - beside - 12 - 2 * scale.padding;
    const inner = width - 2 * scale.padding;
    const serverOf = (records: Box) =>
      apiserverPanel(
        scale,
        { grow: 1, gap: 4 },
        gatesBox(read, sketch),
        cached.length > 0 && cacheBox(read, sketch, inner, records),
      );
    const free = area.height - rise - serverOf(row({})).height - (isNarrow ? client.height + inlet + 12 : 52);
    const etcd = etcdBox(
      read,
      sketch,
      width,
      cached.length > 0 ? free / (direct.length > 2 && !isNarrow ? 1.7 : 2.5) : free - scale.subject * 2.6,
    );
    drawPlaces(sketch, {
      cluster,
      t,
      subjects,
      client,
      clientAt: () => ({
        y: centreOf(sketch.rectOf('place:authentication')).y - client.height / 2,
        height: client.height,
      }),
      apiserver: serverOf(
        recordsBox(read, cached, { scale, width: inner, height: free - etcd.height, isCopy: true }),
      ),
      ...(direct.length + cached.length > 0 && { etcd, rise }),
      inlet,
    });
    drawTrails(sketch, read, verb);
    for (const [i, id] of GATES.entries()) {
      const gate = gateBox(id, i < 2 ? 'good' : 'plain', scale.subject * GATE_SIZE_IN_EM);
      sketch.label(`mark:${id}`, gate, centreOf(sketch.rectOf(`place:${id}`)));
    }
  };
}

/** Its caption says what is asked for. `isRelated`: the first source leads to the others. */
export function requestShot(read: ReadRequest, isRelated = false): Shot {
  const { sources, origin, client } = read;
  const [first, second] = sources;
  const names = namesOf(first);
  const { direct, cached } = splitOf(read);
  const related = names.length === 1 ? 'read.askOneRelated' : 'read.askRelated';
  const kinds = sources.some((one) => namesOf(one).length > 1) ? 'read.askKindsByName' : 'read.askKinds';
  const isWatch = origin === 'watched';
  const what = firstOf<Named<'what'>>(
    [
      [isWatch, names.length === 1 ? 'watch.askOne' : 'watch.ask'],
      [second !== undefined, isRelated ? related : kinds],
      [names.length > 0, names.length === 1 ? 'read.askOne' : 'read.askNames'],
      [first.selector !== '' || first.calls[0].query.has('fieldSelector'), 'read.askSelected'],
      [first.namespace !== '', 'read.askNamespace'],
      [first.isNamespaced, 'read.askEverywhere'],
    ],
    'read.askAll',
  );
  const hasEvents = direct.some(({ calls }) => calls[0].attributes.verb === 'list');
  const why = firstOf<Named<'why'>>(
    [
      [isWatch && direct.length > 0, 'watch.uncached'],
      [direct.length > 0 && cached.length > 0, hasEvents ? 'read.mixedEvents' : 'read.mixed'],
      [hasEvents, direct.length > 1 ? 'read.withEvents' : 'read.uncached'],
    ],
    `read.${origin}`,
  );
  const citeName = (name: string) =>
    citeRequests([first.calls.find(({ attributes }) => attributes.name === name) ?? first.calls[0]]);
  return {
    // It draws every request, and a loop sends its last one much later.
    atUs: Math.max(...read.calls.map(({ request }) => request.dueAtUs)),
    chapter: 'request',
    ...caption(what, why, {
      ...askedVariablesOf(first),
      client,
      ...(names[0] && { name: fact(names[0], citeName(names[0])) }),
      n: second ? countOfKinds(sources) : countOf(names.map(citeName)),
    }),
    draw: requestDrawing(read),
  };
}
