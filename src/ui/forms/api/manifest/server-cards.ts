/** kube-apiserver between the command and etcd, and below it the checks or the components that act on the record. */
import { counted, observed, observedAll } from '../../../../protocol/evidence.ts';
import { APISERVER } from '../../../cluster-model/components/topology.ts';
import { type Box, column, firstFitting, row, SPACER } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, rect, rightOf } from '../../../diagram/geometry.ts';
import {
  bold,
  centred,
  clipped,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { panelPaint, panelTitle } from '../../../shapes/things/panel.ts';
import { outcomeMark } from '../../parts/marks.ts';
import { standsFor } from '../../parts/panels.ts';
import type { Layout } from './layout.ts';
import { smaller, TEXT_SIZE_MIN } from './pieces.ts';
import type { ManifestView } from './read-view.ts';
import { spansOf } from './timing.ts';

const HTTP = 'var(--w-http)';

function drawWrite(sketch: Sketch, view: ManifestView, { apiserver, etcd, file, command }: Layout): void {
  const { x, y } = centreOf(apiserver);
  const { sent, storage } = view;
  const spans = spansOf(view);
  const send = sketch.isNarrow
    ? [point(x, bottomOf(file)), point(x, apiserver.y)]
    : [point(rightOf(file), y), point(apiserver.x, y)];
  const store = sketch.isNarrow
    ? [point(x, bottomOf(apiserver)), point(x, etcd.y)]
    : [point(x, apiserver.y), point(x, bottomOf(etcd))];
  if (sent && command.lines.length > 0)
    sketch.wire('manifest:send', send, { width: 3, evidence: sent, colour: HTTP, span: spans.send });
  if (storage)
    sketch.wire('manifest:store', store, {
      width: 3,
      evidence: storage,
      colour: 'var(--w-etcd)',
      span: spans.store,
    });
  else sketch.wire('manifest:idle', store);
}

function drawChecks(sketch: Sketch, { task, t }: ManifestView, { below, size }: Layout): void {
  const checks = task?.checks ?? [];
  const outcomes = checks.map(({ isPassed }) => isPassed);
  const tone = outcomes.includes(false) ? TONES.bad : outcomes.every(Boolean) ? TONES.good : undefined;
  const [own, small, gap] = [smaller(size, 0.85), smaller(size, 0.75), sketch.isNarrow ? 6 : 10];
  const rows = checks.map(({ code, isPassed }) => {
    const idle = task?.phase === 'applying' ? 'running' : 'none';
    const result = t(`manifest-step.check.${isPassed === undefined ? idle : isPassed ? 'passed' : 'failed'}`);
    const verdict =
      isPassed === undefined
        ? word(result, small)
        : bold(result, small, inkOf(TONES[isPassed ? 'good' : 'bad']));
    const ring = row({
      width: own,
      height: own,
      paint: surface('none', { stroke: QUIET, strokeWidth: 1.6, radius: own }),
    });
    const room = below.width - own - verdict.width - 42;
    const name = firstFitting([own, small, TEXT_SIZE_MIN], { width: room }, (one) =>
      one === TEXT_SIZE_MIN ? clipped(t.say({ code }), one, room, INK, true) : bold(t.say({ code }), one),
    );
    return row(
      { gap: 7, grow: 1 },
      isPassed === undefined ? ring : outcomeMark(isPassed, own),
      name,
      SPACER,
      verdict,
    );
  });
  const paint = surface(tone ? tint(tone, 0.08) : GROUND, {
    stroke: tone ?? LINE,
    strokeWidth: tone ? 2 : 1.3,
    radius: 12,
  });
  sketch.fill(
    column({ id: 'manifest:checks', padding: [3, 10], paint }, ...rows),
    rect(below.x, below.y + gap, below.width, below.height - gap),
  );
}

type Actor = readonly [id: 'controllers' | 'scheduler', name: string, deed: string];

function actorsOf({ involvement, record, t }: ManifestView): readonly Actor[] {
  const n = involvement.scheduler.writes.length;
  const scheduler: Actor = ['scheduler', t('manifest-step.scheduler'), t('manifest-step.placed', { n })];
  if (record.key.startsWith('pods/')) return [];
  return [
    [
      'controllers',
      t('manifest-step.controllers'),
      t('manifest-step.created', { n: involvement.controllers.writes.length }),
    ],
    scheduler,
  ];
}

function drawActors(sketch: Sketch, view: ManifestView, { below, size, apiserver }: Layout): void {
  const actors = actorsOf(view);
  const [gap, top, span] = [10, below.y + 20, spansOf(view).pods];
  const width = (below.width - gap * (actors.length - 1)) / actors.length;
  for (const [i, [id, name, deed]] of actors.entries()) {
    const room = width - size - 24;
    const { watch, writes } = view.involvement[id];
    const texts: Box = column({}, clipped(name, smaller(size, 0.85), room, INK, true), {
      ...clipped(deed, smaller(size, 0.72), room),
      evidence: counted(writes.map((one) => ({ evidence: observed(one) }))),
    });
    const at = sketch.fill(
      row(
        { id, gap: 8, padding: [0, 8], justify: 'centre', paint: panelPaint({}) },
        icon(id, size, HTTP),
        texts,
      ),
      rect(below.x + i * (width + gap), top, width, bottomOf(below) - top),
    );
    const x = Math.max(apiserver.x + 30, Math.min(rightOf(apiserver) - 30, centreOf(at).x));
    const look = { colour: HTTP, span };
    sketch.wire(`manifest:watch:${id}`, [point(x - 12, below.y), point(x - 12, top)], {
      ...look,
      evidence: watch,
      isDotted: true,
    });
    sketch.wire(`manifest:write:${id}`, [point(x + 12, top), point(x + 12, below.y)], {
      ...look,
      evidence: observedAll(writes),
    });
  }
}

export function drawServer(sketch: Sketch, view: ManifestView, layout: Layout): void {
  const isRefusing = view.record.state === 'refused';
  const paint = {
    ...panelPaint({ isBroken: isRefusing }),
    ...(!isRefusing && { stroke: HTTP, fill: tint(HTTP) }),
    radius: 20,
  };
  const title = panelTitle('apiserver', APISERVER, smaller(layout.size, 0.9), {
    colour: inkOf(isRefusing ? TONES.bad : HTTP),
  });
  sketch.fill(centred({ id: 'apiserver', target: standsFor(APISERVER), paint }, title), layout.apiserver);
  drawWrite(sketch, view, layout);
  if (layout.below.height > 0) (view.task?.checks.length ? drawChecks : drawActors)(sketch, view, layout);
}
