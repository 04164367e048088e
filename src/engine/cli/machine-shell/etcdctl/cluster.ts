/** `etcdctl member`, `endpoint` and `move-leader`: who the cluster is and how its members are. Models ctlv3/command member_command.go, ep_command.go, move_leader_command.go. */
import { formatDurationUs } from '../../../../base/go/duration.ts';
import type { EtcdAdminResponse } from '../../../wires/etcd.ts';
import { type Subroutine, type EtcdEndpoint, print, sleep } from '../program.ts';
import {
  callAnyEndpoint,
  BAD_ARGUMENTS,
  type Client,
  type Endpoint,
  EtcdctlError,
  headerOf,
  onlyEndpoint,
  maintenanceCall,
} from './client.ts';
import type { Command, Context } from './context.ts';
import { clusterId, hex, inOrder, memberId, readHex } from './identities.ts';
import { boxed, goMessage, headerFields, headerJson, omitEmpty, sizeText } from './output.ts';

const VERSION = '3.6.16';
const STORAGE_VERSION = '3.6.0';
const QUOTA_IN_BYTES = 2_147_483_648;

interface Listed {
  readonly member: EtcdEndpoint;
  readonly isLearner: boolean;
}

/** All members in the order of their ids; a majority has to confirm the list. */
export function* membersOf(
  client: Client,
): Subroutine<{ readonly members: readonly Listed[]; readonly by: EtcdEndpoint }> {
  yield* callAnyEndpoint(client, {
    kind: 'range',
    key: 'members',
    end: '',
    limit: 0,
    revision: 0,
    serializable: false,
    countOnly: true,
  });
  const { facts, by } = yield* maintenanceCall(client, { about: 'members' });
  const { etcd } = client.run.machine;
  const learners = new Map(facts.members.map(({ member, isLearner }) => [etcd[member - 1], isLearner]));
  const members = inOrder(etcd)
    .filter((member) => learners.has(member))
    .map((member) => ({ member, isLearner: learners.get(member) ?? false }));
  return { members, by };
}

const list: Command = {
  does: 'Lists all members in the cluster',
  *run({ client, format }) {
    const { members, by } = yield* membersOf(client);
    const rows = members.map(({ member, isLearner }) => [
      hex(memberId(member)),
      'started',
      member.machine,
      member.peerUrl,
      member.clientUrl,
      String(isLearner),
    ]);
    if (format === 'simple') yield* print(rows.map((row) => row.join(', ')).join('\n'));
    else if (format === 'table')
      yield* print(boxed(['ID', 'STATUS', 'NAME', 'PEER ADDRS', 'CLIENT ADDRS', 'IS LEARNER'], rows));
    else {
      const header = yield* headerOf(client, { by, revision: 0 });
      yield* print(
        format === 'json'
          ? goMessage({
              header: headerJson(header),
              members: members.map(({ member, isLearner }) => ({
                ID: memberId(member),
                name: member.machine,
                peerURLs: [member.peerUrl],
                clientURLs: [member.clientUrl],
                isLearner: omitEmpty(isLearner),
              })),
            })
          : [
              ...headerFields(header),
              ...members.flatMap(({ member, isLearner }) => [
                `"ID" : ${memberId(member)}`,
                `"Name" : "${member.machine}"`,
                `"PeerURL" : "${member.peerUrl}"`,
                `"ClientURL" : "${member.clientUrl}"`,
                `"IsLearner" : ${isLearner}`,
                '',
              ]),
            ].join('\n'),
      );
    }
    return 0;
  },
};

export const MEMBER: Readonly<Record<string, Command>> = { list };

/** The endpoints that a command is about: those of the client, or with `--cluster` those of all members. */
export function* endpointsOf({ client, flags }: Context): Subroutine<readonly Endpoint[]> {
  if (!flags.values.has('cluster')) return client.endpoints;
  const { members } = yield* membersOf(client);
  return members.map(({ member }) => ({ typed: member.clientUrl, member }));
}

interface Health {
  readonly endpoint: string;
  readonly error: string;
  readonly tookInUs: number;
}

function* healthOf(client: Client, endpoint: Endpoint): Subroutine<Health> {
  const sinceUs = yield* sleep(0);
  let error = '';
  try {
    yield* callAnyEndpoint(onlyEndpoint(client, endpoint), {
      kind: 'range',
      key: 'health',
      end: '',
      limit: 0,
      revision: 0,
      serializable: false,
      countOnly: false,
    });
  } catch (problem) {
    if (!(problem instanceof EtcdctlError)) throw problem;
    error = problem.message;
  }
  return { endpoint: endpoint.typed, error, tookInUs: (yield* sleep(0)) - sinceUs };
}

