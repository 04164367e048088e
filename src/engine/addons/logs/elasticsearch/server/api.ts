/** Requests of clients at port 9200. */
import type { JsonObject } from '../../../../../kube/json/value.ts';
import type { IncomingWebRequest } from '../../../../os/net/web-server.ts';
import { healthOf } from '../cluster/health.ts';
import { flatSettings } from '../cluster/new-index.ts';
import type { Task } from '../cluster/task.ts';
import { type ClusterState, type Index, shardKey } from '../cluster/types.ts';
import { fnv1a32 } from '../../../../../base/hashing/hash.ts';
import { patternOf } from '../documents/analysis.ts';
import { mappingJson } from '../documents/mapping.ts';
import type { Doc } from '../documents/segment.ts';
import { readBulk } from '../rest/bulk-body.ts';
import { CATS, catTable } from '../rest/cat.ts';
import { flag, jsonResponse, problemResponse, textResponse } from '../rest/responses.ts';
import { bodyOf, isCat, isProblem, type Route, routeOf } from '../rest/routes.ts';
import { tableText } from '../rest/table.ts';
import { ANY_FIELD } from '../search/query.ts';
import { QueryProblem } from '../search/read-query.ts';
import { readSearch } from '../search/search.ts';
import { beginBulk } from './bulk.ts';
import { respondToClient } from './client.ts';
import type { TransportResponse, Problem } from './messages.ts';
import { problemOf } from './problem.ts';
import { beginSearch } from './searching.ts';
import { addressOfMember, sendTransportRequest, sendToMaster } from './transport.ts';
import type { Dispatch } from './dispatch.ts';
import type { Stats, Work } from './types.ts';

const VERSION = '9.2.3';

/** Names of indices that an expression such as `logs-*,metrics` means; the problem names one that is missing. */
function indicesFor(
  { indices }: ClusterState,
  { indices: expression, parameters }: Route,
): readonly string[] | Problem {
  const all = [...indices.keys()];
  if (expression === '' || expression === '_all') return all;
  const found = new Set<string>();
  for (const word of expression.split(',')) {
    const isPattern = word.includes('*');
    const pattern = patternOf(word.replace(/^-/, ''));
    const names = all.filter((name) => pattern.test(name));
    if (word.startsWith('-')) for (const name of names) found.delete(name);
    else if (names.length > 0) for (const name of names) found.add(name);
    else if (!isPattern && !flag(parameters, 'ignore_unavailable'))
      return problemOf(404, 'index_not_found_exception', `no such index [${word}]`, word);
  }
  return [...found];
}

function healthJson(state: ClusterState, names: readonly string[], nowMs: number): JsonObject {
  const gone = [...state.indices.keys()].filter((name) => !names.includes(name));
  const indices = gone.reduce((rest, name) => rest.without(name), state.indices);
  const health = healthOf({ indices }, nowMs);
  return {
    cluster_name: state.name,
    status: health.status,
    timed_out: false,
    number_of_nodes: state.members.length,
    number_of_data_nodes: state.members.length,
    active_primary_shards: health.activePrimaries,
    active_shards: health.active,
    relocating_shards: 0,
    initializing_shards: health.initializing,
    unassigned_shards: health.unassigned,
    delayed_unassigned_shards: health.delayed,
    number_of_pending_tasks: 0,
    active_shards_percent_as_number: health.all === 0 ? 100 : (100 * health.active) / health.all,
  };
}

function settingsJson(index: Index): JsonObject {
  return {
    index: {
      number_of_shards: String(index.shards.length),
      number_of_replicas: String(index.replicas),
      refresh_interval: index.refreshInMs < 0 ? '-1' : `${index.refreshInMs}ms`,
      provided_name: index.name,
      creation_date: String(index.createdAtMs),
      uuid: index.uuid,
      unassigned: { node_left: { delayed_timeout: `${index.delayInMs}ms` } },
      ...(index.isReadOnly ? { blocks: { read_only_allow_delete: 'true' } } : {}),
    },
  };
}

