/** Test harness for CoreDNS: a cluster that is changed object by object, and one upstream name server. */
import { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import { matchesLabels, parseSelector } from '../../../../../kube/notation/labels.ts';
import type { Pod } from '../../../../../kube/types/pod.ts';
import type { EndpointSlice, Service } from '../../../../../kube/types/service.ts';
import { keyOf, type KubeObject } from '../../../../../kube/json/value.ts';
import type { DnsMessage } from '../../../../wires/dns.ts';
import { type ClusterIndex, withNamespace, withPod, withService, withSlice } from '../cluster-index.ts';
import { readCorefile } from '../corefile/corefile.ts';
import { replyTo } from '../reply.ts';
import { answer, createServer, resume } from '../server.ts';
import type { DnsRequest, DnsServer } from '../types.ts';
import { informersOf } from '../watching.ts';

/** Phases of Pods that are not watched. */
const ENDED = ['Succeeded', 'Failed', 'Unknown'];
const EPOCH_IN_SECONDS = 1_800_000_000;

/** What the name server behind `forward` knows; everything else does not exist for it. */
export type UpstreamRecords = Readonly<Record<string, string>>;

function upstreamReply(query: DnsMessage, world: UpstreamRecords): DnsMessage {
  const { name = '.', type = '' } = query.questions[0] ?? {};
  const ip = world[name.toLowerCase()];
  const soa = { name: '.', type: 'SOA', ttlInSeconds: 86_400, data: 'a. b. 1 1800 900 604800 86400' };
  const found = ip !== undefined && type === 'A';
  return {
    ...replyTo(query, ip === undefined ? 'NXDOMAIN' : 'NOERROR', {
      answers: found ? [{ name, type, ttlInSeconds: 3600, data: ip }] : [],
      authorities: found ? [] : [soa],
    }),
    isRecursionAvailable: true,
  };
}

export class Harness {
  server: DnsServer;
  nowUs = 0;
  readonly logs: string[] = [];
  private readonly world: UpstreamRecords;
  /** Keys of what is there, by kind, so that a namespace takes its objects along. */
  private objects = SortedMap.empty<KubeObject>();

  constructor(corefile: string, localIps: readonly string[], world: UpstreamRecords = {}) {
    const config = readCorefile({ text: corefile, file: 'Corefile' });
    if ('error' in config) throw new Error(config.error);
    this.world = world;
    this.server = { ...createServer(config, localIps), hasSynced: true };
  }

  private change(kind: string, key: string, object: KubeObject | null): void {
    const at = EPOCH_IN_SECONDS + Math.floor(this.nowUs / 1_000_000);
    const { cluster } = this.server;
    const changes: Readonly<Record<string, () => ClusterIndex>> = {
      namespace: () => withNamespace(cluster, key, object !== null),
      service: () => withService(cluster, key, object as Service | null, at),
      endpointslice: () => withSlice(cluster, key, object as EndpointSlice | null, at),
      pod: () => withPod(cluster, key, object as Pod | null, at),
    };
    const next = changes[kind];
    if (next === undefined) throw new Error(`CoreDNS watches no ${kind}`);
    this.server = { ...this.server, cluster: next() };
    const whole = `${kind} ${key}`;
    this.objects = object === null ? this.objects.without(whole) : this.objects.with(whole, object);
  }

  apply(object: KubeObject): void {
    const kind = object.kind.toLowerCase();
    this.change(kind, keyOf(object), this.isWatched(kind, object) ? object : null);
  }

  /** Whether the API server would tell CoreDNS of the object at all. */
  private isWatched(kind: string, object: KubeObject): boolean {
    const informer = informersOf(this.server.config).find(({ name }) => name === `${kind}s`);
    const selector = parseSelector(informer?.labelSelector ?? '');
    const hasEnded = kind === 'pod' && ENDED.includes((object as Pod).status?.phase ?? '');
    return (
      informer !== undefined &&
      typeof selector !== 'string' &&
      matchesLabels(selector, object.metadata.labels) &&
      !hasEnded
    );
  }

  addNamespace(name: string): void {
    const labels = { 'kubernetes.io/metadata.name': name };
    this.apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels } });
  }

  /** `service default/web`; a namespace goes with all that is in it. */
  remove(what: string): void {
    const [kind = '', key = ''] = what.split(' ');
    if (kind === 'namespace')
      for (const each of this.objects.keys())
        if (each.split(' ')[1]?.startsWith(`${key}/`)) this.remove(each);
    this.change(kind, key, null);
  }

  /** The reply to a request, null for silence. The upstream answers at once. */
  ask(request: DnsRequest): DnsMessage | null {
    const surroundings = { nowUs: this.nowUs, chance: () => 0.5 };
    let served = answer(this.server, request, surroundings);
    for (;;) {
      this.server = served.server;
      this.logs.push(...served.logs);
      if (served.kind !== 'forward') return served.kind === 'answer' ? served.message : null;
      const came = upstreamReply(served.waiting.question.message, this.world);
      served = resume(this.server, served.waiting, came, surroundings);
    }
  }
}
