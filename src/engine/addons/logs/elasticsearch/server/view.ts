/** What the page's panel shows of all members together: lines that fit a query, when they were written, and their fields. */
import type { ElasticsearchHealth } from '../../../../../protocol/view-state.ts';
import type { LogField, LogLine, LogsAnswer, LogsQuery } from '../../../../../protocol/addons/logs.ts';
import { healthOf } from '../cluster/health.ts';
import { type ClusterState, type Index, shardKey } from '../cluster/types.ts';
import { leavesOf } from '../documents/fields.ts';
import type { Mapping } from '../documents/mapping.ts';
import type { Doc, Segment } from '../documents/segment.ts';
import { countOf } from '../documents/segment.ts';
import { columnOf } from '../documents/segment-index.ts';
import { find } from '../search/find.ts';
import { parseKql } from '../search/kql.ts';
import { parseLucene } from '../search/lucene.ts';
import type { Query } from '../search/query.ts';
import type { ElasticState } from './types.ts';

const TIME = '@timestamp';
const LINES_MAX = 200;
/** So many lines are looked at for values of fields. */
const SAMPLE_MAX = 500;
const TOP_MAX = 5;

interface Piece {
  readonly index: string;
  readonly mapping: Mapping;
  readonly segment: Segment;
}

/** The member to query: one that has a master, if there is one. */
const queriedMemberOf = (members: readonly ElasticState[]): ElasticState | undefined =>
  members.find(({ leader, applied }) => leader !== '' && applied !== null) ??
  members.find(({ applied }) => applied !== null) ??
  members[0];

/** The segments of one copy of every shard, and the names of indices that miss one. */
function piecesOf(state: ClusterState, members: readonly ElasticState[]) {
  const byRun = new Map(members.map((member) => [member.run, member]));
  const runs = new Map(state.members.map(({ name, run }) => [name, run]));
  const pieces: Piece[] = [];
  const missing: string[] = [];
  let documents = 0;
  const storeOf = ({ name, shards }: Index, number: number) => {
    for (const copy of shards[number]?.copies ?? []) {
      const own = byRun.get(runs.get(copy.member) ?? '')?.shards.get(shardKey(name, number));
      if (copy.state === 'STARTED' && own !== undefined && !own.isRecovering) return own.store;
    }
    return undefined;
  };
  for (const [name, index] of state.indices) {
    const stores = index.shards.map((_, number) => storeOf(index, number));
    if (stores.includes(undefined)) missing.push(name);
    for (const store of stores) {
      if (store === undefined) continue;
      documents += countOf(store);
      for (const segment of store.segments)
        pieces.push({ index: name, mapping: index.rules.mapping, segment });
    }
  }
  return { pieces, missing, documents };
}

interface Found {
  readonly piece: Piece;
  readonly doc: Doc;
  readonly atMs: number;
}

function foundIn(
  pieces: readonly Piece[],
  query: Query,
  fromMs: number,
  toMs: number,
  nowMs: number,
): readonly Found[] {
  return pieces.flatMap((piece) => {
    const { segment, mapping } = piece;
    const field = mapping[TIME];
    if (field === undefined) return [];
    const times = columnOf(segment, TIME, field);
    if (times.most < fromMs || times.least >= toMs) return [];
    const found: Found[] = [];
    for (const place of find(segment, { mapping, nowMs }, query).keys()) {
      const atMs = Number(times.values[place]?.[0] ?? Number.NaN);
      if (atMs >= fromMs && atMs < toMs) found.push({ piece, doc: segment.docs[place] as Doc, atMs });
    }
    return found;
  });
}

function lineOf({ piece, doc, atMs }: Found, epochMs: number): LogLine {
  const fields = Array.from(leavesOf(doc.source), ([name, value]) => [name, String(value)] as const);
  const message = fields.find(([name]) => name === 'message')?.[1] ?? '';
  return { index: piece.index, id: doc.id, atUs: (atMs - epochMs) * 1000, message, fields };
}

function fieldsOf(lines: readonly LogLine[], types: ReadonlyMap<string, string>): readonly LogField[] {
  const counts = new Map<string, { count: number; readonly values: Map<string, number> }>();
  for (const { fields } of lines) {
    const seen = new Set<string>();
    for (const [name, value] of fields) {
      const known = counts.get(name) ?? { count: 0, values: new Map<string, number>() };
      counts.set(name, known);
      if (!seen.has(name)) known.count += 1;
      seen.add(name);
      known.values.set(value, (known.values.get(value) ?? 0) + 1);
    }
  }
  return Array.from(counts, ([name, { count, values }]) => ({
    name,
    type: types.get(name) ?? '',
    count,
    top: Array.from(values, ([value, times]) => ({ value, count: times }))
      .sort((a, b) => b.count - a.count || (a.value < b.value ? -1 : 1))
      .slice(0, TOP_MAX),
  })).sort((a, b) => (a.name < b.name ? -1 : 1));
}

const NOTHING = { total: 0, bars: [], lines: [], fields: [], sampled: 0 };

/** `members`: those whose process runs. */
export function logsPanelViewOf(
  members: readonly ElasticState[],
  question: LogsQuery,
  epochSeconds: number,
): LogsAnswer {
  const { atUs, query: text, language, fromUs, toUs, barInUs } = question;
  const epochMs = epochSeconds * 1000;
  const nowMs = epochMs + atUs / 1000;
  const state = queriedMemberOf(members)?.applied ?? null;
  const health: ElasticsearchHealth = state === null ? 'red' : healthOf(state, nowMs).status;
  const { pieces, missing, documents } =
    state === null ? { pieces: [], missing: [], documents: 0 } : piecesOf(state, members);
  const known = { atUs, health, members: members.length, missing, documents };
  const parsed = language === 'kql' ? parseKql(text) : parseLucene(text);
  if ('problem' in parsed) return { ...NOTHING, ...known, problem: { text: parsed.problem, at: parsed.at } };
  const found = foundIn(pieces, parsed.query, epochMs + fromUs / 1000, epochMs + toUs / 1000, nowMs);
  const bars = Array<number>(Math.max(0, Math.ceil((toUs - fromUs) / barInUs))).fill(0);
  for (const { atMs } of found) {
    const bar = Math.floor(((atMs - epochMs) * 1000 - fromUs) / barInUs);
    bars[bar] = (bars[bar] ?? 0) + 1;
  }
  const newest = found.toSorted((a, b) => b.atMs - a.atMs || b.doc.seqNo - a.doc.seqNo).slice(0, SAMPLE_MAX);
  const lines = newest.map((one) => lineOf(one, epochMs));
  const types = new Map(
    pieces.flatMap(({ mapping }) => Object.entries(mapping).map(([name, { type }]) => [name, type])),
  );
  return {
    ...known,
    problem: null,
    total: found.length,
    bars,
    lines: lines.slice(0, LINES_MAX),
    fields: fieldsOf(lines, types),
    sampled: lines.length,
  };
}