function newWork(turn: Dispatch, work: Work): number {
  const id = turn.state.lastWork + 1;
  turn.set({ lastWork: id, works: turn.state.works.with(id, work) });
  return id;
}

function endWork(turn: Dispatch, id: number): void {
  turn.set({ works: turn.state.works.without(id) });
}

const NO_MASTER = problemOf(503, 'master_not_discovered_exception', 'no master');

/** The master does it, and the client hears when everybody knows. */
function byMaster(turn: Dispatch, asked: IncomingWebRequest, task: Task, told: JsonObject): void {
  const id = newWork(turn, { kind: 'task', asked, answer: told });
  if (sendToMaster(turn, task, { for: 'work', work: id, piece: 0 })) return;
  endWork(turn, id);
  respondToClient(turn, asked, problemResponse(asked.request, NO_MASTER));
}

/** Asks every member for its part. */
function gather(
  turn: Dispatch,
  asked: IncomingWebRequest,
  members: readonly string[],
  question: Parameters<typeof sendTransportRequest>[2],
): void {
  const work: Work = { kind: 'gather', asked, members, waitingFor: members.length, found: [] };
  const id = newWork(turn, work);
  members.forEach((member, piece) => {
    sendTransportRequest(
      turn,
      addressOfMember(turn, member) ?? '',
      question,
      { for: 'work', work: id, piece },
      10_000_000,
    );
  });
}

function write(turn: Dispatch, asked: IncomingWebRequest, route: Route): void {
  const { request } = asked;
  const { method, indices, name, parameters } = route;
  const isCreate = request.path.includes('/_create/') || parameters.get('op_type') === 'create';
  const action = method === 'DELETE' ? 'delete' : isCreate ? 'create' : 'index';
  const body = action === 'delete' ? {} : bodyOf(request);
  if (isProblem(body)) return respondToClient(turn, asked, problemResponse(request, body));
  const line = JSON.stringify({ [action]: { _index: indices, ...(name === '' ? {} : { _id: name }) } });
  const ops = readBulk(`${line}\n${action === 'delete' ? '' : `${JSON.stringify(body)}\n`}`, '', () =>
    turn.newId(20),
  );
  if ('reason' in ops) return respondToClient(turn, asked, problemResponse(request, ops));
  beginBulk(turn, asked, ops, { refreshes: refreshes(parameters), isSingle: true });
}

const refreshes = (parameters: ReadonlyMap<string, string>) =>
  flag(parameters, 'refresh') || parameters.get('refresh') === 'wait_for';

function bulk(turn: Dispatch, asked: IncomingWebRequest, { indices, parameters }: Route): void {
  const ops = readBulk(asked.request.body, indices, () => turn.newId(20));
  if ('reason' in ops) return respondToClient(turn, asked, problemResponse(asked.request, ops));
  beginBulk(turn, asked, ops, { refreshes: refreshes(parameters), isSingle: false });
}

/** `?q=…&size=…&sort=…` say the same as a body. */
function searchBody(body: JsonObject, parameters: ReadonlyMap<string, string>): JsonObject {
  const [q, size, from, sort] = ['q', 'size', 'from', 'sort'].map((name) => parameters.get(name));
  return {
    ...body,
    ...(q === undefined
      ? {}
      : { query: { query_string: { query: q, default_field: parameters.get('df') ?? ANY_FIELD } } }),
    ...(size === undefined ? {} : { size: Number(size) }),
    ...(from === undefined ? {} : { from: Number(from) }),
    ...(sort === undefined ? {} : { sort: sort.split(',') }),
  };
}

