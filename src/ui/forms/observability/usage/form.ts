/** metrics-server polls each kubelet, and serves the Pods' current CPU usage. */
import { keyOf } from '../../../../kube/json/value.ts';
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import { isSystemObject } from '../../../../kube/relations/app.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { KUBECTL, CONTROLLERS, APISERVER } from '../../../cluster-model/components/topology.ts';
import { latestHop, citeNodes } from '../../parts/sources.ts';
import { inferred, observedAll, stateOf } from '../../../../protocol/evidence.ts';
import { moreLine } from '../../parts/fold.ts';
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
const READERS = [
  ['kubectl top', KUBECTL],
  ['HPA', CONTROLLERS],
] as const;
/** A request for usage, not for the discovery of its API. */
const USAGE_PATH = /metrics\.k8s\.io\/v1beta1\/\w/;

export const usageForm = defineForm(declaration, (reading) => {
  const { trace, us, t, cluster, topology } = reading;
  const [part] = addonsAt(reading, 'metrics-server');
  const detail = viewStateDetailOf(trace.viewStateAt(part ?? '', us), 'metrics-server');
  if (part === undefined || detail === undefined) return undefined;
  const evidence = stateOf(part);
  const usageRequestFrom = (sender: string) =>
    observedAll([
      latestHop(
        reading,
        ({ from, verb, label }) => from.startsWith(sender) && verb === 'GET' && USAGE_PATH.test(label),
      ),
    ]);
  // A client that has not asked yet shows who could.
  const example = inferred('illustration', [evidence]);
  const readers = READERS.map(([name, sender]) => ({ name, request: usageRequestFrom(sender) }));
  const labelled = Math.max(
    0,
    readers.findIndex(({ request }) => request),
  );
  const relayed = usageRequestFrom(APISERVER) ?? example;
  const pollOf = (node: string) =>
    observedAll([
      latestHop(
        reading,
        ({ from, to, role }) => from === part && to === `kubelet/${node}` && role === 'request',
      ),
    ]);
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
    .slice(0, NODES_MAX)
    .map((node) => ({ ...node, poll: pollOf(node.name) ?? inferred('next-step', [evidence]) }));
  const others = topology.machines.filter(({ name }) => nodes.every((node) => node.name !== name));

  return (sketch) => {
    const { scale } = sketch;
    const bars = pods.map(({ key, pod, milliCpu }) =>
      row(
        { id: `usage:${key}`, evidence, gap: scale.gap, cue: 0.62, target: podTarget(key, `${milliCpu}m`) },
        row({ width: scale.label * 11 }, code(elide(pod.metadata.name ?? '', 18), scale.label)),
        row({
          width: Math.max(3, (scale.subject * 5 * milliCpu) / most),
          height: scale.subject,
          paint: surface(COLOUR, { radius: 3, isGrowing: true }),
        }),
        code(`${milliCpu}m`, scale.label),
      ),
    );
    const server = addonPanel(
      { id: 'metrics-server', symbol: 'gauge', name: 'metrics-server', part, evidence },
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
      moreLine(citeNodes(reading, others), scale, t, 'entrance.moreNodes'),
    );
    const reader = column(
      { align: 'stretch' },
      row(
        { gap: scale.gap },
        ...readers.map(({ name }) =>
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
    for (const [i, { name, isBroken, poll }] of nodes.entries())
      connect(sketch, server.id ?? '', nodeId(name), {
        id: i === 0 ? 'poll' : `poll:${i}`,
        verb: i === 0 ? t('form.usage.poll') : '',
        colour: COLOUR,
        evidence: poll,
        turn: { index: 0, count: 3 },
        fails: isBroken,
      });
    for (const [i, { name, request }] of readers.entries())
      connect(sketch, name, 'apiserver', {
        id: i === 0 ? 'read' : `read:${i}`,
        verb: i === labelled ? t('form.usage.read') : '',
        evidence: request ?? example,
        at: i === labelled ? 0.35 : 0.6,
        colour: REQUEST_COLOUR,
        turn: { index: 1, count: 3 },
      });
    connect(sketch, 'apiserver', server.id ?? '', {
      id: 'serve',
      evidence: relayed,
      verb: t('form.usage.proxy'),
      colour: REQUEST_COLOUR,
      turn: { index: 2, count: 3 },
    });
  };
});
