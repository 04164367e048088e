/** The agent of the Pod network on one node: it turns NetworkPolicies into rules. Nothing else in a cluster does, and where there is none, policies mean nothing. */
import type { Namespace } from '../../../kube/types/node.ts';
import type { NetworkPolicy } from '../../../kube/types/network.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { ViewState } from '../../../protocol/view-state.ts';
import type { Context, Delivery, Part } from '../../sim/part.ts';
import {
  addInformer,
  allSynced,
  createInformers,
  handleInformers,
  startInformers,
  storeOf,
} from '../../client-go/informer.ts';
import type { IpvsRequest } from '../../wires/ipvs.ts';
import { LOCAL_PODS_TIMER, POLICY_CHAIN, type RuleRequest } from '../../wires/netlink.ts';
import { keyOf, type PolicyRules, policyRules } from './policy-rules.ts';
import type { NetworkAgentConfig, NetworkAgentState } from './types.ts';

const POLICIES = { name: 'networkpolicies', path: '/apis/networking.k8s.io/v1/networkpolicies' };
const PODS = { name: 'pods', path: '/api/v1/pods' };
const NAMESPACES = { name: 'namespaces', path: '/api/v1/namespaces' };
/** Changes that come together are written together. */
const GATHER_IN_US = 200_000;
const WRITE = 'write';

function sendNetlink(
  config: NetworkAgentConfig,
  body: RuleRequest | IpvsRequest,
  label: string,
  context: Context,
): void {
  context.send({
    to: config.kernel,
    wire: 'netlink',
    verb: body.kind,
    label,
    body,
    role: 'request',
  });
}

function rulesOf({ informers, localAddresses }: NetworkAgentState, config: NetworkAgentConfig): PolicyRules {
  const withAddress = (pod: Pod): Pod => {
    const isNew = pod.spec.nodeName === config.nodeName && pod.status?.podIP === undefined;
    const podIP = isNew ? localAddresses.get(keyOf(pod)) : undefined;
    return podIP === undefined ? pod : { ...pod, status: { ...pod.status, podIP } };
  };
  return policyRules(
    {
      policies: [...storeOf<NetworkPolicy>(informers, POLICIES.name).values()],
      pods: [...storeOf<Pod>(informers, PODS.name).values()].map(withAddress),
      namespaces: [...storeOf<Namespace>(informers, NAMESPACES.name).values()],
    },
    config.nodeName,
  );
}

/** Sets first, since rules name them; what is no longer used goes last. */
function write(state: NetworkAgentState, config: NetworkAgentConfig, context: Context): NetworkAgentState {
  const { sets, chains } = rulesOf(state, config);
  const messages = [...sets].flatMap(([name, addresses]) => {
    const before = new Set(state.sets.get(name));
    const now = new Set(addresses);
    return [
      ...(state.sets.has(name)
        ? []
        : [{ kind: 'ipset', verb: 'create', set: { name, type: 'hash:ip', family: 'inet' } } as const]),
      ...addresses.flatMap((entry) =>
        before.has(entry) ? [] : [{ kind: 'ipset', verb: 'add', name, entry } as const],
      ),
      ...[...before].flatMap((entry) =>
        now.has(entry) ? [] : [{ kind: 'ipset', verb: 'del', name, entry } as const],
      ),
    ];
  });
  if (messages.length > 0)
    sendNetlink(config, { kind: 'batch', messages }, `${messages.length} changes of ipsets`, context);
  const gone = [...state.chains.keys()].filter((chain) => !chains.has(chain));
  const lines = [
    '*filter',
    ...[...chains.keys(), ...gone].map((chain) => `:${chain} - [0:0]`),
    ...[...chains].flatMap(([chain, rules]) => rules.map((rule) => `-A ${chain} ${rule}`)),
    ...gone.map((chain) => `-X ${chain}`),
    'COMMIT',
  ];
  sendNetlink(config, { kind: 'iptables-restore', family: 'ipv4', lines }, `${lines.length} lines`, context);
  if (state.chains.size === 0)
    sendNetlink(
      config,
      { kind: 'iptables', family: 'ipv4', arguments: ['-t', 'filter', '-I', 'FORWARD', '-j', POLICY_CHAIN] },
      'iptables -I FORWARD',
      context,
    );
  return { ...state, isWanted: false, chains, sets };
}

/** A Pod must be isolated before its containers start, which is before its status reports an address. */
function isolateNewPods(
  state: NetworkAgentState,
  config: NetworkAgentConfig,
  context: Context,
): NetworkAgentState {
  if (!state.isAtWork || !allSynced(state.informers)) return state;
  const hasNewChain = [...rulesOf(state, config).chains.keys()].some((chain) => !state.chains.has(chain));
  if (!hasNewChain) return state;
  context.cancel(WRITE);
  return write(state, config, context);
}

function handle(
  state: NetworkAgentState,
  delivery: Delivery,
  config: NetworkAgentConfig,
  context: Context,
): NetworkAgentState {
  if (delivery.kind === 'timer' && delivery.name === WRITE)
    return allSynced(state.informers) ? write(state, config, context) : state;
  if (delivery.kind === 'timer' && delivery.name === LOCAL_PODS_TIMER) {
    const localAddresses = new Map(JSON.parse(delivery.data as string) as [string, string][]);
    return isolateNewPods({ ...state, localAddresses }, config, context);
  }
  const { set, changes } = handleInformers(state.informers, delivery, context);
  if (set === state.informers && changes.length === 0) return state;
  let next: NetworkAgentState = { ...state, informers: set };
  if (!next.isAtWork && storeOf(set, POLICIES.name).size > 0) {
    const watching = addInformer(addInformer(set, PODS, context), NAMESPACES, context);
    next = { ...next, informers: watching, isAtWork: true };
  }
  if (!next.isAtWork || changes.length === 0 || !allSynced(next.informers)) return next;
  if (!next.isWanted) context.timer({ name: WRITE, afterInUs: GATHER_IN_US });
  return { ...next, isWanted: true };
}

function viewStateOf(config: NetworkAgentConfig, { informers, chains }: NetworkAgentState): ViewState {
  return {
    id: config.id,
    kind: 'network-agent',
    title: 'network agent',
    place: config.machine,
    status: 'ready',
    waitingFor: null,
    badges: [],
    gauges: [],
    rows: [
      { name: 'policies', value: String(storeOf(informers, POLICIES.name).size) },
      { name: 'chains', value: String(Math.max(0, chains.size - 1)) },
    ],
    charts: [],
    timers: [],
    detail: { kind: 'none' },
  };
}

export function createNetworkAgent(config: NetworkAgentConfig): Part<NetworkAgentState> {
  const client = {
    name: 'informers',
    channel: 0,
    apiserver: config.apiserver,
    userAgent: 'network-agent',
    credential: 'system:serviceaccount:kube-system:network-agent',
    qps: 0,
    burst: 0,
  };
  return {
    id: config.id,
    kind: 'network-agent',
    title: 'network agent',
    machine: config.machine,
    start: (_disk, context) => ({
      informers: startInformers(createInformers(client, [POLICIES]), context),
      isAtWork: false,
      isWanted: false,
      localAddresses: new Map(),
      chains: new Map(),
      sets: new Map(),
    }),
    handle: (state, delivery, context) => handle(state, delivery, config, context),
    survive: () => undefined,
    viewState: (state) => viewStateOf(config, state),
  };
}
