/** `etcdctl lease`. Models ctlv3/command lease_command.go and server/lease lessor.go. */
import type { EtcdResponse } from '../../../wires/etcd.ts';
import { base64 } from '../../../../base/encoding/base64.ts';
import { utf8Bytes } from '../../../../base/encoding/utf8.ts';
import { type Subroutine, flushAndRestart, print, sleep } from '../program.ts';
import { callAnyEndpoint, BAD_ARGUMENTS, EtcdctlError, headerOf, maintenanceCall } from './client.ts';
import type { Command, Context } from './context.ts';
import { leaseHex, leaseId, leaseOf, readHex, readNumber } from './identities.ts';
import { goMessage } from './output.ts';

type LeaseAnswer = Extract<EtcdResponse, { kind: 'lease' }>;

/** A lease lasts as long as an election at least. */
const LEAST_IN_SECONDS = 2;
const MOST_IN_SECONDS = 9_000_000_000;

function leaseIn({ args }: Context, missing: string): { readonly lease: number; readonly shown: string } {
  const [text] = args;
  if (text === undefined) throw new EtcdctlError(missing, BAD_ARGUMENTS);
  const id = readHex(text, 'ParseInt');
  if (typeof id === 'object')
    throw new EtcdctlError(`bad lease ID arg (${id.error}), expecting ID in Hex`, BAD_ARGUMENTS);
  return { lease: leaseOf(id), shown: id.toString(16).padStart(16, '0') };
}

/** Runs a request whose error is told with what was tried. */
function* trying<T>(what: string, doing: Subroutine<T>): Subroutine<T> {
  try {
    return yield* doing;
  } catch (error) {
    if (error instanceof EtcdctlError) throw new EtcdctlError(`failed to ${what} (${error.message})`);
    throw error;
  }
}

const grant: Command = {
  does: 'Creates leases',
  usage: '<ttl>',
  *run({ args, client, format }) {
    const [text] = args;
    if (text === undefined) throw new EtcdctlError('lease grant command needs TTL argument', BAD_ARGUMENTS);
    const ttl = readNumber(text);
    if (typeof ttl === 'object') throw new EtcdctlError(`bad TTL (${ttl.error})`, BAD_ARGUMENTS);
    if (format === 'table') throw new EtcdctlError('table not supported as output format', 4);
    if (ttl > MOST_IN_SECONDS)
      throw new EtcdctlError('failed to grant lease (etcdserver: too large lease TTL)');
    const ttlInSeconds = Math.max(LEAST_IN_SECONDS, ttl);
    const { response, by } = yield* trying(
      'grant lease',
      callAnyEndpoint(client, { kind: 'lease-grant', ttlInSeconds }),
    );
    const { lease, revision } = response as LeaseAnswer;
    if (format === 'json') {
      const { clusterId, memberId, term } = yield* headerOf(client, { by, revision });
      yield* print(
        goMessage({
          cluster_id: clusterId,
          member_id: memberId,
          revision,
          raft_term: term,
          id: leaseId(lease),
          ttl: ttlInSeconds,
        }),
      );
    } else yield* print(`lease ${leaseHex(lease)} granted with TTL(${ttlInSeconds}s)`);
    return 0;
  },
};

const revoke: Command = {
  does: 'Revokes leases',
  usage: '<leaseID>',
  *run(context) {
    const { lease, shown } = leaseIn(context, 'lease revoke command needs 1 argument');
    yield* trying('revoke lease', callAnyEndpoint(context.client, { kind: 'lease-revoke', lease }));
    yield* print(`lease ${shown} revoked`);
    return 0;
  },
};

const list: Command = {
  does: 'List all active leases',
  *run({ client, format }) {
    const { facts, by, revision } = yield* maintenanceCall(client, { about: 'leases' });
    if (format === 'json') {
      const { clusterId, memberId, term } = yield* headerOf(client, { by, revision });
      yield* print(
        goMessage({
          cluster_id: clusterId,
          member_id: memberId,
          revision,
          raft_term: term,
          leases: facts.leases.map((lease) => ({ id: leaseId(lease) })),
        }),
      );
    } else yield* print([`found ${facts.leases.length} leases`, ...facts.leases.map(leaseHex)].join('\n'));
    return 0;
  },
};

const timetolive: Command = {
  does: 'Get lease information',
  usage: '<leaseID>',
  switches: { keys: [] },
  *run(context) {
    const { client, flags, format } = context;
    const { lease, shown } = leaseIn(context, 'lease timetolive command needs lease ID as argument');
    const { facts, by, revision } = yield* maintenanceCall(client, { about: 'lease', lease });
    const { ttlInSeconds, remainingInSeconds, keys } = facts;
    const isGone = ttlInSeconds === 0;
    const withKeys = flags.values.has('keys');
    if (format === 'json') {
      const { clusterId, memberId, term } = yield* headerOf(client, { by, revision });
      yield* print(
        goMessage({
          cluster_id: clusterId,
          member_id: memberId,
          revision,
          raft_term: term,
          id: leaseId(lease),
          ttl: isGone ? -1 : remainingInSeconds,
          'granted-ttl': ttlInSeconds,
          keys: withKeys && !isGone ? keys.map((key) => base64(utf8Bytes(key))) : null,
        }),
      );
    } else if (isGone) yield* print(`lease ${shown} already expired`);
    else
      yield* print(
        `lease ${shown} granted with TTL(${ttlInSeconds}s), remaining(${remainingInSeconds}s)${withKeys ? `, attached keys([${keys.join(' ')}])` : ''}`,
      );
    return 0;
  },
};

const keepAlive: Command = {
  does: 'Keeps leases alive (renew)',
  usage: '<leaseID>',
  switches: { once: [] },
  *run(context) {
    const { client, flags } = context;
    const { lease, shown } = leaseIn(context, 'lease keep-alive command needs lease ID as argument');
    const isOnce = flags.values.has('once');
    let answer: LeaseAnswer;
    try {
      answer = (yield* callAnyEndpoint(client, { kind: 'lease-keep-alive', lease })).response as LeaseAnswer;
    } catch (error) {
      if (!(error instanceof EtcdctlError)) throw error;
      if (isOnce) throw new EtcdctlError(error.message, 2);
      yield* print(`lease ${shown} expired or revoked.`);
      return 0;
    }
    yield* print(`lease ${shown} keepalived with TTL(${answer.ttlInSeconds})`);
    if (isOnce) return 0;
    // The client renews three times in the life of a lease.
    yield* sleep((answer.ttlInSeconds * 1_000_000) / 3);
    return yield* flushAndRestart(true);
  },
};

export const LEASE: Readonly<Record<string, Command>> = {
  grant,
  'keep-alive': keepAlive,
  list,
  revoke,
  timetolive,
};
