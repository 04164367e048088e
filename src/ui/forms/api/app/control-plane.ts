/** The map's zones, the file with kubectl, and kube-apiserver with the components that watch it. */
import type { Messages } from './read-messages.ts';
import { observedAll } from '../../../../protocol/evidence.ts';
import type { StepApp } from '../../../../protocol/step-app.ts';
import { APISERVER } from '../../../cluster-model/components/topology.ts';
import { column, firstFitting, row } from '../../../diagram/box.ts';
import { bottomOf, centreOf, clamp, point, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { bold, centred, clipped, GROUND, icon, INK, inkOf, surface, word } from '../../../shapes/basics.ts';
import { fittedCode } from '../../../shapes/fitted-code.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { panelPaint, panelTitle } from '../../../shapes/things/panel.ts';
import { arrow, connect } from '../../parts/connect.ts';
import { standsFor } from '../../parts/panels.ts';
import { type Layout, ZONE_TITLE_HEIGHT } from './layout.ts';
import { SPANS } from './timing.ts';

export const HTTP = 'var(--w-http)';

export function drawZones(sketch: Sketch, { zones, outside }: Layout, t: Translate): void {
  if (zones === undefined) return;
  const title = (id: string, name: string, zone: Rect, isFloor: boolean) => {
    if (isFloor) sketch.paint(`app:zone:${id}`, surface('var(--map-zone)', { radius: 16 }), zone);
    const at = point(isFloor ? zone.x + 14 : centreOf(zone).x, zone.y + ZONE_TITLE_HEIGHT / 2 + 1);
    sketch.place(`app:title:${id}`, bold(name, 14, 'var(--t2)'), at, ANCHORS[isFloor ? 'left' : 'centre']);
  };
  title('plane', t('locator.place.control-plane'), zones.plane, true);
  title('nodes', t('app-step.nodes'), zones.nodes, true);
  if (outside) title('outside', t('app-step.outside'), outside, false);
}

export function drawClient(
  sketch: Sketch,
  { client, apiserver, isStacked, size }: Layout,
  { file, objects, text }: StepApp,
  { command, sent }: Messages,
  colour: string | undefined,
  t: Translate,
): void {
  const own = colour ?? HTTP;
  const paper = {
    id: 'app:file',
    evidence: command,
    paint: surface(GROUND, { stroke: own, strokeWidth: 2, radius: 10 }),
  };
  const name = fittedCode(file, size + 2, client.width - (isStacked ? 36 : 10), inkOf(own));
  const counts = [
    t('app-step.objects', { n: objects.length }),
    t('app-step.lines', { n: text.trimEnd().split('\n').length }),
  ];
  const send = { colour: HTTP, width: 3, span: SPANS.send, evidence: sent };
  if (isStacked) {
    const texts = column({}, name, clipped(counts.join(' · '), 13, client.width - 36, 'var(--t2)'));
    sketch.fill(row({ ...paper, gap: 6, padding: [0, 6] }, icon('file', 18, own), texts), client);
    connect(sketch, 'app:file', 'apiserver', send);
    return;
  }
  const [width, height] = [client.width - 10, size * 3.8];
  const at = sketch.fill(
    centred(
      { id: 'app:kubectl', paint: panelPaint({}) },
      icon('client', size * 1.1, HTTP),
      bold('kubectl', size),
    ),
    rect(client.x + 5, centreOf(apiserver).y - height / 2, width, height),
  );
  const lines = counts.map((count) => word(count, size - 1, 'var(--t2)'));
  const card = centred(
    { ...paper, gap: 4, padding: [size, 0] },
    icon('file', size * 2.6, own),
    name,
    ...lines,
  );
  const { y } = sketch.fill(card, rect(client.x, at.y - size * 2.6 - card.height, client.width, card.height));
  // The page's own controls are at the top of this column.
  sketch.place(
    'app:title:clients',
    bold(t('app-step.clients'), 14, 'var(--t2)'),
    point(centreOf(client).x, y - 8),
    ANCHORS.bottom,
  );
  connect(sketch, 'app:file', 'app:kubectl', { ...send, colour: own, evidence: command });
  connect(sketch, 'app:kubectl', 'apiserver', send);
}

/** On a phone, the kubelets' watch passes between the two components. */
export const watchLaneOf = ({ apiserver }: Layout): number => apiserver.x + apiserver.width * 0.28;

function drawWatchers(sketch: Sketch, layout: Layout, watchers: Rect, { involvement }: Messages): void {
  const { apiserver, size, isStacked } = layout;
  const [lane, gap] = isStacked ? [watchLaneOf(layout), 8] : [watchers.x + watchers.width * 0.56, 5];
  const places = [
    ['controllers', 'kube-controller-manager', watchers.x, lane - gap],
    ['scheduler', 'kube-scheduler', lane + gap, rightOf(watchers)],
  ] as const;
  for (const [id, name, left, right] of places) {
    const title = firstFitting([true, false], { width: right - left - 8 }, (hasIcon) =>
      row(
        { gap: 6 },
        hasIcon && icon(id, size, HTTP),
        clipped(name, Math.max(13, size - 1), right - left - 4, INK, true),
      ),
    );
    const at = sketch.fill(centred({ id, paint: panelPaint({}) }, title), {
      ...watchers,
      x: left,
      width: right - left,
    });
    const x = clamp(centreOf(at).x, apiserver.x + 22, rightOf(apiserver) - 22);
    const [top, look] = [bottomOf(apiserver), { colour: HTTP, width: 2, span: SPANS.watch }];
    const { watch, writes } = involvement[id];
    arrow(sketch, `app:watch:${id}`, [point(x - 9, top), point(x - 9, at.y)], {
      ...look,
      evidence: watch,
      isDotted: true,
    });
    arrow(sketch, `app:write:${id}`, [point(x + 9, at.y), point(x + 9, top)], {
      ...look,
      evidence: observedAll(writes),
    });
  }
}

export function drawServer(sketch: Sketch, layout: Layout, messages: Messages): void {
  const { apiserver, watchers, size } = layout;
  const title = panelTitle('apiserver', APISERVER, size + 2, { colour: 'var(--pill-ink)' });
  const paint = surface(HTTP, { radius: 13 });
  sketch.fill(centred({ id: 'apiserver', target: standsFor(APISERVER), paint }, title), apiserver);
  connect(sketch, 'apiserver', 'etcd', {
    colour: 'var(--w-etcd)',
    width: 3,
    span: SPANS.store,
    evidence: messages.storage,
  });
  if (watchers) drawWatchers(sketch, layout, watchers, messages);
}