const health: Command = {
  does: 'Checks the healthiness of endpoints specified in `--endpoints` flag',
  switches: { cluster: [] },
  *run(context) {
    const { client, format } = context;
    const found: Health[] = [];
    for (const endpoint of yield* endpointsOf(context)) found.push(yield* healthOf(client, endpoint));
    const isWell = found.every(({ error }) => error === '');
    if (format === 'json')
      yield* print(
        goMessage(
          found.map(({ endpoint, error, tookInUs }) => ({
            endpoint,
            health: error === '',
            took: formatDurationUs(tookInUs),
            error: omitEmpty(error),
          })),
        ),
      );
    else if (format === 'table')
      yield* print(
        boxed(
          ['ENDPOINT', 'HEALTH', 'TOOK', 'ERROR'],
          found.map(({ endpoint, error, tookInUs }) => [
            endpoint,
            String(error === ''),
            formatDurationUs(tookInUs),
            error,
          ]),
        ),
      );
    else
      for (const { endpoint, error, tookInUs } of found)
        yield* error === ''
          ? print(
              `${endpoint} is healthy: successfully committed proposal: took = ${formatDurationUs(tookInUs)}`,
            )
          : print(`${endpoint} is unhealthy: failed to commit proposal: ${error}`, 'stderr');
    if (!isWell) throw new EtcdctlError('unhealthy cluster');
    return 0;
  },
};

type StatusFacts = Extract<EtcdAdminResponse, { about: 'status' }>;

interface Status {
  readonly endpoint: string;
  readonly by: EtcdEndpoint;
  readonly facts: StatusFacts;
  readonly revision: number;
}

/** Asks one endpoint after the other; who does not answer is told at once. */
function* askEach<T>(
  context: Context,
  what: string,
  asking: (client: Client, endpoint: Endpoint) => Subroutine<T>,
): Subroutine<{ readonly found: readonly T[]; readonly lastError: string }> {
  const found: T[] = [];
  let lastError = '';
  for (const endpoint of yield* endpointsOf(context))
    try {
      found.push(yield* asking(onlyEndpoint(context.client, endpoint), endpoint));
    } catch (error) {
      if (!(error instanceof EtcdctlError)) throw error;
      lastError = error.message;
      yield* print(`Failed to get the ${what} of endpoint ${endpoint.typed} (${lastError})`, 'stderr');
    }
  return { found, lastError };
}

const errorsOf = ({ leader }: StatusFacts): readonly string[] =>
  leader === 0 ? ['etcdserver: no leader'] : [];

const STATUS_TITLES = [
  'ENDPOINT',
  'ID',
  'VERSION',
  'STORAGE VERSION',
  'DB SIZE',
  'IN USE',
  'PERCENTAGE NOT IN USE',
  'QUOTA',
  'IS LEADER',
  'IS LEARNER',
  'RAFT TERM',
  'RAFT INDEX',
  'RAFT APPLIED INDEX',
  'ERRORS',
  'DOWNGRADE TARGET VERSION',
  'DOWNGRADE ENABLED',
];

const statusRow = ({ endpoint, by, facts }: Status): readonly string[] => [
  endpoint,
  hex(memberId(by)),
  VERSION,
  STORAGE_VERSION,
  sizeText(facts.sizeInBytes),
  sizeText(facts.sizeInBytes),
  '0%',
  sizeText(QUOTA_IN_BYTES),
  String(facts.leader === facts.member),
  'false',
  String(facts.term),
  String(facts.index),
  String(facts.applied),
  errorsOf(facts).join(', '),
  '',
  'false',
];

function headerIn({ by, facts, revision }: Status, { client }: Context) {
  return {
    clusterId: clusterId(client.run.machine.etcd),
    memberId: memberId(by),
    revision,
    term: facts.term,
  };
}

function statusJson(status: Status, context: Context) {
  const { endpoint, facts } = status;
  const leader = context.client.run.machine.etcd[facts.leader - 1];
  return {
    Endpoint: endpoint,
    Status: {
      header: headerJson(headerIn(status, context)),
      version: VERSION,
      dbSize: facts.sizeInBytes,
      leader: leader && memberId(leader),
      raftIndex: facts.index,
      raftTerm: facts.term,
      raftAppliedIndex: facts.applied,
      errors: omitEmpty(errorsOf(facts)),
      dbSizeInUse: facts.sizeInBytes,
      storageVersion: STORAGE_VERSION,
      dbSizeQuota: QUOTA_IN_BYTES,
      downgradeInfo: {},
    },
  };
}

function statusFields(status: Status, context: Context): string {
  const { endpoint, facts } = status;
  const leader = context.client.run.machine.etcd[facts.leader - 1];
  return [
    ...headerFields(headerIn(status, context)),
    `"Version" : "${VERSION}"`,
    `"StorageVersion" : "${STORAGE_VERSION}"`,
    `"DBSize" : ${facts.sizeInBytes}`,
    `"DBSizeInUse" : ${facts.sizeInBytes}`,
    `"DBSizeQuota" : ${QUOTA_IN_BYTES}`,
    `"Leader" : ${leader === undefined ? 0 : memberId(leader)}`,
    '"IsLearner" : false',
    `"RaftIndex" : ${facts.index}`,
    `"RaftAppliedIndex" : ${facts.applied}`,
    `"Errors" : [${errorsOf(facts).join(' ')}]`,
    `"Endpoint" : "${endpoint}"`,
    '"DowngradeTargetVersion" : ""',
    '"DowngradeEnabled" : false',
    '',
  ].join('\n');
}

