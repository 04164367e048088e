/** A read's first click: what is asked, the gates, and where kube-apiserver gets the answer. */
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rightOf } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { apiserverPanel, etcdPanel } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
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
import { spanOf } from '../../shapes/timing.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import type { Call } from '../command/calls.ts';
import { drawPlaces, INSET, sheetsBox } from '../parts/places.ts';
import { clientPanel } from '../parts/terminal.ts';
import { REQUEST_COLOUR, roomFor } from '../parts/trails.ts';
import { recordCard } from './records.ts';
import type { Source } from './sources.ts';

const SHEETS_MAX = 9;
const RESOURCES_MAX = 5;

export type Origin = 'cached' | 'direct' | 'computed';

export interface ReadRequest {
  readonly client: string;
  readonly calls: readonly Call[];
  readonly sources: readonly [Source, ...Source[]];
  readonly origin: Origin;
  readonly cluster: Snapshot;
  readonly t: Translate;
}

export const verbOf = (calls: readonly Call[]): string => {
  const verbs = [...new Set(calls.map(({ attributes }) => attributes.verb))];
  return `${verbs.length > 1 ? 'GET' : verbs[0]}${calls.length > 1 ? ` ×${calls.length}` : ''}`;
};

function fieldsOf({ sources, t }: ReadRequest): readonly (readonly [string, string])[] {
  const [
    {
      calls: [{ attributes, query }],
      namespace,
      returned,
      others,
    },
  ] = sources;
  const isNamespaced = [...returned, ...others].some(({ object }) => object.metadata.namespace);
  const scope = ['namespace', namespace || (isNamespaced ? t('replay.read.all') : '')] as const;
  if (sources.length > 1)
    return [
      ...sources.slice(0, RESOURCES_MAX).map(
        ({
          calls: [
            {
              attributes: { verb, resource, name },
            },
          ],
        }) => [verb, [resource, verb === 'get' && name].filter(Boolean).join('/')] as const,
      ),
      ...(sources.length > RESOURCES_MAX
        ? [['…', t('replay.read.otherKinds', { n: sources.length - RESOURCES_MAX })] as const]
        : []),
      scope,
    ];
  return [
    ['verb', attributes.verb],
    ['resource', [attributes.resource, attributes.subresource].filter(Boolean).join('/')],
    scope,
    [
      'name',
      attributes.verb === 'get'
        ? sources[0].calls
            .map((call) => call.attributes.name)
            .filter((name, i, all) => all.indexOf(name) === i)
            .join(', ')
        : '',
    ],
    ...['labelSelector', 'fieldSelector'].map((name) => [name, query.get(name) ?? ''] as const),
  ];
}

const fieldBox = ([name, value]: readonly [string, string], scale: Scale, isTight: boolean): Box =>
  row(
    {
      gap: scale.padding,
      padding: [isTight ? 1 : scale.gap, scale.padding],
      paint: surface(tint(QUIET, 0.09)),
    },
    word(name, scale.label, 'var(--t2)'),
    SPACER,
    code(elide(value, scale.lettersMax - 2), scale.subject),
  );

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
function drawTrails(sketch: Sketch, { calls, origin, t }: ReadRequest): void {
  const { scale, isNarrow } = sketch;
  const [client, server, etcd, cache] = ['client', 'apiserver', 'etcd', 'cache'].map((id) =>
    sketch.rectOf(id),
  ) as [Rect, Rect, Rect, Rect];
  const { y } = centreOf(sketch.rectOf('place:authentication'));
  const turn = point(
    (rightOf(sketch.rectOf('station:authorization')) + sketch.rectOf('station:admission').x) / 2,
    y,
  );
  const count = origin === 'computed' ? 1 : 2;
  const edge = server.x + scale.padding / 2 - 1;
  const entry = isNarrow ? [point(edge, bottomOf(client)), point(edge, y)] : [point(rightOf(client), y)];
  const at = isNarrow
    ? point(edge + scale.subject * 4, (bottomOf(client) + server.y) / 2)
    : point((rightOf(client) + server.x) / 2 - 3, y);
  const end = origin === 'cached' ? [point(turn.x, cache.y)] : [];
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
  if (origin === 'computed') return;
  const x = origin === 'cached' ? rightOf(cache) - scale.padding : turn.x;
  const from = origin === 'cached' ? point(x, isNarrow ? bottomOf(cache) : cache.y) : turn;
  const [near, far] = isNarrow ? [bottomOf(server), etcd.y] : [server.y, bottomOf(etcd)];
  const verb = t(origin === 'cached' ? 'replay.read.check' : 'replay.read.read');
  const shift = origin === 'cached' ? trailLabel(1, verb, INK, scale).width / 2 - scale.padding : 0;
  sketch.trail('storage', [from, point(x, far)], {
    verb,
    colour: REQUEST_COLOUR,
    at: point(x - shift, (near + far) / 2 + (isNarrow ? -4 : 4)),
    index: 1,
    count,
  });
}

export function requestDrawing(read: ReadRequest): Drawing {
  const { sources, cluster, origin, t } = read;
  const [first] = sources;
  const colours = sources
    .flatMap(({ returned, others, elsewhere }) => [...returned, ...others, ...elsewhere])
    .slice(0, SHEETS_MAX)
    .map(({ object }) => cluster.colourOf(object));
  const sheets = (scale: Scale, isCopy: boolean) =>
    colours.length > 0
      ? sheetsBox(colours, scale.subject * 1.7, isCopy)
      : word(t('replay.read.none'), scale.subject);
  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const fields = fieldsOf(read).filter(([, value]) => value !== '');
    const cache = column(
      { id: 'cache', gap: scale.gap, padding: [scale.gap * 1.5, scale.padding], paint: INSET },
      row(
        { gap: scale.gap },
        bold(t('replay.read.cache'), scale.subject),
        word(t('replay.read.copies'), scale.label, 'var(--t2)'),
      ),
      sheets(scale, true),
    );
    const stored =
      origin === 'direct'
        ? row(
            { justify: 'centre' },
            { ...recordCard(first, cluster, t, scale, false, 1), cue: spanOf(1, 2)[1] },
          )
        : sheets(scale, false);
    drawPlaces(sketch, {
      cluster,
      t,
      client: clientPanel(
        read.client,
        scale,
        { width: scale.subject * 16 },
        column(
          { grow: 1, gap: scale.gap, justify: 'centre' },
          ...fields.map((field) => fieldBox(field, scale, isNarrow)),
        ),
      ),
      apiserver: apiserverPanel(scale, { grow: 1 }, gatesBox(read, sketch), origin === 'cached' && cache),
      ...(origin !== 'computed' && {
        etcd: etcdPanel(scale, origin === 'cached' ? { note: stored } : {}, origin === 'direct' && stored),
      }),
      inlet: roomFor(sketch, verbOf(read.calls)),
      rise: origin === 'computed' ? 10 : scale.label + 34,
    });
    drawTrails(sketch, read);
  };
}