function search(
  turn: Dispatch,
  asked: IncomingWebRequest,
  { does, parameters }: Route,
  indices: readonly string[],
): void {
  const { request } = asked;
  const body = bodyOf(request);
  if (isProblem(body)) return respondToClient(turn, asked, problemResponse(request, body));
  const isCount = does === 'count';
  const told = searchBody(body, parameters);
  const read = readSearch(isCount ? { ...told, size: 0 } : told);
  beginSearch(turn, asked, indices, read, { isCount, isTotalExact: told['track_total_hits'] === true });
}

function template(
  turn: Dispatch,
  asked: IncomingWebRequest,
  { method, name }: Route,
  { templates }: ClusterState,
): void {
  const { request } = asked;
  if (method === 'DELETE')
    return byMaster(turn, asked, { do: 'template', name, body: null }, { acknowledged: true });
  if (method === 'PUT' || method === 'POST') {
    const body = bodyOf(request);
    if (isProblem(body)) return respondToClient(turn, asked, problemResponse(request, body));
    if (body['index_patterns'] === undefined)
      return respondToClient(
        turn,
        asked,
        problemResponse(request, problemOf(400, 'x_content_parse_exception', 'Required [index_patterns]')),
      );
    return byMaster(turn, asked, { do: 'template', name, body }, { acknowledged: true });
  }
  const pattern = patternOf(name === '' ? '*' : name);
  const found = [...templates].filter(([each]) => pattern.test(each));
  const isMissing = found.length === 0 && name !== '' && !name.includes('*');
  const response = isMissing
    ? problemResponse(
        request,
        problemOf(404, 'resource_not_found_exception', `index template matching [${name}] not found`),
      )
    : jsonResponse(request, {
        index_templates: found.map(([each, body]) => ({ name: each, index_template: body })),
      });
  respondToClient(turn, asked, response);
}

function settings(
  turn: Dispatch,
  asked: IncomingWebRequest,
  route: Route,
  state: ClusterState,
  indices: readonly string[],
): void {
  const { request } = asked;
  const body = route.method === 'PUT' ? bodyOf(request) : {};
  if (isProblem(body)) return respondToClient(turn, asked, problemResponse(request, body));
  if (route.does === 'cluster-settings') {
    if (route.method !== 'PUT')
      return respondToClient(
        turn,
        asked,
        jsonResponse(request, { persistent: state.settings, transient: {} }),
      );
    const told = { ...flatSettings(body['transient']), ...flatSettings(body['persistent']) };
    return byMaster(
      turn,
      asked,
      { do: 'settings', settings: told },
      { acknowledged: true, persistent: told, transient: {} },
    );
  }
  if (route.method === 'PUT')
    return byMaster(
      turn,
      asked,
      { do: 'index-settings', indices, settings: flatSettings(body['settings'] ?? body) },
      { acknowledged: true },
    );
  const all = indices.map((name) => [name, { settings: settingsJson(state.indices.get(name) as Index) }]);
  respondToClient(turn, asked, jsonResponse(request, Object.fromEntries(all)));
}

function index(
  turn: Dispatch,
  asked: IncomingWebRequest,
  route: Route,
  state: ClusterState,
  indices: readonly string[],
): void {
  const { request } = asked;
  if (route.method === 'DELETE') {
    if (route.indices.includes('*') || route.indices === '_all')
      throw new QueryProblem(
        'Wildcard expressions or all indices are not allowed',
        'illegal_argument_exception',
      );
    return byMaster(turn, asked, { do: 'delete', indices }, { acknowledged: true });
  }
  const all = indices.map((name) => {
    const one = state.indices.get(name) as Index;
    return [name, { aliases: {}, mappings: mappingJson(one.rules.mapping), settings: settingsJson(one) }];
  });
  respondToClient(turn, asked, jsonResponse(request, Object.fromEntries(all)));
}

