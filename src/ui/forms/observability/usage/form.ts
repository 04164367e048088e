/** metrics-server polls each kubelet, and serves the Pods' current CPU usage. */
import { keyOf } from '../../../../kube/json/value.ts';
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import { isSystemObject } from '../../../../kube/relations/app.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { partFaultOn } from '../../../cluster-model/components/part-fault.ts';
import { column, row } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import { code, FLOOR, surface, word } from '../../../shapes/basics.ts';
import { nodeId } from '../../../shapes/things/node.ts';
import { podTarget } from '../../../shapes/things/pod.ts';
import { defineForm } from '../../declare.ts';
import { connect } from '../../parts/connect.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import { crossFlow, flow, lane } from '../../parts/layout.ts';
import { addonPanel, addonsAt, apiserverPanel, nodePanel, panel, titleRow } from '../../parts/panels.ts';
import { formPodOf, morePods } from '../../parts/pods.ts';
import { declaration } from './declaration.ts';

const COLOUR = 'var(--map-metrics)';
const NODES_MAX = 3;
const PODS_MAX = 6;
const READERS = ['kubectl top', 'HPA'];

export const usageForm = defineForm(declaration, (reading) => {
  const { trace, us, t, cluster, topology } = reading;
  const [part] = addonsAt(reading, 'metrics-server');
  const detail = viewStateDetailOf(trace.viewStateAt(part ?? '', us), 'metrics-server');
  if (detail === undefined) return undefined;
  const all = cluster.index
    .list<Pod>('pods')
    .filter(({ object }) => isPodActive(object))
    .map(({ object: pod }) => ({
      ...formPodOf(pod, reading),
      pod,
      milliCpu: detail.milliCpu[keyOf(pod)] ?? -1,
    }))
    .toSorted(
      (a, b) => Number(isSystemObject(a.pod)) - Number(isSystemObject(b.pod)) || b.milliCpu - a.milliCpu,
    );
  const pods = all.filter(({ milliCpu }) => milliCpu >= 0).slice(0, PODS_MAX);
  const most = Math.max(1, ...pods.map(({ milliCpu }) => milliCpu));
  const nodes = topology.machines
    .map(({ name }) => ({ name, isBroken: partFaultOn(trace, us, `kubelet/${name}`) !== null }))
    .toSorted((a, b) => Number(b.isBroken) - Number(a.isBroken))
    .slice(0, NODES_MAX);
  const n = topology.machines.length - nodes.length;

  return (sketch) => {
    const { scale } = sketch;
    const bars = pods.map(({ key, app, name, milliCpu }) =>
      row(
        { id: `usage:${key}`, gap: scale.gap, cue: 0.62, target: podTarget(key, `${milliCpu}m`) },
        row({ width: scale.label * 11 }, code(elide(app ? `${app}-${name}` : name, 18), scale.label)),
        row({
          width: Math.max(3, (scale.subject * 5 * milliCpu) / most),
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
        word(t(pods.length > 0 ? 'form.usage.cpu' : 'form.usage.none'), scale.label, 'var(--t2)'),
        ...bars,
        pods.length > 0 && morePods(all.slice(pods.length), scale, t, { id: 'more-pods' }),
      ),
    );
    const kubelets = crossFlow(
      sketch,
      { gap: scale.padding * (sketch.isNarrow ? 1 : 2), justify: 'centre', align: 'centre' },
      ...nodes.map(({ name, isBroken }) =>
        nodePanel(name, scale, { isBroken }, titleRow('kubelet', 'kubelet', scale)),
      ),
      n > 0 && word(t('entrance.moreNodes', { n }), scale.label, 'var(--t2)'),
    );
    const reader = column(
      { align: 'stretch' },
      row(
        { gap: scale.gap },
        ...READERS.map((name) =>
          panel({ id: name, grow: 1, align: 'centre' }, scale, code(name, scale.label)),
        ),
      ),
      row({ height: sketch.isNarrow ? 50 : scale.subject * 4 }),
      apiserverPanel(scale, { id: 'apiserver' }, word('Metrics API', scale.label, 'var(--t2)')),
    );
    const room = lane(scale.subject * 6.5, 50);
    sketch.fill(
      flow(sketch, { align: sketch.isNarrow ? 'stretch' : 'centre' }, reader, room, server, room, kubelets),
    );
    for (const [i, { name, isBroken }] of nodes.entries())
      connect(sketch, server.id ?? '', nodeId(name), {
        id: i === 0 ? 'poll' : `poll:${i}`,
        verb: i === 0 ? t('form.usage.poll') : '',
        colour: COLOUR,
        turn: { index: 0, count: 3 },
        fails: isBroken,
      });
    for (const [i, name] of READERS.entries())
      connect(sketch, name, 'apiserver', {
        id: i === 0 ? 'read' : `read:${i}`,
        verb: i === 0 ? t('form.usage.read') : '',
        at: i === 0 ? 0.35 : 0.6,
        colour: REQUEST_COLOUR,
        turn: { index: 1, count: 3 },
      });
    connect(sketch, 'apiserver', server.id ?? '', {
      id: 'serve',
      verb: t('form.usage.proxy'),
      colour: REQUEST_COLOUR,
      turn: { index: 2, count: 3 },
    });
  };
});
