/**
 * A member's view state: its master, the cluster's health, and which member has which copy of which shard.
 */
import type {
  ElasticsearchDetail,
  ElasticsearchIndexRow,
  ViewState,
} from '../../../../../protocol/view-state.ts';
import { healthOf, healthOfIndex } from '../cluster/health.ts';
import type { ClusterState, Index } from '../cluster/types.ts';
import { countOf } from '../documents/segment.ts';
import { splitKey } from './shards.ts';
import type { ElasticState, Options } from './types.ts';

const INDICES_MAX = 12;

function indexRow(index: Index, epochMs: number): ElasticsearchIndexRow {
  const copies = index.shards.flatMap((shard, number) =>
    shard.copies.map(({ isPrimary, state, member, why, sinceMs }) => {
      const isKept = state === 'UNASSIGNED' && why === 'NODE_LEFT' && !isPrimary;
      const keptUntilUs = isKept ? (sinceMs + index.delayInMs - epochMs) * 1000 : 0;
      return { shard: number, isPrimary, state, member, keptUntilUs };
    }),
  );
  return { name: index.name, health: healthOfIndex(index), copies };
}

const newestOf = ({ indices }: ClusterState): readonly Index[] =>
  [...indices.values()]
    .sort((a, b) => b.createdAtMs - a.createdAtMs || (a.name < b.name ? -1 : 1))
    .slice(0, INDICES_MAX);

function detailOf({ settings }: Options, state: ElasticState, nowUs: number): ElasticsearchDetail {
  const { epochMs, applied, leader, term, queue, written, rejected, shards } = state;
  return {
    kind: 'elasticsearch',
    cluster: settings.clusterName,
    name: settings.name,
    master: leader,
    term,
    members: (applied?.members ?? []).map(({ name }) => name).sort(),
    health: applied === null ? 'red' : healthOf(applied, epochMs + nowUs / 1000).status,
    indices: applied === null ? [] : newestOf(applied).map((index) => indexRow(index, epochMs)),
    indexCount: applied?.indices.size ?? 0,
    shards: shards.range('', undefined, INDICES_MAX).map(([key, { store, isRecovering }]) => {
      const [index, shard] = splitKey(key);
      const { segments, buffer, sizeInBytes } = store;
      return {
        index,
        shard,
        docs: countOf(store),
        buffered: buffer.size,
        segments: segments.length,
        sizeInBytes,
        isRecovering,
      };
    }),
    queue: Math.max(0, queue.length - 1),
    queueMax: settings.writeQueue,
    written,
    rejected,
  };
}

export function elasticsearchViewState(options: Options, state: ElasticState, nowUs: number): ViewState {
  const { id, kind, place } = options;
  const { phase, leader } = state;
  const detail = detailOf(options, state, nowUs);
  return {
    id,
    kind,
    title: 'Elasticsearch',
    place: place.machine,
    status: phase === 'ended' ? 'terminating' : leader === '' ? 'pending' : 'ready',
    waitingFor: leader === '' ? { code: 'face.elasticsearch.noMaster' } : null,
    badges: leader === options.settings.name ? [{ code: 'badge.leader' }] : [],
    gauges: [],
    rows: [],
    charts: [],
    timers: [],
    detail,
  };
}
