/** Lights what the user points at, or what a lesson's step names. */
import { litLineOf } from './lines.ts';
import { CLIENT_LINES, LINE_IDS, type LineId, LINES } from '../../pictures/map/lines.ts';
import { PURPOSES } from '../../pictures/map/look.ts';
import type { Light, LitLine, MapPose, StationId } from '../../pictures/map/map-pose.ts';
import { ADD_ON_PURPOSES } from '../../pictures/map/stations.ts';
import type { ArchitectureLayer } from '../../session/state.ts';
import { type Card, subjectsOfCard } from '../model/inventory.ts';
import { LAYER_PURPOSES } from './path.ts';
import type { Reading } from './reading.ts';
import { tourActionsOf, tourCornerOf } from './tour-notes.ts';
import { tourRecordOf } from './tour-record.ts';

const endsOf = (id: LineId): readonly StationId[] => [LINES[id].from, LINES[id].to];

/** The lines that the map has at rest, and those that a layer adds. */
function linesOf({ stations, usedLines }: MapPose, extra: readonly LineId[] = []): readonly LineId[] {
  return LINE_IDS.filter(
    (id) =>
      (LINES[id].drawn === 'always' || usedLines.includes(id) || extra.includes(id)) &&
      endsOf(id).every((end) => end in stations),
  );
}

function lightOf(
  colour: string,
  spots: readonly string[],
  lines: readonly (LitLine & { readonly id: LineId })[],
): Light {
  const all = [...spots, ...lines.flatMap(({ id }) => endsOf(id))];
  const hasClient = all.includes('apiserver') && CLIENT_LINES.some((id) => all.includes(id));
  return {
    colour,
    lines,
    stops: Object.fromEntries([...all, ...(hasClient ? ['load-balancer'] : [])].map((id) => [id, {}])),
  };
}

/** Lines that a component has only while it is the subject. */
const OWN_LINES: Partial<Readonly<Record<StationId, readonly LineId[]>>> = {
  kubelet: ['status'],
  prometheus: ['scrapePod'],
  'metrics-server': ['metricsApi'],
  kibana: ['query'],
};

const colourOf = (station: StationId | undefined): string =>
  PURPOSES[station === 'etcd' ? 'storage' : ((station && ADD_ON_PURPOSES[station]) ?? 'api')].colour;

const AROUND_APISERVER: readonly StationId[] = [
  'kubectl',
  'etcd',
  'controller-manager',
  'scheduler',
  'kubelet',
  'kube-proxy',
];

/** A step of the tour lights what it adds: its stations, their lines, and their Pods on every node. */
export function builtPoseOf(
  reading: Reading,
  base: MapPose,
  built: readonly StationId[],
  added: readonly StationId[],
): MapPose {
  const [subject] = added;
  if (subject === undefined) return { ...base, built };
  const reached = subject === 'apiserver' ? [...built, ...AROUND_APISERVER] : built;
  const ownLines = subject === 'filebeat' ? (['stdout'] as const) : OWN_LINES[subject];
  // The step of the Ingress controller is about requests, which never reach the control plane.
  const lines = linesOf(base, ownLines).filter(
    (id) =>
      id !== 'ingressWatch' &&
      endsOf(id).every((end) => reached.includes(end)) &&
      (id === 'stdout' || endsOf(id).some((end) => added.includes(end))),
  );
  const record = tourRecordOf(reading, subject);
  const kinds: readonly string[] = [
    ...added,
    ...(lines.includes('usage') ? ['kubelet'] : []),
    ...(added.includes('front') ? ['app'] : []),
  ];
  // An add-on's station says where its Pods are. The first add-on also lights its node.
  const own = reading.cards.flatMap(({ id, kind, pod, node }) => {
    if (!kinds.includes(kind)) return [];
    return kind === 'dashboard' ? [id, `nodes/${node}`] : pod === undefined || kind === 'app' ? id : [];
  });
  const light = lightOf(
    colourOf(subject),
    [...added, ...own, ...(record ? ['etcd'] : [])],
    [...lines, ...(record ? (['etcd'] as const) : [])].map((id) => ({
      ...litLineOf(reading, id),
      span: [0.3, 0.7],
    })),
  );
  const { filebeat: _station, ...withoutFilebeat } = light.stops;
  const stops = subject === 'logstash' ? withoutFilebeat : light.stops;
  return {
    ...base,
    built,
    subject,
    waiting: record && [record],
    corner: tourCornerOf(reading, subject, record) ?? base.corner,
    awaited: AROUND_APISERVER,
    light: { ...light, stops: { ...stops, ...tourActionsOf(reading, subject) }, hasBranches: true },
  };
}

