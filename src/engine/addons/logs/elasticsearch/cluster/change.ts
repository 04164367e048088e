/** What a task of the master makes of the cluster's state. Throws a MappingProblem for what cannot be done. */
import { MappingProblem } from '../documents/mapping.ts';
import { loseCopy, startCopy, withoutMember, withReplicas } from './allocation.ts';
import { durationInMs, nameProblem, newIndex, replicasOf } from './new-index.ts';
import type { Task } from './task.ts';
import type { ClusterState, Index, Member, Shard } from './types.ts';

interface Now {
  readonly nowMs: number;
  readonly newId: () => string;
}

/** One that comes back under its name is another process, and has lost what it had in memory. */
function withMember(state: ClusterState, member: Member, { nowMs }: Now): ClusterState {
  if (state.members.some(({ name, run }) => name === member.name && run === member.run)) return state;
  const rest = withoutMember(state, member.name, nowMs);
  return { ...rest, members: [...rest.members, member] };
}

const noIndex = (name: string) => new MappingProblem(`no such index [${name}]`, 'index_not_found_exception');

function withIndex(state: ClusterState, name: string, change: (index: Index) => Index): ClusterState {
  const index = state.indices.get(name);
  if (index === undefined) throw noIndex(name);
  const next = change(index);
  return next === index ? state : { ...state, indices: state.indices.with(name, next) };
}

function withShard(
  state: ClusterState,
  name: string,
  number: number,
  change: (shard: Shard) => Shard,
): ClusterState {
  if (!state.indices.has(name)) return state;
  return withIndex(state, name, (index) => {
    const shards = index.shards.map((shard, i) => (i === number ? change(shard) : shard));
    return shards[number] === index.shards[number] ? index : { ...index, shards };
  });
}

function withSettings(
  index: Index,
  settings: Readonly<Record<string, string | null>>,
  { nowMs }: Now,
): Index {
  let next = index;
  for (const [name, text] of Object.entries(settings)) {
    if (name === 'number_of_replicas') next = withReplicas(next, replicasOf(settings), nowMs);
    else if (name === 'blocks.read_only_allow_delete') next = { ...next, isReadOnly: text === 'true' };
    else if (name === 'refresh_interval' || name === 'unassigned.node_left.delayed_timeout') {
      const inMs = durationInMs(text ?? (name === 'refresh_interval' ? '1s' : '1m'));
      if (inMs === undefined)
        throw new MappingProblem(
          `failed to parse setting [index.${name}] with value [${text}] as a time value: unit is missing or unrecognized`,
          'illegal_argument_exception',
        );
      next = name === 'refresh_interval' ? { ...next, refreshInMs: inMs } : { ...next, delayInMs: inMs };
    } else if (name === 'number_of_shards')
      throw new MappingProblem(
        `Can't update non dynamic settings [[index.number_of_shards]] for open indices [[${index.name}/${index.uuid}]]`,
        'illegal_argument_exception',
      );
    else
      throw new MappingProblem(
        `unknown setting [index.${name}] please check that any required plugins are installed, or check the breaking changes documentation for removed settings`,
        'illegal_argument_exception',
      );
  }
  return next;
}

function create(state: ClusterState, task: Extract<Task, { do: 'create' }>, now: Now): ClusterState {
  const { index: name, body, isAuto } = task;
  if (state.indices.has(name)) {
    // Two requests may have wanted the same index.
    if (isAuto) return state;
    const { uuid = '' } = state.indices.get(name) ?? {};
    throw new MappingProblem(`index [${name}/${uuid}] already exists`, 'resource_already_exists_exception');
  }
  const problem = nameProblem(name);
  if (problem !== undefined)
    throw new MappingProblem(`Invalid index name [${name}], ${problem}`, 'invalid_index_name_exception');
  const index = newIndex(state, name, body, now.nowMs, now.newId());
  return { ...state, indices: state.indices.with(name, index) };
}

function flat(
  settings: ClusterState['settings'],
  change: Readonly<Record<string, string | null>>,
): ClusterState['settings'] {
  const all = Object.entries({ ...settings, ...change });
  return Object.fromEntries(all.flatMap(([name, text]) => (text === null ? [] : [[name, text]])));
}

export function applyClusterTask(state: ClusterState, task: Task, now: Now): ClusterState {
  switch (task.do) {
    case 'elected':
      return task.members.reduce((next, member) => withMember(next, member, now), state);
    case 'join':
      return withMember(state, task.member, now);
    case 'left':
      return state.members.some(({ name, run }) => name === task.name && run === task.run)
        ? withoutMember(state, task.name, now.nowMs)
        : state;
    case 'create':
      return create(state, task, now);
    case 'map':
      return withIndex(state, task.index, (index) => {
        const mapping = { ...task.mapping, ...index.rules.mapping };
        return { ...index, rules: { ...index.rules, mapping } };
      });
    case 'delete':
      return task.indices.reduce((next, name) => {
        if (!next.indices.has(name)) throw noIndex(name);
        return { ...next, indices: next.indices.without(name) };
      }, state);
    case 'started':
      return withShard(state, task.index, task.shard, (shard) => startCopy(shard, task.allocation));
    case 'failed':
      return withShard(state, task.index, task.shard, (shard) =>
        loseCopy(shard, task.allocation, 'ALLOCATION_FAILED', now.nowMs),
      );
    case 'template': {
      const { name, body } = task;
      if (body !== null) return { ...state, templates: state.templates.with(name, body) };
      if (!state.templates.has(name))
        throw new MappingProblem(`index_template [${name}] missing`, 'resource_not_found_exception');
      return { ...state, templates: state.templates.without(name) };
    }
    case 'index-settings':
      return task.indices.reduce(
        (next, name) => withIndex(next, name, (index) => withSettings(index, task.settings, now)),
        state,
      );
    case 'settings':
      return { ...state, settings: flat(state.settings, task.settings) };
    case 'reroute':
      return state;
  }
}
