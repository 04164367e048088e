/** Requests of clients: what is answered at once, what goes to the leader as a proposal, what a majority must confirm. Models v3_server.go. */
import { appended } from '../../../base/collections/appended.ts';
import type { Context, Delivery } from '../../sim/part.ts';
import { ETCD_TIMED_OUT, type EtcdRequest, type EtcdResponse } from '../../wires/etcd.ts';
import { answerRange, refuse, SERVE_IN_US } from './response.ts';
import { sendWatchEvents } from './apply.ts';
import { onBehalfOf } from './causes.ts';
import { entryOf, requestLabelOf, subjectOf } from './command.ts';
import { handleMaintenanceRequest, txnErrorOf } from './maintenance.ts';
import { eventsSince } from './mvcc/store.ts';
import { stepOn } from './raft/raft.ts';
import { emptyMessage, NO_MEMBER, type ReadState } from './raft/types.ts';
import { unsafeChangeErrorOf } from './reconfigure.ts';
import type { Client, Command, Draft, PendingRequest, Watch } from './types.ts';

/** 5 s and two election time-outs (server/config.go ReqTimeout). */
const REQUEST_TIMEOUT_IN_US = 7_000_000;
/** Two election time-outs before a leader is elected its predecessor may have failed. */
const OVERTAKEN_IN_US = 2_000_000;
/** A read whose confirmation got lost is asked for again (v3_server.go readIndexRetryTime). */
const READ_RETRY_IN_US = 500_000;

type ClientMessage = Extract<Delivery, { kind: 'message' }>;

function isServedByLearner(request: EtcdRequest): boolean {
  if (request.kind === 'maintenance') return ['status', 'snapshot'].includes(request.question.about);
  return request.kind === 'watch-cancel' || (request.kind === 'range' && request.serializable);
}

const needsNoQuorum = (request: EtcdRequest): boolean =>
  request.kind === 'maintenance' || (request.kind === 'range' && request.serializable);

export function handleRequest(draft: Draft, delivery: ClientMessage, context: Context): void {
  const request = delivery.body as EtcdRequest;
  const client: Client = {
    from: delivery.from,
    exchange: delivery.exchange,
    background: context.background,
    subject: subjectOf(request),
  };
  if (draft.early !== null && needsNoQuorum(request))
    draft.early = appended(draft.early, { request, client });
  else serve(draft, request, client, context);
}

/** A member serves no client until it has joined a quorum once. Models embed/serve.go, which waits for ReadyNotify. */
export function startServing(draft: Draft, context: Context): void {
  const { early } = draft;
  draft.early = null;
  for (const { request, client } of early ?? [])
    onBehalfOf(client.exchange, draft, context, () => serve(draft, request, client, context));
}

function serve(draft: Draft, request: EtcdRequest, client: Client, context: Context): void {
  if (draft.raft.learner && !isServedByLearner(request))
    return refuse(context, client, request.id, 'etcdserver: rpc not supported for learner');
  if (request.kind === 'watch') return openWatch(draft, request, client, context);
  if (request.kind === 'watch-cancel') return closeWatch(draft, client.from, request.watch);
  if (request.kind === 'range' && request.serializable) return answerRange(context, client, draft, request);
  if (request.kind === 'maintenance') return handleMaintenanceRequest(draft, request, client, context);
  const mistake =
    request.kind === 'member' ? unsafeChangeErrorOf(draft, request.change, context) : txnErrorOf(request);
  if (mistake !== undefined) return refuse(context, client, request.id, mistake);
  const seq = draft.nextSeq;
  draft.nextSeq += 1;
  if (!draft.timeoutArmed) armTimeout(draft, REQUEST_TIMEOUT_IN_US, context);
  const { from, exchange, background, subject } = client;
  const proposed = submit(draft, { seq, request, exchange, background, subject }, context);
  const waiting = { from, exchange, background, subject, seq, request, sinceUs: context.nowUs, proposed };
  draft.waiting = appended(draft.waiting, waiting);
  // A read begins once it is among those that wait.
  startReads(draft, context);
}

