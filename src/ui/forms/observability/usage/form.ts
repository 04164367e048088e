/** metrics-server polls each kubelet, and serves the Pods' current CPU usage. */
import { appOf } from '../../../../kube/relations/app.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { column, row, SPACER } from '../../../diagram/box.ts';
import { elbowBetween } from '../../../diagram/elbow.ts';
import { centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import { code, surface, word } from '../../../shapes/basics.ts';
import { nodeId, nodeShape, nodeTitle } from '../../../shapes/things/node.ts';
import { defineForm } from '../../declare.ts';
import { addonPanel, addonsAt, FLOOR, panel, standsFor, titleRow } from '../../parts/panels.ts';
import { declaration } from './declaration.ts';

const COLOUR = 'var(--w-cri)';
const NODES_MAX = 3;
const PODS_MAX = 6;

export const usageForm = defineForm(declaration, (reading) => {
  const { trace, us, t, cluster, topology } = reading;
  const [part] = addonsAt(reading, 'metrics-server');
  const detail = viewStateDetailOf(trace.viewStateAt(part ?? '', us), 'metrics-server');
  if (detail === undefined) return undefined;
  const pods = Object.entries(detail.milliCpu)
    .flatMap(([key, milliCpu]) => {
      const pod = cluster.index.get<Pod>(`pods/${key}`);
      return pod ? { pod, milliCpu } : [];
    })
    .toSorted((a, b) => b.milliCpu - a.milliCpu)
    .slice(0, PODS_MAX);
  const nodes = topology.machines.slice(0, NODES_MAX);
  const most = Math.max(1, pods[0]?.milliCpu ?? 0);

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const bars = pods.map(({ pod, milliCpu }) =>
      row(
        { gap: scale.gap, cue: 0.62 },
        row({ width: scale.label * 8 }, code(elide(appOf(pod).name, 13), scale.label)),
        row({
          width: Math.max(3, (scale.subject * 6 * milliCpu) / most),
          height: scale.subject,
          paint: surface(COLOUR, { radius: 3, isGrowing: true }),
        }),
        code(`${milliCpu}m`, scale.label),
      ),
    );
    const server = addonPanel(
      { id: 'metrics-server', symbol: 'gauge', name: 'metrics-server', part },
      scale,
      t,
      column(
        { gap: scale.gap, padding: scale.gap, paint: FLOOR },
        word(t('form.usage.cpu'), scale.label, 'var(--t2)'),
        ...bars,
      ),
    );
    const kubelets = nodes.map(({ name }) =>
      panel(
        { ...nodeShape(name), target: standsFor(`nodes/${name}`) },
        scale,
        nodeTitle(name, scale.label),
        titleRow('kubelet', 'kubelet', scale),
      ),
    );
    const reader = panel(
      { id: 'apiserver' },
      scale,
      titleRow('apiserver', 'Metrics API', scale),
      code('kubectl top', scale.label),
      code('HPA', scale.label),
    );
    const lane = row({ grow: 1, width: scale.subject * 6.5, height: 50 });
    sketch.fill(
      isNarrow
        ? column(
            {},
            row({}, ...kubelets.flatMap((box, i) => [i > 0 && SPACER, box])),
            lane,
            server,
            lane,
            reader,
          )
        : row({}, reader, lane, server, lane, column({ gap: scale.padding * 2 }, ...kubelets)),
    );
    const [middle, api] = [sketch.rectOf(server.id ?? ''), sketch.rectOf('apiserver')];
    const paths = nodes.map(({ name }) => elbowBetween(middle, sketch.rectOf(nodeId(name))));
    const { x, y } = centreOf(middle);
    const first = sketch.rectOf(nodeId(nodes[0]?.name ?? ''));
    for (const [i, points] of paths.entries())
      if (i > 0)
        sketch.wire(`poll:${i}`, points, { colour: COLOUR, width: 3, hasArrow: true, span: [0.33, 0.58] });
      else
        sketch.trail('poll', points, {
          verb: t('form.usage.poll'),
          colour: COLOUR,
          index: 0,
          count: 2,
          at: isNarrow
            ? point(x + 50, middle.y - 14)
            : point((rightOf(middle) + first.x) / 2, centreOf(first).y - scale.subject * 1.2),
        });
    sketch.trail('serve', elbowBetween(api, middle), {
      verb: t('form.usage.read'),
      colour: 'var(--w-http)',
      index: 1,
      count: 2,
      at: isNarrow
        ? point(x + 50, api.y - 20)
        : point((rightOf(api) + middle.x) / 2, y - scale.subject * 1.2),
    });
  };
});
