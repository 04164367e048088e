/** One family's kube-proxy in IPVS mode beside a kernel of its own. */
import type { KubeObject } from '../../../../../kube/json/value.ts';
import type { IpFamily, RuleAnswer } from '../../../../wires/netlink.ts';
import { answerIptables, createIptables } from '../../../node-kernel/iptables/iptables.ts';
import { answerIpvs } from '../../../node-kernel/ipvs/requests.ts';
import { NO_IPVS } from '../../../node-kernel/ipvs/servers.ts';
import { type ChangeTracker, createTracker, takeChanges } from '../../change-tracker.ts';
import { type KubeProxyConfiguration, readConfiguration } from '../../configuration.ts';
import { observed } from '../../nftables/testing/objects.ts';
import { type NodeFacts, proxierSettings } from '../../proxier.ts';
import { type IpvsModeRequest, ipvsProxier, type IpvsState } from '../proxier.ts';

export class Machine {
  private readonly nodeName: string;
  private objects: readonly KubeObject[] = [];
  private tracker: ChangeTracker;
  private proxier: IpvsState;
  iptables = createIptables();
  ipvs = NO_IPVS;
  /** What iptables-restore got last. */
  restored: readonly string[] = [];
  /** All that the last sync has asked of the kernel. */
  asked: readonly IpvsModeRequest[] = [];

  constructor(family: IpFamily, configuration: KubeProxyConfiguration, node: NodeFacts) {
    this.nodeName = node.nodeName;
    this.tracker = createTracker(family);
    const config = readConfiguration({ ...configuration, mode: 'ipvs' });
    this.proxier = ipvsProxier.create(proxierSettings(config, family, node));
  }

  /** From now on these are all objects that there are. */
  observe(objects: readonly KubeObject[]): void {
    this.tracker = observed(this.tracker, this.objects, objects);
    this.objects = objects;
  }

  private answer(request: IpvsModeRequest): RuleAnswer {
    switch (request.kind) {
      case 'nft':
        throw new Error('IPVS mode asked for nft');
      case 'ipvs':
      case 'ipset':
      case 'link':
      case 'batch': {
        const { ipvs, answer } = answerIpvs(this.ipvs, request);
        this.ipvs = ipvs;
        return answer;
      }
      default: {
        if (request.kind === 'iptables-restore') this.restored = request.lines;
        const { rules, answer } = answerIptables(this.iptables, request);
        this.iptables = rules;
        return answer;
      }
    }
  }

  /** Throws what the kernel has against it. */
  sync(nowUs: number): void {
    const { tracker, changed } = takeChanges(this.tracker);
    this.tracker = tracker;
    const { services } = tracker;
    const node = { nodeName: this.nodeName, zone: '' };
    const asked: IpvsModeRequest[] = [];
    let step = ipvsProxier.sync(this.proxier, { services, changed, node, isForced: false, nowUs });
    while (step.requests.length > 0) {
      asked.push(...step.requests);
      step = ipvsProxier.proceed(
        step.state,
        step.requests.map((request) => this.answer(request)),
      );
    }
    if (step.error !== null) throw new Error(step.error);
    this.proxier = step.state;
    this.asked = asked;
  }

  private linesOf(request: IpvsModeRequest): readonly string[] {
    const answer = this.answer(request);
    return answer.ok ? answer.lines : [answer.message];
  }

  /** Virtual servers without the head of the list, addresses, and entries of ipsets. */
  list(): readonly string[] {
    return [
      ...this.linesOf({ kind: 'ipvs', verb: 'list' }).slice(3),
      ...this.linesOf({ kind: 'link', verb: 'list', device: 'kube-ipvs0' }).map((line) => line.trim()),
      ...this.linesOf({ kind: 'ipset', verb: 'save' }).filter((line) => line.startsWith('add ')),
    ];
  }
}
