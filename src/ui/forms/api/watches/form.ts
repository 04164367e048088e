/** One object's changes, from etcd through the watch cache and the open watches to each informer's copy. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { observed, observedAll } from '../../../../protocol/evidence.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import { type Box, column, row, SPACER } from '../../../diagram/box.ts';
import { centreOf, point, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { cardOfPart, lastSegmentOf } from '../../../trace/hop-search.ts';
import { APISERVER, CONTROLLERS, SCHEDULER } from '../../../cluster-model/components/topology.ts';
import {
  bold,
  centred,
  code,
  FLOOR,
  GROUND,
  icon,
  INK,
  inkOf,
  QUIET,
  surface,
  tint,
  word,
} from '../../../shapes/basics.ts';
import type { IconName } from '../../../shapes/icons.ts';
import { recordPaint } from '../../../shapes/things/record.ts';
import { defineForm } from '../../declare.ts';
import { wayBetween } from '../../parts/connect.ts';
import { moreLine, keepTop } from '../../parts/fold.ts';
import { flow } from '../../parts/layout.ts';
import { envelope, HIGHLIGHT } from '../../parts/marks.ts';
import { etcdPanel, panel, standsFor, titleRow } from '../../parts/panels.ts';
import { paper } from '../../parts/records.ts';
import { declaration, type Reading } from './declaration.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { noteOf } from '../cards.ts';
import { versionOf } from '../editors.ts';
import { ANSWERED, drawExchange, type Exchange, legOf } from '../exchange.ts';
import { type WatchCache, watchCacheOf, type Watcher, watchersOf } from './watchers.ts';

const WATCHERS_MAX = 5;
const CHANGES_MAX = 5;
const LABELS_MAX = 2;
/** A change reaches the cache, and then all watchers at once. */
const TO_CACHE = [0.33, 0.45] as const;
const TO_WATCHERS = [0.5, 0.85] as const;

const KINDS: Readonly<Record<string, readonly [IconName, id: 'scheduler' | 'controllers']>> = {
  [SCHEDULER]: ['scheduler', 'scheduler'],
  [CONTROLLERS]: ['controllers', 'controllers'],
};

const idOf = ({ request: { from } }: Watcher): string =>
  KINDS[from.split('/')[0] ?? '']?.[1] ?? `watcher:${from}`;

function watcherBox(reading: Reading, watcher: Watcher, colour: string, { scale, isNarrow }: Sketch): Box {
  const { t, key } = reading;
  const [{ from }, { node, cached }] = [watcher.request, watcher];
  const kind = from.split('/')[0] ?? '';
  const [symbol, id] = KINDS[kind] ?? [node ? 'kubelet' : 'client'];
  const name = id ? t(`form.watches.${id}`) : elide(node ? kind : lastSegmentOf(cardOfPart(from)), 11);
  const filter = reading.has('hide:filters') || isNarrow ? node : `nodeName=${elide(node, 8)}`;
  const copy = centred(
    {
      id: `copy:${from}`,
      evidence: observedAll([watcher.delivery]),
      width: scale.subject * 3.2,
      cue: ANSWERED,
      padding: [2, 4],
      paint: recordPaint({ colour, isCopy: true }),
    },
    code(elide(lastSegmentOf(key), 6), scale.label, inkOf(colour)),
    code(cached, scale.label),
  );
  return panel(
    {
      id: idOf(watcher),
      grow: 1,
      height: scale.subject * 3,
      justify: 'centre',
      padding: [3, scale.gap * 1.5],
      target: { kind: 'part', id: from, label: from },
    },
    scale,
    row(
      { gap: scale.gap, width: scale.subject * (isNarrow ? 9.5 : 12) },
      !isNarrow && icon(symbol, scale.subject, INK),
      column(
        {},
        bold(name, scale.subject),
        node !== '' && code(filter, Math.max(13, scale.label - 2), 'var(--t2)'),
      ),
      SPACER,
      cached !== '' && !reading.has('hide:copies') && copy,
    ),
  );
}

