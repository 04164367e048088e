/** Sends responses and errors to etcd's clients. */
import type { Context } from '../../sim/part.ts';
import type { EtcdRequest, EtcdResponse } from '../../wires/etcd.ts';
import { requestLabelOf } from './command.ts';
import { range } from './mvcc/store.ts';
import type { Client, EtcdState } from './types.ts';

/** Applying one operation in memory and writing the answer. */
export const SERVE_IN_US = 60;

/** Ends a client's request. */
export function answer(context: Context, client: Client, body: EtcdResponse, label = ''): void {
  const failed = body.kind === 'error';
  context.post({
    to: client.from,
    wire: 'etcd',
    verb: failed ? 'error' : 'ok',
    label: failed ? body.message : label,
    body,
    role: 'answer',
    exchange: client.exchange,
    subject: client.subject,
    afterInUs: context.work(SERVE_IN_US),
    mayBeLost: undefined,
    background: client.background,
    cause: undefined,
  });
}

export function refuse(context: Context, client: Client, id: number, message: string): void {
  answer(context, client, { kind: 'error', id, message });
}

/** Answers a read from the store as it is. */
export function answerRange(
  context: Context,
  client: Client,
  { store, process }: EtcdState,
  request: Extract<EtcdRequest, { kind: 'range' }>,
): void {
  const { id, key, end, limit, revision, countOnly } = request;
  const found = range(store, key, end, limit, revision);
  if (typeof found === 'string') return refuse(context, client, id, found);
  const { count, more } = found;
  const kvs = countOnly ? [] : found.kvs;
  const body = { kind: 'range', id, revision: store.revision, kvs, count, more } as const;
  const { origin } = process.identity;
  answer(context, client, origin === undefined ? body : { ...body, origin }, requestLabelOf(request));
}