function createIndex(turn: Dispatch, asked: IncomingWebRequest, { indices: name }: Route): void {
  const body = bodyOf(asked.request);
  if (isProblem(body)) return respondToClient(turn, asked, problemResponse(asked.request, body));
  const told = { acknowledged: true, shards_acknowledged: true, index: name };
  byMaster(turn, asked, { do: 'create', index: name, body, isAuto: false }, told);
}

function read(
  turn: Dispatch,
  asked: IncomingWebRequest,
  { name }: Route,
  { indices }: ClusterState,
  [index = '']: readonly string[],
): void {
  const shards = indices.get(index)?.shards ?? [];
  const shard = fnv1a32(name) % Math.max(1, shards.length);
  const member = shards[shard]?.copies.find(({ state }) => state === 'STARTED')?.member;
  if (member !== undefined)
    return gather(turn, asked, [member], { do: 'get', key: shardKey(index, shard), id: name });
  const problem = problemOf(
    503,
    'no_shard_available_action_exception',
    `No shard available for [get [${index}][${name}]]`,
  );
  respondToClient(turn, asked, problemResponse(asked.request, problem));
}

const bannerOf = ({ name, options, state }: Dispatch): JsonObject => ({
  name,
  cluster_name: options.settings.clusterName,
  cluster_uuid: state.applied?.uuid ?? '_na_',
  version: { number: VERSION, build_flavor: 'default', build_type: 'docker', lucene_version: '10.3.1' },
  tagline: 'You Know, for Search',
});

function serve(turn: Dispatch, asked: IncomingWebRequest, route: Route): void {
  const { request } = asked;
  if (route.does === 'banner') return respondToClient(turn, asked, jsonResponse(request, bannerOf(turn)));
  if (route.does === 'bulk') return bulk(turn, asked, route);
  if (route.does === 'write') return write(turn, asked, route);
  if (route.does === 'cats')
    return respondToClient(
      turn,
      asked,
      textResponse(`=^.^=\n${CATS.map((name) => `/_cat/${name}\n`).join('')}`),
    );
  const state = turn.state.applied;
  if (state === null) return respondToClient(turn, asked, problemResponse(request, NO_MASTER));
  if (route.does === 'index' && route.method === 'PUT') return createIndex(turn, asked, route);
  const indices = indicesFor(state, route);
  if ('reason' in indices) return respondToClient(turn, asked, problemResponse(request, indices));
  const members = state.members.map(({ name }) => name);
  switch (route.does) {
    case 'search':
    case 'count':
      return search(turn, asked, route, indices);
    case 'read':
      return read(turn, asked, route, state, indices);
    case 'index':
      return index(turn, asked, route, state, indices);
    case 'template':
      return template(turn, asked, route, state);
    case 'index-settings':
    case 'cluster-settings':
      return settings(turn, asked, route, state, indices);
    case 'mapping': {
      const all = indices.map((name) => [
        name,
        { mappings: mappingJson(state.indices.get(name)?.rules.mapping ?? {}) },
      ]);
      return respondToClient(turn, asked, jsonResponse(request, Object.fromEntries(all)));
    }
    case 'refresh': {
      const keys = indices.flatMap((name) =>
        (state.indices.get(name)?.shards ?? []).map((_, i) => shardKey(name, i)),
      );
      return gather(turn, asked, members, { do: 'refresh', keys });
    }
    case 'cat':
      if (!isCat(route.name))
        return respondToClient(
          turn,
          asked,
          problemResponse(
            request,
            problemOf(400, 'no_handler', `no handler found for uri [${request.path}] and method [GET]`),
          ),
        );
      return gather(turn, asked, members, { do: 'stats' });
    case 'health': {
      // Without a master nobody can say how the cluster is.
      if (turn.state.leader === '') return respondToClient(turn, asked, problemResponse(request, NO_MASTER));
      return respondToClient(turn, asked, jsonResponse(request, healthJson(state, indices, turn.nowMs)));
    }
  }
}