function cacheBox(
  { t }: Reading,
  { changes, start, watch }: WatchCache,
  isRecovering: boolean,
  colour: string,
  { scale, isNarrow }: Sketch,
): Box {
  return column(
    { id: 'cache', grow: 1, gap: scale.gap, padding: scale.gap, paint: FLOOR },
    word(t('form.watches.cache'), scale.label, 'var(--t2)'),
    start !== '' && isRecovering && !isNarrow && noteOf(t('form.watches.erased'), 'bad', scale, 0.3),
    start !== '' &&
      centred(
        { id: 'cache:start', evidence: observedAll([watch]), padding: [scale.gap, 0], paint: HIGHLIGHT },
        word(t('form.watches.start'), scale.label, 'var(--t2)'),
        code(start, scale.subject * 1.4),
      ),
    moreLine(
      changes.slice(0, -CHANGES_MAX).map((one) => ({ evidence: observed(one) })),
      scale,
      t,
    ),
    ...changes.slice(-CHANGES_MAX).map(({ id, verb, resourceVersion }) =>
      row(
        {
          id: `change:${resourceVersion}`,
          evidence: observed(id),
          gap: scale.gap,
          padding: scale.gap,
          cue: TO_CACHE[1],
          paint: surface(tint(colour, 0.14), { stroke: colour }),
        },
        code(String(resourceVersion), scale.subject),
        SPACER,
        !isNarrow && code(verb, scale.label, inkOf(colour)),
      ),
    ),
  );
}

function storeBox({ trace, us, key, cluster, t }: Reading, colour: string, sketch: Sketch): Box {
  const [{ scale, isNarrow }, object, last] = [sketch, cluster.get(key), lastVersionOf(trace, key, us)];
  const record = {
    key,
    evidence: evidenceAt(trace, key, us),
    kind: last?.kind ?? (key.startsWith('pods/') ? 'Pod' : (key.split(/[./]/)[0] ?? '')),
    name: lastSegmentOf(key),
    colour,
    isAbsent: !object,
  };
  const field = (name: string, size: number, ...values: readonly string[]) =>
    (isNarrow ? row : column)(
      { gap: isNarrow ? scale.gap : 0 },
      word(name, Math.max(13, scale.label - 3), 'var(--t2)'),
      ...values.map((value) => code(elide(value, 11), size)),
    );
  const node = (object as Partial<Pod> | undefined)?.spec?.nodeName;
  const labels = Object.entries(object?.metadata.labels ?? {}).map((pair) => pair.join('='));
  const fields = object
    ? [
        field('resourceVersion', scale.subject * 1.4, versionOf(object)),
        node !== undefined && field('nodeName', scale.subject, node),
        labels.length > 0 && field('labels', scale.label, ...labels.slice(-LABELS_MAX)),
        moreLine(labels.length - LABELS_MAX, scale, t),
      ]
    : [field(t(last ? 'form.api.deleted' : 'form.watches.empty'), 0)];
  return etcdPanel(
    scale,
    { width: scale.subject * 7.4 },
    centred(
      { grow: 1, align: 'stretch' },
      paper(record, { ...scale, lettersMax: isNarrow ? 30 : 11 }, ...fields),
    ),
  );
}

/** The request that opened the watch, as long as nothing has happened on it since. */
function openingOf({ t }: Reading, watcher: Watcher, isNarrow: boolean): Exchange | undefined {
  const { request, response, state, since, hasRelisted, events } = watcher;
  if (state === 'closed' || events.length > 0) return undefined;
  const worded = (asks: string, answers: string | undefined): Exchange => ({
    id: request.id,
    request: legOf(request, asks),
    response: response && legOf(response, answers),
    isOk: state === 'open',
  });
  if (state === 'expired')
    return isNarrow ? worded(since, '410') : worded(t('form.watches.resume', { since }), '410 Gone');
  if (isNarrow) return worded(request.verb, response?.verb);
  const name = hasRelisted ? 'relist' : 'list';
  return worded(t(`form.watches.${name}`), t(`form.watches.${name}.response`));
}

function eventsBox({ events }: Watcher, colour: string, sketch: Sketch): Box {
  const { scale, isNarrow } = sketch;
  return flow(
    sketch,
    { gap: isNarrow ? 1 : 4, cue: TO_WATCHERS[1] },
    ...[...groupBy(events, ({ verb }) => verb)]
      .slice(-2)
      .toReversed()
      .map(([verb, own]) =>
        row(
          { padding: [2, 6], paint: surface(inkOf(colour)), evidence: observedAll(own) },
          code(own.length > 1 ? `${verb} ×${own.length}` : verb, scale.label, GROUND),
        ),
      ),
  );
}

