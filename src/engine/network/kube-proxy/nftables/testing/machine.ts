/** One family's kube-proxy in nftables mode beside a kernel of its own, without network and API server between them. */
import type { KubeObject } from '../../../../../kube/json/value.ts';
import type { IpFamily } from '../../../../wires/netlink.ts';
import { NO_RULES, type NftRules } from '../../../node-kernel/nftables/rules.ts';
import { runNft } from '../../../node-kernel/nftables/transaction.ts';
import { type ChangeTracker, createTracker, takeChanges } from '../../change-tracker.ts';
import { type KubeProxyConfiguration, readConfiguration } from '../../configuration.ts';
import { type NodeFacts, proxierSettings } from '../../proxier.ts';
import { type NftablesState, nftablesProxier } from '../proxier.ts';
import { observed } from './objects.ts';

export class Machine {
  readonly family: IpFamily;
  private readonly nodeName: string;
  private objects: readonly KubeObject[] = [];
  private tracker: ChangeTracker;
  private proxier: NftablesState;
  kernel: NftRules = NO_RULES;
  /** Transactions of the last sync. */
  written: readonly (readonly string[])[] = [];

  constructor(family: IpFamily, configuration: KubeProxyConfiguration, node: NodeFacts) {
    this.family = family;
    this.nodeName = node.nodeName;
    this.tracker = createTracker(family);
    const config = readConfiguration({ ...configuration, mode: 'nftables' });
    this.proxier = nftablesProxier.create(proxierSettings(config, family, node));
  }

  /** From now on these are all objects that there are. */
  observe(objects: readonly KubeObject[]): void {
    this.tracker = observed(this.tracker, this.objects, objects);
    this.objects = objects;
  }

  /** Throws what the kernel has against it. */
  sync(nowUs: number, zone = '', serviceCidrs: readonly string[] = []): void {
    const { tracker, changed } = takeChanges(this.tracker);
    this.tracker = tracker;
    const node = { nodeName: this.nodeName, zone };
    const written: (readonly string[])[] = [];
    let step = nftablesProxier.sync(this.proxier, {
      services: tracker.services,
      changed,
      node,
      serviceCidrs,
      isForced: false,
      nowUs,
    });
    while (step.requests.length > 0) {
      const answers = step.requests.map((request) => {
        if (request.kind !== 'nft') throw new Error(`nftables mode asked for ${request.kind}`);
        written.push(request.lines);
        const { rules, answer } = runNft(this.kernel, request.lines, nowUs);
        this.kernel = rules;
        return answer;
      });
      step = nftablesProxier.proceed(step.state, answers);
    }
    if (step.error !== null) throw new Error(step.error);
    this.proxier = step.state;
    this.written = written;
  }

  /** The table without its own braces and comment. */
  list(nowUs: number): readonly string[] {
    const family = this.family === 'ipv4' ? 'ip' : 'ip6';
    const { answer } = runNft(this.kernel, [`list table ${family} kube-proxy`], nowUs);
    return answer.ok ? answer.lines.slice(2, -1).map((line) => line.slice(1)) : [answer.message];
  }
}