/** What cannot be understood is refused, wherever it is found out. */
function refusing(turn: Dispatch, asked: IncomingWebRequest, serveIt: () => void): void {
  try {
    serveIt();
  } catch (error) {
    if (!(error instanceof QueryProblem)) throw error;
    respondToClient(turn, asked, problemResponse(asked.request, problemOf(400, error.type, error.message)));
  }
}

/** curl and wget call a body a form unless they are told what it is. */
function formOf({ headers, body }: IncomingWebRequest['request']): string | undefined {
  const [, type = ''] = headers.find(([name]) => name.toLowerCase() === 'content-type') ?? [];
  return body !== '' && type.startsWith('application/x-www-form-urlencoded') ? type : undefined;
}

export function onRequest(turn: Dispatch, asked: IncomingWebRequest): void {
  const form = formOf(asked.request);
  if (form !== undefined) {
    const error = `Content-Type header [${form}] is not supported`;
    return respondToClient(turn, asked, jsonResponse(asked.request, { error, status: 406 }, 406));
  }
  const route = routeOf(asked.request);
  if (isProblem(route)) {
    const body =
      route.type === 'no_handler' || route.status === 405
        ? { error: route.reason, status: route.status }
        : undefined;
    respondToClient(
      turn,
      asked,
      body === undefined
        ? problemResponse(asked.request, route)
        : jsonResponse(asked.request, body, route.status),
    );
    return;
  }
  refusing(turn, asked, () => serve(turn, asked, route));
}

function docJson(index: string, id: string, doc: Doc | null): JsonObject {
  const about = { _index: index, _id: id };
  if (doc === null) return { ...about, found: false };
  return { ...about, _version: doc.version, _seq_no: doc.seqNo, found: true, _source: doc.source };
}

/** All members have told their part, or have gone. */
function finishGathering(turn: Dispatch, { asked, found, members }: Extract<Work, { kind: 'gather' }>): void {
  const { request } = asked;
  const route = routeOf(request);
  const state = turn.state.applied;
  if (isProblem(route) || state === null) return;
  const failed = found.filter(([, one]) => 'problem' in one).length;
  if (route.does === 'refresh') {
    const shards = { total: members.length, successful: members.length - failed, failed };
    return respondToClient(turn, asked, jsonResponse(request, { _shards: shards }));
  }
  if (route.does === 'read') {
    const [, one] = found[0] ?? [];
    if (one === undefined || 'problem' in one)
      return respondToClient(turn, asked, problemResponse(request, one?.problem ?? NO_MASTER));
    const doc = one.body as Doc | null;
    return respondToClient(
      turn,
      asked,
      jsonResponse(request, docJson(route.indices, route.name, doc), doc === null ? 404 : 200),
    );
  }
  const indices = indicesFor(state, route);
  if (!isCat(route.name) || 'reason' in indices) return;
  const stats = new Map(
    found.flatMap(([member, one]) => ('body' in one ? [[member, one.body as Stats] as const] : [])),
  );
  const { columns, rows } = catTable(route.name, state, indices, stats, turn.nowMs);
  respondToClient(turn, asked, textResponse(tableText(columns, rows, route.parameters)));
}

export function onGathered(turn: Dispatch, id: number, piece: number, one: TransportResponse): void {
  const work = turn.state.works.get(id);
  if (work?.kind === 'task') {
    endWork(turn, id);
    const { asked } = work;
    const response =
      'problem' in one
        ? problemResponse(asked.request, one.problem)
        : jsonResponse(asked.request, work.answer);
    return respondToClient(turn, asked, response);
  }
  if (work?.kind !== 'gather') return;
  const found = [...work.found, [work.members[piece] ?? '', one] as const];
  const next = { ...work, found, waitingFor: work.waitingFor - 1 };
  if (next.waitingFor > 0) return turn.set({ works: turn.state.works.with(id, next) });
  endWork(turn, id);
  refusing(turn, next.asked, () => finishGathering(turn, next));
}
