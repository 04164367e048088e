/** The picture that each component of the tour opens into. All are read from the trace. */
import { cachedLayout, type Layout } from '../pictures/clip.ts';
import { Board } from '../pictures/map/board.ts';
import { mapLayoutOf, mapPoseOf } from './pose/pose.ts';
import {
  readClick,
  readDivision,
  readLookup,
  readRouting,
  readScrape,
  readUsage,
} from './tour-facts/add-ons.ts';
import {
  readExchange,
  readGates,
  readReconciliation,
  readReplication,
  readScheduling,
} from './tour-facts/control-plane.ts';
import { readBatch, readFilebeat, readStored } from './tour-facts/logs.ts';
import { readAssignment, readRules, readStart } from './tour-facts/nodes.ts';
import type { Source } from './tour-facts/source.ts';
import { indexPicture, searchPicture } from './tour-pictures/elasticsearch.ts';
import { drawLocator, MAP_CANVAS } from './tour-pictures/locator.ts';
import type { Picture } from './tour-pictures/parts.ts';
import type { TourComponent, TourStep } from './tour.ts';

const READERS: Readonly<Record<TourComponent, (source: Source) => Picture | undefined>> = {
  apiserver: readGates,
  kubectl: readExchange,
  etcd: readReplication,
  'controller-manager': readReconciliation,
  scheduler: readScheduling,
  kubelet: readAssignment,
  runtime: readStart,
  'kube-proxy': readRules,
  dashboard: readClick,
  coredns: readLookup,
  ingress: readRouting,
  'metrics-server': readUsage,
  prometheus: readScrape,
  filebeat: readFilebeat,
  logstash: readBatch,
  elasticsearch: readStored(indexPicture),
  kibana: readStored(searchPicture),
  karmada: readDivision,
};

export function tourLayoutOf({ id, built, added }: TourStep, source: Source): Layout | undefined {
  const draw = id === 'all' ? undefined : READERS[id](source);
  if (draw === undefined) return undefined;
  const { us, t } = source;
  const pose = {
    ...mapPoseOf(source, us, { kind: 'tour', built, added }, t),
    light: undefined,
    waiting: undefined,
  };
  const name = pose.stations[added[0] ?? 'apiserver']?.title ?? '';
  const map = mapLayoutOf(pose, t);
  return cachedLayout((canvas) => {
    const board = new Board(canvas, t);
    if (!board.isNarrow) drawLocator(board, map(MAP_CANVAS), name);
    draw(board);
    return { ...board.frame, home: map(canvas).zoom?.place };
  });
}
