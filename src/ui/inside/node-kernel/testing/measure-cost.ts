import {
  createTracker,
  takeChanges,
  withService,
  withSlice,
} from '../../../../engine/network/kube-proxy/change-tracker.ts';
import { readConfiguration } from '../../../../engine/network/kube-proxy/configuration.ts';
import { MODES } from '../../../../engine/network/kube-proxy/modes.ts';
import { proxierSettings } from '../../../../engine/network/kube-proxy/proxier.ts';
import type { HookEnv } from '../../../../engine/network/node-kernel/netfilter.ts';
import {
  answerRules,
  boundAddresses,
  createRules,
  type Rules,
  traverseRules,
} from '../../../../engine/network/node-kernel/rules.ts';
import type { RuleAnswer, RuleRequest } from '../../../../engine/wires/netlink.ts';
import type { LIST_COSTS } from '../list-costs.ts';

const ENDPOINTS = 3;
const NODE = { nodeName: 'a', nodeIps: ['192.0.2.10'], podCidrs: [], interfaceAddresses: ['192.0.2.10'] };

export const ip = (range: string, i: number) => `${range}.${Math.floor(i / 250)}.${(i % 250) + 1}`;

export type ModeName = keyof (typeof LIST_COSTS)[number]['read'];

/** So many Services, each with the slice of its endpoints. */
export function serviceObjects(services: number) {
  return Array.from({ length: services }, (_, i) => {
    const metadata = { name: `s${i}`, namespace: 'ns', generation: 1 };
    const ports = [{ name: 'http', port: 80, protocol: 'TCP' }];
    return {
      service: {
        apiVersion: 'v1',
        kind: 'Service',
        metadata,
        spec: { type: 'ClusterIP', clusterIP: ip('10.96', i), ports },
      },
      slice: {
        apiVersion: 'discovery.k8s.io/v1',
        kind: 'EndpointSlice',
        metadata: { ...metadata, labels: { 'kubernetes.io/service-name': metadata.name } },
        addressType: 'IPv4',
        ports: [{ name: 'http', port: 8080, protocol: 'TCP' }],
        endpoints: Array.from({ length: ENDPOINTS }, (_item, n) => ({ addresses: [ip(`10.${100 + n}`, i)] })),
      },
    };
  });
}

/** The rules that kube-proxy writes for so many Services. */
export function rulesFor(services: number, mode: ModeName): Rules {
  let tracker = createTracker('ipv4');
  for (const { service, slice } of serviceObjects(services))
    tracker = withSlice(withService(tracker, service as never), slice as never);
  const taken = takeChanges(tracker);
  const proxier = MODES[mode];
  let rules = createRules();
  let step = proxier.sync(
    proxier.create(proxierSettings(readConfiguration({ mode, clusterCIDR: '10.244.0.0/16' }), 'ipv4', NODE)),
    {
      services: taken.tracker.services,
      changed: taken.changed,
      node: { nodeName: 'a', zone: '' },
      isForced: false,
      nowUs: 0,
    },
  );
  while (step.requests.length > 0) {
    const answers: RuleAnswer[] = [];
    for (const request of step.requests) {
      const answered = answerRules(rules, request as RuleRequest, 0);
      ({ rules } = answered);
      answers.push(answered.answer);
    }
    step = proxier.proceed(step.state, answers);
  }
  return rules;
}

/** Rules that a new connection from a Pod meets before it has an address behind it. */
function readFor(rules: Rules, destination: string, around: HookEnv): number {
  let read = 0;
  for (const hook of ['prerouting', 'input'] as const) {
    const passage = traverseRules(
      rules,
      {
        hook,
        head: { protocol: 'tcp', source: '10.244.1.9', sourcePort: 40_000, destination, destinationPort: 80 },
        mark: 0,
        connection: 'NEW',
        isDestinationTranslated: false,
        from: 'veth1',
        to: '',
      },
      around,
    );
    read += passage.asked.length;
    if (passage.destination !== null) return read;
  }
  throw new Error(`nobody is behind ${destination}`);
}

/** Averaged over as many Services as `asked` says. */
function measure(services: number, mode: ModeName, asked: number) {
  const rules = rulesFor(services, mode);
  const bound = new Set(boundAddresses(rules));
  let draws = 0;
  const around: HookEnv = {
    nowUs: 0,
    // Evenly over [0, 1): the average of many draws without their spread.
    chance: () => {
      draws += 1;
      return (draws * 0.618_033_988_75) % 1;
    },
    isLocal: (address) => bound.has(address),
  };
  let read = 0;
  for (let i = 0; i < asked; i += 1)
    read += readFor(rules, ip('10.96', Math.floor(((i + 0.5) * services) / asked)), around);
  let count = 0;
  for (const table of Object.values(rules.iptables.ipv4.tables))
    for (const chain of table.values()) count += chain.rules.length;
  return { read: Math.round(read / asked), rules: count };
}

/** What so many Services cost a packet in each mode. */
export function measureCost(services: number): Omit<(typeof LIST_COSTS)[number], 'writingInUs'> {
  const asked = Math.min(services, 500);
  const { read, rules } = measure(services, 'iptables', asked);
  const others = {
    ipvs: measure(services, 'ipvs', asked).read,
    nftables: measure(services, 'nftables', asked).read,
  };
  return { services, read: { iptables: read, ...others }, rules };
}
