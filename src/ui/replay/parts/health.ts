/** What the cluster can and cannot do at an instant, judged by its faults and its components' states. */
import { lazy } from '../../../base/lazy.ts';
import { isConditionTrue, isPodReady } from '../../../kube/pods/pod-status.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Fault, isOnLink } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { RuntimeDetail } from '../../../protocol/view-state.ts';
import { machineFaultOn, partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { KUBECTL } from '../../cluster-model/components/topology.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { isOffAt, isRemovedAt } from '../../cluster-model/objects/machines.ts';
import { nodeOf, partsWith, type Role, roleOf } from './roles.ts';

/** In the order in which a request needs them. */
const CLUSTER_NEEDS = ['api', 'store', 'client', 'control', 'schedule'] as const;
const NODE_NEEDS = ['power', 'pods', 'network', 'start', 'routes', 'policy'] as const;

export type Need = (typeof CLUSTER_NEEDS | typeof NODE_NEEDS)[number];

/** Without it, the control plane itself does not work. */
export type PlaneNeed = 'api' | 'store' | 'control' | 'schedule';

export const isPlaneNeed = (need: string | undefined): need is PlaneNeed =>
  need !== 'client' && CLUSTER_NEEDS.some((one) => one === need);

/** A need that is not met. `node` is empty if that holds for the whole cluster. */
export interface Outage {
  readonly need: Need;
  readonly node: string;
}

/** A cut between a kernel and everyone stops packets, but not the programs that configure the kernel. */
const isBetween = (fault: Fault, a: PartId, b: PartId): boolean =>
  roleOf(b) !== 'network' || Object.values(fault).includes(a);

export class Health {
  readonly #trace: TraceWindow;
  readonly #us: number;
  readonly #present = lazy(
    () => new Set(this.#trace.dynamicComponents.presentAt(this.#us).map(({ id }) => id)),
  );

  constructor(trace: TraceWindow, us: number) {
    this.#trace = trace;
    this.#us = us;
  }

  works(part: PartId): boolean {
    const fault = partFaultOn(this.#trace, this.#us, part);
    const status = this.#trace.viewStateAt(part, this.#us)?.status ?? 'stopped';
    return (
      (fault === null || fault === 'slow') &&
      status !== 'stopped' &&
      !isRemovedAt(this.#trace, this.#us, nodeOf(part))
    );
  }

  leads(part: PartId): boolean {
    return this.works(part) && this.claimsToLead(part);
  }

  /** By its own account, which an isolated process keeps until it steps down. */
  claimsToLead(part: PartId): boolean {
    const detail = this.#trace.viewStateAt(part, this.#us)?.detail;
    if (detail === undefined) return false;
    return detail.kind === 'etcd'
      ? detail.role === 'Leader'
      : !('leader' in detail) || Boolean(detail.leader);
  }

  /** The members of etcd that are connected to a majority. */
  quorum(): readonly PartId[] {
    const members = partsWith(this.#trace, 'etcd');
    const up = members.filter((member) => this.works(member));
    return up.filter((one) => up.filter((other) => this.#isLinked(one, other)).length * 2 > members.length);
  }

  /** The kube-apiserver that the load balancer has given a part. kubectl opens a new connection for each command. */
  serverOf(part: PartId): PartId | undefined {
    const [balancer] = partsWith(this.#trace, 'balancer');
    if (balancer === undefined || part === KUBECTL) return undefined;
    return viewStateDetailOf(this.#trace.viewStateAt(balancer, this.#us), 'load-balancer')?.servers.find(
      ({ clients }) => clients.includes(part),
    )?.id;
  }

  /** The kube-apiserver that a part's next request would go to. */
  serverFor(part: PartId): PartId {
    const servers = partsWith(this.#trace, 'apiserver');
    const working = servers.filter((one) => this.works(one));
    return this.serverOf(part) ?? working.find((one) => this.hasStore(one)) ?? working[0] ?? servers[0] ?? '';
  }

  /** The replica that leads, or else the first. */
  leaderOf(role: Role): PartId {
    const parts = partsWith(this.#trace, role);
    return parts.find((part) => this.leads(part)) ?? parts[0] ?? '';
  }

  /** The member of etcd that a kube-apiserver is connected to. */
  memberOf(server: PartId): PartId {
    return viewStateDetailOf(this.#trace.viewStateAt(server, this.#us), 'kube-apiserver')?.etcdEndpoint ?? '';
  }

  /** Whether a kube-apiserver's own member of etcd can answer it. */
  hasStore(server: PartId): boolean {
    const member = this.memberOf(server);
    return this.quorum().includes(member) && this.#isLinked(server, member);
  }

  /** Whether a part has a working connection to a kube-apiserver. */
  reaches(part: PartId): boolean {
    const [[balancer], own] = [partsWith(this.#trace, 'balancer'), this.serverOf(part)];
    const servers = this.#servers().filter((server) => server === (own ?? server));
    return (
      this.works(part) &&
      this.#isLinked(part, balancer ?? part) &&
      servers.some((server) => this.#isLinked(part, server))
    );
  }

  /** Its containers are not running, whatever its record says. Only those that use the network have a process. */
  isDead(key: string, { spec: { nodeName = '', containers } }: Pod): boolean {
    const hasEnded = (part: PartId) =>
      this.#trace.viewStateAt(part, this.#us) !== undefined &&
      (!this.#present().has(part) || !this.works(part));
    const prefix = `process/${nodeName}/${key.slice('pods/'.length)}`;
    return (
      isOffAt(this.#trace, this.#us, nodeName) || containers.some(({ name }) => hasEnded(`${prefix}/${name}`))
    );
  }

  /** By the runtime's account. Containers outlive a runtime that is down, and then the record is the last account. */
  runs(key: string, pod: Pod): boolean {
    const detail = this.#runtimeOf(pod);
    const hasContainer = detail
      ? detail.containers.some((one) => `pods/${one.pod}` === key && one.state === 'Running')
      : pod.status?.containerStatuses?.some(({ state }) => state?.running) === true;
    // The runtime's account has only names, so they go to the Pod on this node that has the name now.
    const current = (this.#trace.objectAt(key, this.#us)?.object as Pod | undefined) ?? pod;
    const isReplaced =
      current.metadata.uid !== pod.metadata.uid && current.spec.nodeName === pod.spec.nodeName;
    return hasContainer && !isReplaced && !this.isDead(key, pod);
  }

  /** One of its containers has got its stop signal, and has not exited yet. */
  isStopping(key: string, pod: Pod): boolean {
    const containers = this.#runtimeOf(pod)?.containers ?? [];
    return containers.some((one) => `pods/${one.pod}` === key && one.state === 'Stopping');
  }

  outages(nodes: readonly string[]): readonly Outage[] {
    const ofCluster = CLUSTER_NEEDS.filter((need) => !this.#isMet(need, ''));
    // Without an API, every node waits for the same reason.
    const hasApi = !ofCluster.includes('api') && !ofCluster.includes('store');
    const ofNodes = NODE_NEEDS.slice(0, hasApi ? undefined : NODE_NEEDS.indexOf('start')).flatMap((need) =>
      nodes.filter((node) => !this.#isMet(need, node)).map((node) => ({ need, node })),
    );
    return [...ofCluster.map((need) => ({ need, node: '' })), ...ofNodes];
  }

  #runtimeOf(pod: Pod): RuntimeDetail | undefined {
    const runtime = partsWith(this.#trace, 'runtime').find(
      (part) => nodeOf(part) === pod.spec.nodeName && this.works(part),
    );
    return viewStateDetailOf(this.#trace.viewStateAt(runtime ?? '', this.#us), 'runtime');
  }

  #isMet(need: Need, node: string): boolean {
    const [trace, us] = [this.#trace, this.#us];
    const here = (role: Role) => partsWith(trace, role).filter((part) => nodeOf(part) === node);
    const isLed = (role: Role) =>
      this.#stores() && here(role).some((part) => this.leads(part) && this.reaches(part));
    const programs = (role: Role) =>
      here(role).every((part) => this.reaches(part) && this.#isLinked(part, `kernel/${node}`));
    const tests: Readonly<Record<Need, () => boolean>> = {
      api: () => this.#servers().length > 0,
      store: () => this.#stores(),
      client: () => this.reaches(KUBECTL),
      control: () => isLed('controllers'),
      schedule: () => here('scheduler').length === 0 || isLed('scheduler'),
      power: () => !isOffAt(trace, us, node),
      pods: () =>
        trace.objectsAt(us, 'pods/').every(({ key, object }) => {
          const pod = object as Pod;
          return pod.spec.nodeName !== node || !isPodReady(pod) || !this.isDead(key, pod);
        }),
      network: () => this.#isOnNetwork(`kernel/${node}`),
      start: () => this.#startsPods(node, [`kubelet/${node}`, ...here('runtime')]),
      routes: () => programs('proxy'),
      policy: () => programs('policy'),
    };
    return tests[need]();
  }

  #isLinked(a: PartId, b: PartId): boolean {
    const faults = this.#trace.faultsAt(this.#us);
    return (
      a === b ||
      !faults.some(({ fault }) => fault.kind === 'cut' && isOnLink(fault, a, b) && isBetween(fault, a, b))
    );
  }

  #isOnNetwork(kernel: PartId): boolean {
    const peers = [...partsWith(this.#trace, 'network'), ...partsWith(this.#trace, 'users')];
    return !this.#trace.faultsAt(this.#us).some(({ fault }) => {
      if (fault.kind === 'isolate') return fault.part === kernel || roleOf(fault.part) === 'users';
      const isOwn = Object.values(fault).some((end) => end === kernel || end === 'clients');
      return fault.kind === 'cut' && isOwn && peers.some((peer) => isOnLink(fault, kernel, peer));
    });
  }

  #servers(): readonly PartId[] {
    const isOpen = partsWith(this.#trace, 'balancer').every((balancer) => this.works(balancer));
    return isOpen ? partsWith(this.#trace, 'apiserver').filter((server) => this.works(server)) : [];
  }

  #stores(): boolean {
    const quorum = this.quorum();
    return this.#servers().some((server) => quorum.some((member) => this.#isLinked(server, member)));
  }

  #startsPods(node: string, chain: readonly PartId[]): boolean {
    const { status } = (this.#trace.objectAt(`nodes/${node}`, this.#us)?.object ?? {}) as Partial<Node>;
    return (
      this.reaches(`kubelet/${node}`) &&
      chain.every((part) => this.works(part) && chain.every((other) => this.#isLinked(part, other))) &&
      machineFaultOn(this.#trace, this.#us, node) !== 'disk-full' &&
      isConditionTrue(status, 'Ready') &&
      !isConditionTrue(status, 'DiskPressure')
    );
  }
}