function armTimeout(draft: Draft, afterInUs: number, context: Context): void {
  context.timer({ name: 'request timeout', afterInUs, periodic: true, background: false });
  draft.timeoutArmed = true;
}

/** Hands a request to Raft if there is a leader and returns true; else it goes on waiting. A read joins the next round. */
function submit(
  draft: Draft,
  { request, seq, exchange, background, subject }: Omit<PendingRequest, 'from' | 'sinceUs' | 'proposed'>,
  context: Context,
): boolean {
  const { gathered, round, confirmed } = draft.reads;
  if (request.kind === 'range') draft.reads = { gathered: appended(gathered, seq), round, confirmed };
  else if (draft.raft.lead !== NO_MEMBER)
    return proposeCommand(
      draft,
      {
        member: draft.raft.config.id,
        seq,
        request,
        atUs: context.nowUs,
        background,
        subject,
        tracedRequest: exchange,
      },
      context,
    );
  return false;
}

/** Gives a command to Raft, which appends it or sends it on to the leader. False when it was dropped. */
function proposeCommand(draft: Draft, command: Command, context: Context): boolean {
  const proposal = emptyMessage('MsgProp', NO_MEMBER);
  proposal.entries = [entryOf(command)];
  return stepOn(draft.raft, proposal, context.random) === '';
}

/** Proposes a request for which no client waits. */
export function proposeOwn(draft: Draft, request: EtcdRequest, context: Context): void {
  const command = { member: NO_MEMBER, seq: 0, request, atUs: context.nowUs, background: true, subject: '' };
  proposeCommand(draft, command, context);
}

/** One confirmation serves all reads that came before it began; while it is out the next ones gather. */
export function startReads(draft: Draft, context: Context): void {
  const { reads, raft } = draft;
  if (reads.round !== null || reads.gathered.length === 0 || raft.lead === NO_MEMBER) return;
  const round = { context: `${raft.config.id}.${reads.gathered[0]}.${context.nowUs}`, seqs: reads.gathered };
  const question = emptyMessage('MsgReadIndex', NO_MEMBER);
  question.context = round.context;
  stepOn(raft, question, context.random);
  context.timer({ name: 'read retry', afterInUs: READ_RETRY_IN_US });
  draft.reads = { gathered: [], round, confirmed: reads.confirmed };
}

/** The round was lost or could not be confirmed: its reads join the next. */
export function retryReads(draft: Draft, context: Context): void {
  const { reads } = draft;
  if (reads.round === null) return;
  draft.reads = { ...reads, round: null, gathered: [...reads.round.seqs, ...reads.gathered] };
  startReads(draft, context);
}

/** Raft says how far the log must be applied before the reads of a round may be answered. */
export function noteReadStates(draft: Draft, readStates: readonly ReadState[], context: Context): void {
  for (const { index, context: name } of readStates) {
    const { gathered, round, confirmed } = draft.reads;
    if (round?.context !== name) continue;
    context.cancel('read retry');
    draft.reads = { gathered, round: null, confirmed: appended(confirmed, { index, seqs: round.seqs }) };
  }
  startReads(draft, context);
}

/** Answers the reads whose index is applied. */
export function serveReads(draft: Draft, context: Context): void {
  const { gathered, round, confirmed } = draft.reads;
  const due = confirmed.filter(({ index }) => index <= draft.storedIndex);
  if (due.length === 0) return;
  const isDue = (client: PendingRequest) => due.some(({ seqs }) => seqs.includes(client.seq));
  for (const client of draft.waiting) {
    const { request, exchange } = client;
    if (request.kind === 'range' && isDue(client))
      onBehalfOf(exchange, draft, context, () => answerRange(context, client, draft, request));
  }
  draft.waiting = draft.waiting.filter((client) => !isDue(client));
  const rest = due.length === confirmed.length ? [] : confirmed.filter((read) => !due.includes(read));
  draft.reads = { gathered, round, confirmed: rest };
}

