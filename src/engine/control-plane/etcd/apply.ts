/** Committed entries become changes of the store, answers and watch events. Models etcd server/etcdserver/apply and server/storage/mvcc watchers. */
import type { Context } from '../../sim/part.ts';
import type { EtcdEvent, EtcdRequest, EtcdResponse } from '../../wires/etcd.ts';
import { answer, SERVE_IN_US } from './response.ts';
import { onBehalfOf } from './causes.ts';
import { commandOf, requestLabelOf, subjectOfValue } from './command.ts';
import { compact, NO_LEASE, renew, revoke, type Store, txn } from './mvcc/store.ts';
import type { Entry } from './raft/entry.ts';
import { applyMemberChange } from './reconfigure.ts';
import type { Command, Draft, EtcdConfig, EtcdState, Watch } from './types.ts';
import { watchesOf } from './watch-ranges.ts';

interface Applied {
  readonly before: Store;
  readonly after: Store;
  readonly response: EtcdResponse;
}

/**
 * All members apply the same entry to the same store. The result is remembered by the entry's identity, so that as long as members agree they
 * hold one store between them, and a replay finds it again. The memory of a pure function: it changes no result.
 */
const remembered = new WeakMap<Entry, Applied>();

/** The store after an entry, and what its client is told. */
function applyEntry(store: Store, entry: Entry, command: Command): Applied {
  const known = remembered.get(entry);
  if (known && known.before === store) return known;
  const [after, response] = outcomeOf(store, command);
  const applied = { before: store, after, response };
  remembered.set(entry, applied);
  return applied;
}

const refused = (id: number, message: string): EtcdResponse => ({ kind: 'error', id, message });

function outcomeOf(store: Store, command: Command): readonly [Store, EtcdResponse] {
  const { request } = command;
  const { id } = request;
  switch (request.kind) {
    case 'txn': {
      const result = txn(store, request.compare, request.success, request.failure, command.tracedRequest);
      if (typeof result === 'string') return [store, refused(id, result)];
      const [after, { succeeded, responses }] = result;
      return [after, { kind: 'txn', id, revision: after.revision, succeeded, responses }];
    }
    case 'compact': {
      const after = compact(store, request.revision);
      return typeof after === 'string'
        ? [store, refused(id, after)]
        : [after, { kind: 'done', id, revision: after.revision }];
    }
    case 'lease-grant':
    case 'lease-keep-alive':
    case 'lease-revoke':
      return leaseOutcomeOf(store, command, request);
    default:
      return [store, { kind: 'done', id, revision: store.revision }];
  }
}

type LeaseRequest = Extract<EtcdRequest, { kind: 'lease-grant' | 'lease-keep-alive' | 'lease-revoke' }>;

function leaseOutcomeOf(
  store: Store,
  command: Command,
  request: LeaseRequest,
): readonly [Store, EtcdResponse] {
  const { id } = request;
  const { revision } = store;
  if (request.kind === 'lease-grant') {
    const lease = command.seq * 16 + command.member;
    const { ttlInSeconds } = request;
    return [
      renew(store, lease, ttlInSeconds, command.atUs),
      { kind: 'lease', id, revision, lease, ttlInSeconds },
    ];
  }
  const { lease } = request;
  const known = store.leases.get(lease);
  if (!known) return [store, refused(id, NO_LEASE)];
  if (request.kind === 'lease-revoke') {
    const after = revoke(store, lease);
    return [after, { kind: 'done', id, revision: after.revision }];
  }
  const { ttlInSeconds } = known;
  return [
    renew(store, lease, ttlInSeconds, command.atUs),
    { kind: 'lease', id, revision, lease, ttlInSeconds },
  ];
}

/** Applies committed entries in order: answers the clients that asked this member, and tells its watchers. */
export function applyCommitted(
  draft: Draft,
  entries: readonly Entry[],
  config: EtcdConfig,
  context: Context,
): void {
  let { store } = draft;
  let background = true;
  for (const entry of entries) {
    if (entry.index <= draft.storedIndex) continue;
    draft.storedIndex = entry.index;
    const command = commandOf(entry);
    if (!command) continue;
    const { request } = command;
    const applied =
      request.kind === 'member'
        ? { after: store, response: applyMemberChange(draft, command, request.change, config, context) }
        : applyEntry(store, entry, command);
    store = applied.after;
    background &&= command.background;
    if (command.member !== draft.raft.config.id) continue;
    const at = draft.waiting.findIndex(({ seq }) => seq === command.seq);
    const client = draft.waiting[at];
    if (!client) continue;
    draft.waiting = draft.waiting.toSpliced(at, 1);
    onBehalfOf(client.exchange, draft, context, () =>
      answer(context, client, applied.response, requestLabelOf(request)),
    );
  }
  const before = draft.store.revision;
  draft.store = store;
  if (store.revision > before) notifyWatchers(draft, store, before + 1, background, context);
}

/** One message a watch with all its new events from revision `from` on, as etcd's watch stream sends them. */
export function notifyWatchers(
  state: EtcdState,
  store: Store,
  from: number,
  background: boolean,
  context: Context,
): void {
  const { watches } = state;
  if (watches.size === 0) return;
  const events = store.events.lastWhile((event) => event.kv.modRevision >= from);
  const only = events.length === 1 ? events[0] : undefined;
  if (only !== undefined) {
    for (const watch of watchesOf(watches, only.kv.key))
      if (only.kv.modRevision >= watch.nextRevision)
        sendWatchEvents(state, watch, events, store.revision, background, context);
    return;
  }
  const news = new Map<Watch, EtcdEvent[]>();
  for (const event of events) {
    for (const watch of watchesOf(watches, event.kv.key)) {
      if (event.kv.modRevision < watch.nextRevision) continue;
      const mine = news.get(watch);
      if (mine === undefined) news.set(watch, [event]);
      else mine.push(event);
    }
  }
  for (const [watch, mine] of news) sendWatchEvents(state, watch, mine, store.revision, background, context);
}

/** Sends events to a watcher. The message's causes lead to the request of its first event. */
export function sendWatchEvents(
  state: EtcdState,
  watch: Watch,
  events: readonly EtcdEvent[],
  revision: number,
  background: boolean,
  context: Context,
): void {
  const one = events.length === 1 ? (events[0] as EtcdEvent) : undefined;
  const body: EtcdResponse = { kind: 'watch-events', id: watch.id, revision, events, compactRevision: 0 };
  onBehalfOf(events[0]?.tracedRequest ?? 0, state, context, () =>
    context.post({
      to: watch.from,
      wire: 'etcd',
      verb: one ? one.type : 'events',
      label: one ? one.kv.key : `${events.length} events of ${watch.key}`,
      body,
      role: 'event',
      exchange: watch.exchange,
      subject: one ? subjectOfValue(one.kv.value ?? one.prevKv?.value) : '',
      afterInUs: context.work(SERVE_IN_US),
      mayBeLost: undefined,
      background,
      cause: undefined,
    }),
  );
}