const status: Command = {
  does: 'Prints out the status of endpoints specified in `--endpoints` flag',
  switches: { cluster: [] },
  *run(context) {
    const { format } = context;
    const { found, lastError } = yield* askEach(
      context,
      'status',
      function* one(client, endpoint): Subroutine<Status> {
        const { facts, by, revision } = yield* maintenanceCall(client, { about: 'status' });
        return { endpoint: endpoint.typed, by, facts, revision };
      },
    );
    if (format === 'json') yield* print(goMessage(found.map((one) => statusJson(one, context))));
    else if (format === 'table') yield* print(boxed(STATUS_TITLES, found.map(statusRow)));
    else if (format === 'fields') for (const one of found) yield* print(`${statusFields(one, context)}\n`);
    else yield* print(found.map((one) => statusRow(one).join(', ')).join('\n'));
    return lastError === '' ? 0 : 1;
  },
};

const hashkv: Command = {
  does: 'Prints the KV history hash for each endpoint in --endpoints',
  values: { rev: [] },
  switches: { cluster: [] },
  *run(context) {
    const { format, flags } = context;
    const revision = Number(flags.values.get('rev')?.at(-1) ?? 0);
    const { found, lastError } = yield* askEach(context, 'hash', function* one(client, endpoint) {
      const { facts, by, revision: now } = yield* maintenanceCall(client, { about: 'hash', revision });
      const header = format === 'json' ? yield* headerOf(client, { by, revision: now }) : undefined;
      return { endpoint: endpoint.typed, facts, header };
    });
    if (format === 'json')
      yield* print(
        goMessage(
          found.map(({ endpoint, facts, header }) => ({
            Endpoint: endpoint,
            HashKV: {
              header: header && headerJson(header),
              hash: facts.hash,
              compact_revision: facts.compacted || -1,
              hash_revision: facts.revision,
            },
          })),
        ),
      );
    else {
      const rows = found.map(({ endpoint, facts }) => [endpoint, String(facts.hash), String(facts.revision)]);
      yield* print(
        format === 'table'
          ? boxed(['ENDPOINT', 'HASH', 'HASH REVISION'], rows)
          : rows.map((row) => row.join(', ')).join('\n'),
      );
    }
    if (lastError !== '') throw new EtcdctlError(lastError);
    return 0;
  },
};

export const ENDPOINT: Readonly<Record<string, Command>> = { hashkv, health, status };

/** The member of this id; 0 for none. */
const numberOfId = (id: bigint, members: readonly EtcdEndpoint[]): number =>
  members.findIndex((member) => memberId(member) === id) + 1;

const LOOK_AGAIN_IN_US = 50_000;

export const moveLeader: Command = {
  does: 'Transfers leadership to another etcd cluster member.',
  usage: '<transferee-member-id>',
  *run({ args, client }) {
    const [text] = args;
    if (text === undefined || args.length > 1)
      throw new EtcdctlError('move-leader command needs 1 argument', BAD_ARGUMENTS);
    const id = readHex(text, 'ParseUint');
    if (typeof id === 'object') throw new EtcdctlError(id.error, BAD_ARGUMENTS);
    const { etcd } = client.run.machine;
    for (const endpoint of client.endpoints) {
      const { facts, by } = yield* maintenanceCall(onlyEndpoint(client, endpoint), { about: 'status' });
      if (facts.leader !== facts.member) continue;
      const to = numberOfId(id, etcd);
      const leader = onlyEndpoint(client, endpoint);
      yield* maintenanceCall(leader, { about: 'move-leader', to });
      yield* awaitLeader(leader, to);
      yield* print(`Leadership transferred from ${hex(memberId(by))} to ${hex(id)}`);
      return 0;
    }
    throw new EtcdctlError(
      `no leader endpoint given at [${client.endpoints.map(({ typed }) => typed).join(' ')}]`,
      BAD_ARGUMENTS,
    );
  },
};

/** The old leader answers once it follows the new one. */
function* awaitLeader(client: Client, to: number): Subroutine<void> {
  let leftInUs = client.timeoutInUs;
  for (; leftInUs > 0; leftInUs -= LOOK_AGAIN_IN_US) {
    if ((yield* maintenanceCall(client, { about: 'status' })).facts.leader === to) return;
    yield* sleep(LOOK_AGAIN_IN_US);
  }
  throw new EtcdctlError('context deadline exceeded');
}
