/** What `_cat` shows of indices, shards, members and health. */
import { healthOf, healthOfIndex } from '../cluster/health.ts';
import { type ClusterState, shardKey } from '../cluster/types.ts';
import { isoTime } from '../documents/iso-time.ts';
import type { ShardStats } from '../server/messages.ts';
import { type Column, type Row, sizeText } from './table.ts';

/** Shards of every member that answered, by its name. */
export type AllStats = ReadonlyMap<string, Readonly<Record<string, ShardStats>>>;

export interface Table {
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
}

const text = (...names: readonly string[]): Column[] => names.map((name) => ({ name }));
const figures = (...names: readonly string[]): Column[] => names.map((name) => ({ name, isFigure: true }));

function indicesTable({ indices }: ClusterState, names: readonly string[], stats: AllStats): Table {
  const rows = names.flatMap((name): Row[] => {
    const index = indices.get(name);
    if (index === undefined) return [];
    const copies = index.shards.flatMap((shard, number) =>
      shard.copies.map((copy) => ({ copy, own: stats.get(copy.member)?.[shardKey(name, number)] })),
    );
    const primaries = copies.filter(
      ({ copy, own }) => copy.isPrimary && copy.state === 'STARTED' && own !== undefined,
    );
    const sum = (all: typeof copies, of: keyof ShardStats) =>
      all.reduce((total, { own }) => total + (own?.[of] ?? 0), 0);
    const isKnown = primaries.length > 0;
    return [
      [
        healthOfIndex(index),
        'open',
        name,
        index.uuid,
        String(index.shards.length),
        String(index.replicas),
        isKnown ? String(sum(primaries, 'docs')) : '',
        isKnown ? String(sum(primaries, 'deleted')) : '',
        isKnown ? sizeText(sum(copies, 'sizeInBytes')) : '',
        isKnown ? sizeText(sum(primaries, 'sizeInBytes')) : '',
      ],
    ];
  });
  const columns = [
    ...text('health', 'status', 'index', 'uuid'),
    ...figures('pri', 'rep', 'docs.count', 'docs.deleted', 'store.size', 'pri.store.size'),
  ];
  return { columns, rows };
}

function shardsTable({ indices, members }: ClusterState, names: readonly string[], stats: AllStats): Table {
  const rows = names.flatMap((name) =>
    (indices.get(name)?.shards ?? []).flatMap((shard, number) =>
      shard.copies.map((copy): Row => {
        const isHere = copy.state !== 'UNASSIGNED';
        const own = isHere ? stats.get(copy.member)?.[shardKey(name, number)] : undefined;
        const address = members.find((member) => isHere && member.name === copy.member)?.address ?? '';
        const figure = own === undefined ? ['', ''] : [String(own.docs), sizeText(own.sizeInBytes)];
        return [
          name,
          String(number),
          copy.isPrimary ? 'p' : 'r',
          copy.state,
          ...figure,
          address,
          isHere ? copy.member : '',
        ];
      }),
    ),
  );
  const columns = [
    ...text('index', 'shard', 'prirep', 'state'),
    ...figures('docs', 'store'),
    ...text('ip', 'node'),
  ];
  return { columns, rows };
}

function nodesTable({ members, master }: ClusterState, stats: AllStats): Table {
  const rows = members.map(({ name, address }): Row => {
    const own = Object.values(stats.get(name) ?? {});
    const size = own.reduce((sum, { sizeInBytes }) => sum + sizeInBytes, 0);
    return [address, String(own.length), sizeText(size), 'cdfhilmrstw', name === master ? '*' : '-', name];
  });
  return {
    columns: [...text('ip'), ...figures('shards', 'disk.indices'), ...text('node.role', 'master', 'name')],
    rows,
  };
}

function healthTable(state: ClusterState, nowMs: number): Table {
  const health = healthOf(state, nowMs);
  const share = health.all === 0 ? 100 : (100 * health.active) / health.all;
  const figure = String(state.members.length);
  const row: Row = [
    String(Math.floor(nowMs / 1000)),
    isoTime(nowMs).slice(11, 19),
    state.name,
    health.status,
    figure,
    figure,
    String(health.active),
    String(health.activePrimaries),
    String(health.initializing),
    String(health.unassigned),
    `${share.toFixed(1)}%`,
  ];
  const columns = [
    ...text('epoch', 'timestamp', 'cluster', 'status'),
    ...figures('node.total', 'node.data', 'shards', 'pri', 'init', 'unassign', 'active_shards_percent'),
  ];
  return { columns, rows: [row] };
}

function masterTable({ members, master }: ClusterState): Table {
  const rows = members
    .filter(({ name }) => name === master)
    .map(({ id, address, name }): Row => [id, address, address, name]);
  return { columns: text('id', 'host', 'ip', 'node'), rows };
}

export const CATS = ['health', 'indices', 'master', 'nodes', 'shards'] as const;
export type Cat = (typeof CATS)[number];

export function catTable(
  cat: Cat,
  state: ClusterState,
  names: readonly string[],
  stats: AllStats,
  nowMs: number,
): Table {
  switch (cat) {
    case 'health':
      return healthTable(state, nowMs);
    case 'indices':
      return indicesTable(state, names, stats);
    case 'master':
      return masterTable(state);
    case 'nodes':
      return nodesTable(state, stats);
    case 'shards':
      return shardsTable(state, names, stats);
  }
}
