/** `etcdctl member`. Models ctlv3/command/member_command.go. */
import { flagValue } from '../../../../base/getopt.ts';
import { compareIds, urlErrorOf } from '../../../os/etcd/membership.ts';
import type { EtcdCluster, EtcdEndpoint, EtcdMember, EtcdMemberChange } from '../../../wires/etcd.ts';
import { print, type Subroutine } from '../program.ts';
import {
  BAD_ARGUMENTS,
  callAnyEndpoint,
  type Client,
  EtcdctlError,
  factsIn,
  headerOf,
  maintenanceCall,
} from './client.ts';
import type { Command, Context } from './context.ts';
import { decimalId, readHex } from './identities.ts';
import { boxed, goMessage, headerFields, headerJson, omitEmpty } from './output.ts';

interface Listed {
  readonly cluster: EtcdCluster;
  /** In the order of their IDs. */
  readonly members: readonly EtcdMember[];
  readonly by: EtcdEndpoint;
}

const listed = (cluster: EtcdCluster, by: EtcdEndpoint): Listed => ({
  cluster,
  members: cluster.members.toSorted((a, b) => compareIds(a.id, b.id)),
  by,
});

/** A linearizable list needs a quorum. A serializable one is what the member that is asked believes. */
export function* membersOf(client: Client, serializable = false): Subroutine<Listed> {
  const read = { kind: 'range', key: 'members', end: '', limit: 0, revision: 0, countOnly: true } as const;
  yield* callAnyEndpoint(client, { ...read, serializable });
  const { facts, by } = yield* maintenanceCall(client, { about: 'members' });
  return listed(facts.cluster, by);
}

const memberJson = ({ id, name, peerUrl, clientUrl, isLearner }: EtcdMember) => ({
  ID: decimalId(id),
  name: omitEmpty(name),
  peerURLs: [peerUrl],
  clientURLs: clientUrl === '' ? undefined : [clientUrl],
  isLearner: omitEmpty(isLearner),
});

const memberFields = ({ id, name, peerUrl, clientUrl, isLearner }: EtcdMember) => [
  `"ID" : ${decimalId(id)}`,
  `"Name" : "${name}"`,
  `"PeerURL" : "${peerUrl}"`,
  ...(clientUrl === '' ? [] : [`"ClientURL" : "${clientUrl}"`]),
  `"IsLearner" : ${isLearner}`,
  '',
];

function* printJson(client: Client, { members, by }: Listed, added?: EtcdMember): Subroutine<void> {
  const header = headerJson(yield* headerOf(client, { by, revision: 0 }));
  yield* print(goMessage({ header, member: added && memberJson(added), members: members.map(memberJson) }));
}

const list: Command = {
  does: 'Lists all members in the cluster',
  values: { consistency: [] },
  *run({ client, format, flags }) {
    const found = yield* membersOf(client, flagValue(flags, 'consistency') === 's');
    const rows = found.members.map(({ id, name, peerUrl, clientUrl, isLearner }) => [
      id,
      name === '' ? 'unstarted' : 'started',
      name,
      peerUrl,
      clientUrl,
      String(isLearner),
    ]);
    if (format === 'simple') yield* print(rows.map((row) => row.join(', ')).join('\n'));
    else if (format === 'table')
      yield* print(boxed(['ID', 'STATUS', 'NAME', 'PEER ADDRS', 'CLIENT ADDRS', 'IS LEARNER'], rows));
    else if (format === 'json') yield* printJson(client, found);
    else {
      const header = yield* headerOf(client, { by: found.by, revision: 0 });
      yield* print([...headerFields(header), ...found.members.flatMap(memberFields)].join('\n'));
    }
    return 0;
  },
};

function* requestChange(client: Client, change: EtcdMemberChange): Subroutine<Listed> {
  const { response, by } = yield* callAnyEndpoint(client, { kind: 'member', change });
  return listed(factsIn(response, 'members').cluster, by);
}

function peerUrlOf({ flags }: Context): string {
  const peerUrl = flagValue(flags, 'peer-urls') ?? '';
  if (peerUrl === '') throw new EtcdctlError('member peer urls not provided', BAD_ARGUMENTS);
  const error = urlErrorOf(peerUrl);
  if (error !== undefined) throw new EtcdctlError(error);
  return peerUrl;
}

function memberIdIn({ args }: Context): string {
  const [text] = args;
  if (text === undefined || args.length > 1)
    throw new EtcdctlError('member ID is not provided', BAD_ARGUMENTS);
  const id = readHex(text, 'ParseUint');
  if (typeof id === 'object')
    throw new EtcdctlError(`bad member ID arg (${id.error}), expecting ID in Hex`, BAD_ARGUMENTS);
  return id.toString(16);
}

const summary = (member: string, what: string, { id }: EtcdCluster): string =>
  `Member ${member.padStart(16)} ${what} cluster ${id.padStart(16)}`;

const add: Command = {
  does: 'Adds a member into the cluster',
  usage: '<memberName>',
  values: { 'peer-urls': [] },
  switches: { learner: [] },
  *run(context) {
    const { client, args, flags, format } = context;
    const [name, extra] = args;
    if (name === undefined) throw new EtcdctlError('member name not provided', BAD_ARGUMENTS);
    if (extra !== undefined) {
      const hint = extra.startsWith('http') ? `, did you mean --peer-urls=${extra}` : '';
      throw new EtcdctlError(`too many arguments${hint}`, BAD_ARGUMENTS);
    }
    const [peerUrl, isLearner] = [peerUrlOf(context), flags.values.has('learner')];
    const found = yield* requestChange(client, { op: 'add', peerUrl, isLearner });
    const added = found.members.find((member) => member.peerUrl === peerUrl);
    const peers = found.members.map((member) => `${member === added ? name : member.name}=${member.peerUrl}`);
    if (format === 'json') yield* printJson(client, found, added);
    else
      yield* print(`${summary(added?.id ?? '', isLearner ? 'added as learner to' : 'added to', found.cluster)}

ETCD_NAME="${name}"
ETCD_INITIAL_CLUSTER="${peers.join(',')}"
ETCD_INITIAL_ADVERTISE_PEER_URLS="${peerUrl}"
ETCD_INITIAL_CLUSTER_STATE="existing"`);
    if (client.run.machine.services['etcd'] !== undefined)
      yield* print(
        'kube-orrery: starting a new member is not simulated outside the kubeadm presets',
        'stderr',
      );
    return 0;
  },
};

function changeCommand(op: 'remove' | 'promote' | 'update', does: string, done: string): Command {
  return {
    does,
    usage: '<memberID>',
    values: op === 'update' ? { 'peer-urls': [] } : {},
    *run(context) {
      const { client, format } = context;
      const member = memberIdIn(context);
      const change = op === 'update' ? { op, member, peerUrl: peerUrlOf(context) } : { op, member };
      const found = yield* requestChange(client, change);
      yield* format === 'json' ? printJson(client, found) : print(summary(member, done, found.cluster));
      return 0;
    },
  };
}

export const MEMBER: Readonly<Record<string, Command>> = {
  add,
  list,
  promote: changeCommand('promote', 'Promotes a non-voting member in the cluster', 'promoted in'),
  remove: changeCommand('remove', 'Removes a member from the cluster', 'removed from'),
  update: changeCommand('update', 'Updates a member in the cluster', 'updated in'),
};
