/** Around kube-apiserver: etcd, the other components, and the nodes with a step's Pods. */
import type { Pod } from '../../../../kube/types/pod.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { bottomOf, centreOf, type Point, point, rightOf } from '../../../diagram/geometry.ts';
import { bold, code, icon, INK, QUIET, type Scale, TONES, word } from '../shapes/basics.ts';
import { nodeId } from '../shapes/node.ts';
import { isApiRequest } from '../story/writes.ts';
import { usualFields } from '../views/fields.ts';
import type { FormReading } from './form.ts';
import { REQUEST_COLOUR } from './lanes.ts';
import { pathSegmentsOf } from './path-segments.ts';
import { fieldRow, formPodOf, outcomeMark, panel, paper, podBlock, standsFor, titleRow } from './parts.ts';
import type { Sketch } from './sketch.ts';

const NODES_MAX = 3;

const nodesOf = ({ topology }: FormReading): readonly string[] =>
  topology.machines.slice(0, NODES_MAX).map(({ name }) => name);

export function nodesBox(reading: FormReading, scale: Scale): Box {
  const { cluster, subjects, t } = reading;
  const pods = subjects.flatMap((key) =>
    key.startsWith('pods/') ? (cluster.index.get<Pod>(key) ?? []) : [],
  );
  const nodeBox = (name: string) =>
    panel(
      { id: nodeId(name), grow: 1, width: scale.subject * 9 },
      scale,
      row(
        { gap: scale.gap },
        icon('kubelet', scale.label, INK),
        bold('kubelet', scale.label),
        word(name, scale.label),
      ),
      ...pods
        .filter(({ spec }) => spec.nodeName === name)
        .slice(0, 1)
        .map((pod) => {
          const own = formPodOf(pod, reading);
          return podBlock(
            { ...own, name: own.app || own.name, isSubject: false },
            scale,
            own.state === 'ready' ? t('form.pod.running') : '',
            { grow: 1 },
          );
        }),
    );
  return column({ gap: scale.gap }, ...nodesOf(reading).map(nodeBox));
}

export function componentsBox({ cluster, subjects, t }: FormReading, scale: Scale): Box {
  const small = { ...scale, subject: Math.min(scale.subject, scale.label + 2) };
  const records = subjects.flatMap((key) => {
    const object = key.startsWith('pods/') ? undefined : cluster.get(key);
    if (object === undefined) return [];
    const colour = cluster.colourOf(object);
    const fields = usualFields(object, cluster, t)
      .slice(0, 1)
      .map((field) => fieldRow(field, colour, small));
    return paper({ key, kind: object.kind, name: object.metadata.name ?? '', colour }, small, ...fields);
  });
  return row(
    { id: 'plane', gap: scale.gap, align: 'stretch', target: standsFor('control-plane') },
    panel(
      { id: 'controllers', justify: 'centre' },
      scale,
      titleRow('controllers', t('form.controllers'), small),
    ),
    panel({ id: 'scheduler', justify: 'centre' }, scale, titleRow('scheduler', 'kube-scheduler', small)),
    panel(
      { id: 'etcd', grow: 1, padding: scale.gap, justify: 'centre' },
      scale,
      row({ gap: scale.padding, justify: 'centre' }, titleRow('etcd', 'etcd', small), ...records.slice(0, 1)),
    ),
  );
}

export function drawLinks(sketch: Sketch, reading: FormReading, isDown: boolean): void {
  const server = sketch.rectOf('apiserver');
  const look = isDown
    ? { colour: TONES.bad, width: 3, isDotted: true }
    : { colour: QUIET, width: 2.5, hasArrow: true };
  const link = (id: string, points: readonly Point[], mark: Point) => {
    sketch.wire(`link:${id}:${isDown}`, points, look);
    if (isDown) sketch.label(`link:${id}:cut`, outcomeMark(false, sketch.scale.label * 1.2), mark);
  };
  for (const [i, name] of nodesOf(reading).entries()) {
    const node = sketch.rectOf(nodeId(name));
    const [{ y }, end] = [
      centreOf(node),
      point(rightOf(server), server.y + (server.height * (i + 1)) / (NODES_MAX + 1)),
    ];
    const x = end.x + 46 - i * 14;
    link(name, [point(node.x, y), point(x, y), point(x, end.y), end], point(node.x - 22, y));
  }
  for (const [i, id] of ['controllers', 'scheduler', 'etcd'].entries()) {
    const card = sketch.rectOf(id);
    const [{ x }, end] = [centreOf(card), point(server.x + server.width * (0.2 + 0.3 * i), bottomOf(server))];
    const y = end.y + 22 + i * 10;
    const points =
      id === 'etcd' ? [end, point(end.x, card.y)] : [point(x, card.y), point(x, y), point(end.x, y), end];
    link(id, points, point(id === 'etcd' ? end.x : x, card.y - 17));
  }
}

const WRITERS_MAX = 4;
/** The controller that creates each resource of a Deployment. */
const OWNERS: Readonly<Record<string, string>> = { replicasets: 'Deployment', pods: 'ReplicaSet' };

/** The objects that other components have created since an instant, and the first report of a kubelet. */
export function writersBox({ trace, us, t }: FormReading, sinceUs: number, scale: Scale): Box {
  const requests = trace
    .eventsBetween(sinceUs, us)
    .filter(isApiRequest)
    .filter(({ from, label }) => from !== 'kubectl' && !/\/(?:events|leases|token|nodes)\b/.test(label));
  const writes = [
    ...requests.filter(({ verb }) => verb === 'POST'),
    ...requests.filter(({ verb, from }) => verb === 'PATCH' && from.startsWith('kubelet/')).slice(0, 1),
  ];
  return row(
    { gap: scale.gap, padding: [scale.padding, 0], align: 'stretch' },
    ...writes.slice(0, WRITERS_MAX).map(({ from, verb, label }, i) => {
      const resource = pathSegmentsOf(label).at(-1)?.text.slice(1) ?? '';
      const owner = OWNERS[resource];
      const name = owner ? t('stage.controller', { kind: owner }) : from.replace(/\/.*/, '');
      return panel(
        { id: `writer:${i}`, grow: 1, cue: 0.25 + 0.15 * i, gap: 0 },
        scale,
        bold(name, scale.label),
        code(`${verb} ${resource}`, scale.label, REQUEST_COLOUR),
      );
    }),
  );
}

export function drawWriters(sketch: Sketch): void {
  const server = sketch.rectOf('apiserver');
  const cards = sketch.items.filter(({ id }) => /^writer:\d$/.test(id));
  for (const [i, { id, rect }] of cards.entries()) {
    const end = point(server.x + (server.width * (i + 1)) / (cards.length + 1), bottomOf(server));
    const x = centreOf(rect).x;
    const y = end.y + 10 + 7 * (x < end.x ? i : cards.length - 1 - i);
    sketch.wire(id, [point(x, rect.y), point(x, y), point(end.x, y), end], {
      colour: REQUEST_COLOUR,
      width: 2.5,
      hasArrow: true,
      span: [0.25 + 0.15 * i, 0.4 + 0.15 * i],
    });
  }
}