function drawWatch(sketch: Sketch, reading: Reading, watcher: Watcher, colour: string, server: Rect): void {
  const [{ scale, isNarrow }, { t, subjects }] = [sketch, reading];
  const [{ state, events }, { from }] = [watcher, watcher.request];
  const client = sketch.rectOf(idOf(watcher));
  const way = wayBetween(server, client);
  const [id, middle] = [`watch:${from}`, point((rightOf(server) + client.x) / 2, centreOf(client).y)];
  const band = rect(
    rightOf(server),
    middle.y - scale.subject * 0.9,
    client.x - rightOf(server),
    scale.subject * 1.8,
  );
  const isKnown = !reading.has('hide:watches');
  const look =
    isKnown && state === 'open'
      ? surface(tint(REQUEST_COLOUR, 0.13), { stroke: tint(REQUEST_COLOUR, 0.4) })
      : surface('none', { stroke: QUIET, isDashed: true });
  sketch.paint(`lane:${from}`, { ...look, radius: 0 }, band);
  if (!isKnown) return sketch.label(id, bold('?', scale.subject * 1.2, 'var(--t2)'), middle);
  const opening = subjects.includes(from) ? openingOf(reading, watcher, isNarrow) : undefined;
  if (opening) return drawExchange(sketch, client, server, opening);
  if (state !== 'open')
    return sketch.label(
      id,
      noteOf(state === 'expired' ? '410' : t('form.watches.closed'), 'bad', scale, 0.3),
      middle,
    );
  if (events.length === 0)
    return sketch.label(id, word(t('form.watches.open'), scale.label, 'var(--t2)'), middle);
  const own = `${id}:${events.at(-1)?.id}`;
  sketch.wire(own, way, { colour, width: 3, evidence: observedAll(events), span: TO_WATCHERS });
  sketch.send(envelope(`packet:${from}`, colour, scale.subject), way, TO_WATCHERS);
  sketch.label(own, eventsBox(watcher, colour, sketch), middle);
}

export const watchesForm = defineForm(declaration, (reading) => {
  const { key, cluster, t } = reading;
  const all = watchersOf(reading);
  // In a large cluster, the kubelets that have no copy give way.
  const watchers = keepTop(all, WATCHERS_MAX, ({ state, request, node, cached }) =>
    state !== 'open' || reading.subjects.includes(request.from) ? 2 : Number(node === '' || cached !== ''),
  );
  if (watchers[0] === undefined) return undefined;
  const object = cluster.get(key);
  const colour = object ? cluster.colourOf(object) : QUIET;
  const cache = watchCacheOf(reading, watchers[0].request.to);
  const isRecovering = watchers.some(({ state }) => state !== 'open');

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const store = storeBox(reading, colour, sketch);
    const server = panel(
      { id: 'apiserver', target: standsFor(APISERVER) },
      scale,
      isNarrow ? bold(APISERVER, 13) : titleRow('apiserver', APISERVER, scale),
      cacheBox(reading, cache, isRecovering, colour, sketch),
    );
    const hasCopies = watchers.some(({ cached }) => cached !== '') && !reading.has('hide:copies');
    const rest = [
      server,
      row({ grow: 1, width: scale.subject * (isNarrow ? 7 : 10) }),
      column(
        { gap: scale.gap },
        row(
          { justify: 'end', height: scale.label * 1.3 },
          hasCopies && word(t('form.watches.informer'), scale.label, 'var(--t2)'),
        ),
        ...watchers.map((one) => watcherBox(reading, one, colour, sketch)),
        moreLine(
          all
            .filter((one) => !watchers.includes(one))
            .map(({ request }) => ({ evidence: observed(request) })),
          scale,
          t,
        ),
      ),
    ];
    sketch.fill(
      isNarrow
        ? column({ gap: scale.subject * 1.5 }, store, row({ grow: 1, align: 'stretch' }, ...rest))
        : row({ align: 'stretch' }, store, row({ width: scale.subject * 1.4 }), ...rest),
    );
    const at = sketch.rectOf('apiserver');
    const latest = cache.changes.at(-1);
    sketch.wire(
      `storage:${latest?.resourceVersion}`,
      wayBetween(sketch.rectOf('etcd'), at),
      latest && { colour, width: 3, evidence: observedAll([cache.latest]), span: TO_CACHE },
    );
    for (const watcher of watchers) drawWatch(sketch, reading, watcher, colour, at);
  };
});