/** A leader is known: it gets what waited for one, and reads begin anew. A write that was handed to the old one is not repeated. */
export function resubmit(draft: Draft, context: Context): void {
  const since = context.nowUs - OVERTAKEN_IN_US;
  draft.waiting = draft.waiting.map((waiting) => {
    if (waiting.request.kind === 'range') return waiting;
    if (!waiting.proposed) return { ...waiting, proposed: submit(draft, waiting, context) };
    return waiting.sinceUs > since ? { ...waiting, overtaken: true } : waiting;
  });
  retryReads(draft, context);
  startReads(draft, context);
}

function openWatch(
  draft: Draft,
  request: Extract<EtcdRequest, { kind: 'watch' }>,
  client: Client,
  context: Context,
): void {
  const { id, key, end, startRevision } = request;
  const { revision, compacted } = draft.store;
  const watch: Watch = {
    ...client,
    id,
    key,
    end,
    nextRevision: startRevision > 0 ? startRevision : revision + 1,
  };
  const message = {
    to: client.from,
    wire: 'etcd' as const,
    exchange: client.exchange,
    afterInUs: context.work(SERVE_IN_US),
  };
  const created: EtcdResponse = { kind: 'watch-created', id, revision };
  context.send({ ...message, verb: 'created', label: requestLabelOf(request), body: created, role: 'event' });
  const missed = eventsSince(draft.store, key, end, watch.nextRevision);
  if (missed === null) {
    const gone: EtcdResponse = { kind: 'watch-events', id, revision, events: [], compactRevision: compacted };
    context.send({
      ...message,
      verb: 'canceled',
      label: `compacted at ${compacted}`,
      body: gone,
      role: 'answer',
    });
    return;
  }
  if (missed.length > 0) sendWatchEvents(draft, watch, missed, revision, context.background, context);
  draft.watches = new Map(draft.watches).set(`${client.from} ${id}`, watch);
}

function closeWatch(draft: Draft, client: string, watch: number): void {
  const stays = ({ from, id }: Watch) => from !== client || (watch !== 0 && id !== watch);
  draft.watches = new Map([...draft.watches].filter(([, one]) => stays(one)));
}

/** A client's process ended: its watches and requests are over. */
export function forgetClient(draft: Draft, peer: string): void {
  closeWatch(draft, peer, 0);
  draft.waiting = draft.waiting.filter(({ from }) => from !== peer);
  draft.early &&= draft.early.filter(({ client }) => client.from !== peer);
}

/** What a write may have been lost with, as far as this member can tell. */
function reasonFor({ raft, contact }: Draft, { request, overtaken, sinceUs }: PendingRequest): string {
  if (overtaken) return ', possibly due to previous leader failure';
  const isFollowing = raft.lead !== NO_MEMBER && raft.lead !== raft.config.id;
  return request.kind !== 'range' && isFollowing && contact.connectedUs > sinceUs
    ? ', possibly due to connection lost'
    : '';
}

/** Ends what has waited too long, in etcd's words (v3_server.go parseProposeCtxErr). A write may still take place later. */
export function endOverdue(draft: Draft, context: Context): void {
  const since = context.nowUs - REQUEST_TIMEOUT_IN_US;
  for (const one of draft.waiting) {
    if (one.sinceUs > since) continue;
    const message = `${ETCD_TIMED_OUT}${reasonFor(draft, one)}`;
    onBehalfOf(one.exchange, draft, context, () => refuse(context, one, one.request.id, message));
  }
  draft.waiting = draft.waiting.filter((one) => one.sinceUs > since);
  draft.timeoutArmed = false;
  const oldest = draft.waiting[0];
  if (oldest) armTimeout(draft, oldest.sinceUs - since, context);
}
