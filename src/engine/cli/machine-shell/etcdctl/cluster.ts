/** `etcdctl endpoint` and `move-leader`. Models ep_command.go and move_leader_command.go in ctlv3/command. */
import { formatDurationUs } from '../../../../base/go/duration.ts';
import { type Subroutine, print, sleep } from '../program.ts';
import {
  callAnyEndpoint,
  BAD_ARGUMENTS,
  type Client,
  type Endpoint,
  endpointOf,
  EtcdctlError,
  headerIn,
  headerOf,
  type StatusFacts,
  onlyEndpoint,
  maintenanceCall,
} from './client.ts';
import type { Command, Context } from './context.ts';
import { decimalId, readHex } from './identities.ts';
import { membersOf } from './member.ts';
import { boxed, goMessage, headerFields, headerJson, omitEmpty, sizeText } from './output.ts';
import { VERSION } from './usage.ts';

const QUOTA_IN_BYTES = 2_147_483_648;

/** The endpoints that a command is about: those of the client, or with `--cluster` those of all members. */
export function* endpointsOf({ client, flags }: Context): Subroutine<readonly Endpoint[]> {
  if (!flags.values.has('cluster')) return client.endpoints;
  const { members } = yield* membersOf(client);
  return members.flatMap(({ clientUrl }) => (clientUrl === '' ? [] : endpointOf(clientUrl, client)));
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

interface Status {
  readonly endpoint: string;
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
  leader === '' ? ['etcdserver: no leader'] : [];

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

const statusRow = ({ endpoint, facts }: Status): readonly string[] => [
  endpoint,
  facts.member,
  VERSION,
  facts.storageVersion,
  sizeText(facts.sizeInBytes),
  sizeText(facts.sizeInBytes),
  '0%',
  sizeText(QUOTA_IN_BYTES),
  String(facts.leader === facts.member),
  String(facts.isLearner),
  String(facts.term),
  String(facts.index),
  String(facts.applied),
  errorsOf(facts).join(', '),
  '',
  'false',
];

function statusJson({ endpoint, facts, revision }: Status) {
  return {
    Endpoint: endpoint,
    Status: {
      header: headerJson(headerIn(facts, revision)),
      version: VERSION,
      dbSize: facts.sizeInBytes,
      leader: omitEmpty(decimalId(facts.leader)),
      raftIndex: facts.index,
      raftTerm: facts.term,
      raftAppliedIndex: facts.applied,
      errors: omitEmpty(errorsOf(facts)),
      dbSizeInUse: facts.sizeInBytes,
      isLearner: omitEmpty(facts.isLearner),
      storageVersion: facts.storageVersion,
      dbSizeQuota: QUOTA_IN_BYTES,
      downgradeInfo: {},
    },
  };
}

function statusFields({ endpoint, facts, revision }: Status): string {
  return [
    ...headerFields(headerIn(facts, revision)),
    `"Version" : "${VERSION}"`,
    `"StorageVersion" : "${facts.storageVersion}"`,
    `"DBSize" : ${facts.sizeInBytes}`,
    `"DBSizeInUse" : ${facts.sizeInBytes}`,
    `"DBSizeQuota" : ${QUOTA_IN_BYTES}`,
    `"Leader" : ${decimalId(facts.leader)}`,
    `"IsLearner" : ${facts.isLearner}`,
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
        const { facts, revision } = yield* maintenanceCall(client, { about: 'status' });
        return { endpoint: endpoint.typed, facts, revision };
      },
    );
    if (format === 'json') yield* print(goMessage(found.map(statusJson)));
    else if (format === 'table') yield* print(boxed(STATUS_TITLES, found.map(statusRow)));
    else if (format === 'fields') for (const one of found) yield* print(`${statusFields(one)}\n`);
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
    const to = id.toString(16);
    for (const endpoint of client.endpoints) {
      const { facts } = yield* maintenanceCall(onlyEndpoint(client, endpoint), { about: 'status' });
      if (facts.leader !== facts.member) continue;
      const leader = onlyEndpoint(client, endpoint);
      yield* maintenanceCall(leader, { about: 'move-leader', to });
      yield* awaitLeader(leader, to);
      yield* print(`Leadership transferred from ${facts.member} to ${to}`);
      return 0;
    }
    throw new EtcdctlError(
      `no leader endpoint given at [${client.endpoints.map(({ typed }) => typed).join(' ')}]`,
      BAD_ARGUMENTS,
    );
  },
};

/** The old leader answers once it follows the new one. */
function* awaitLeader(client: Client, to: string): Subroutine<void> {
  let leftInUs = client.timeoutInUs;
  for (; leftInUs > 0; leftInUs -= LOOK_AGAIN_IN_US) {
    if ((yield* maintenanceCall(client, { about: 'status' })).facts.leader === to) return;
    yield* sleep(LOOK_AGAIN_IN_US);
  }
  throw new EtcdctlError('context deadline exceeded');
}