export function pointedPoseOf(reading: Reading, base: MapPose, card: Card): MapPose {
  const station = reading.stationOf(card);
  const around =
    card.kind === 'load-balancer' ? 'kubectl' : card.kind === 'cloud-load-balancer' ? 'users' : station;
  const lines = linesOf(base, station && OWN_LINES[station]).filter(
    (id) => around && endsOf(id).includes(around),
  );
  const runs = station === 'kubelet' || station === 'runtime' ? ['front', 'back'] : [];
  const contents = card.kind === 'node' ? reading.cards.filter(({ node }) => node === card.name) : [card];
  const spots = contents.flatMap((one) => [
    one.id,
    ...(one === card || one.pod === undefined || one.kind === 'app' ? [reading.stationOf(one) ?? ''] : []),
  ]);
  return {
    ...base,
    subject: station ?? card.id,
    hasCard: true,
    light: lightOf(
      colourOf(station),
      [...spots, ...runs],
      lines.map((id) => litLineOf(reading, id)),
    ),
  };
}

/** Without subjects, the layer's own lines are lit. */
export function subjectsPoseOf(
  reading: Reading,
  base: MapPose,
  layer: ArchitectureLayer,
  subjects: readonly string[],
): MapPose {
  const purpose = LAYER_PURPOSES[layer];
  const named = reading.cards.filter((card) => subjectsOfCard(card).some((name) => subjects.includes(name)));
  const spots = named.flatMap((card) => [card.id, reading.stationOf(card) ?? '']);
  const pairs = subjects.flatMap((subject) => {
    const ends = subject.includes('~') ? subject.split('~').map((id) => reading.find(id)) : [];
    return ends.length === 2
      ? {
          subject,
          ids: ends.map((card) => card?.id ?? ''),
          ends: ends.map((card) => reading.stationOf(card)),
        }
      : [];
  });
  const isOfLayer = (id: LineId) =>
    layer === 'federation'
      ? id === 'karmada'
      : id !== 'karmada' && (LINES[id].purpose === purpose || (purpose === 'api' && id === 'etcd'));
  const lines = linesOf(
    base,
    subjects.length > 0 || layer === 'metrics' ? ['scrapeApi', 'scrapePod'] : [],
  ).flatMap((id) => {
    const pair = pairs.find(({ ends }) => endsOf(id).every((end) => ends.includes(end)));
    const isNamed =
      subjects.includes(`${LINES[id].flow}-wires`) || endsOf(id).every((end) => spots.includes(end));
    return pair || (subjects.length === 0 ? isOfLayer(id) : isNamed)
      ? { ...litLineOf(reading, id), subject: pair?.subject, span: [0.1, 0.7] as const }
      : [];
  });
  const ends = pairs.flatMap(({ ids, ends: stations }) => [...ids, ...stations.map((one) => one ?? '')]);
  // These wires have no line between two stations.
  const kinds = [
    ...(subjects.includes('raft-wires') ? ['etcd'] : []),
    ...(subjects.includes('alert-wires') ? ['prometheus', 'alertmanager'] : []),
  ];
  const unlined = reading.cards.flatMap(({ id, kind }) => (kinds.includes(kind) ? [id, kind] : []));
  return {
    ...base,
    corner: { kind: 'none' },
    light: lightOf(PURPOSES[purpose].colour, [...spots, ...ends, ...unlined], lines),
  };
}
