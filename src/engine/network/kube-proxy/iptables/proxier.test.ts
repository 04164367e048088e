import { expect, test } from 'vitest';
import { STREAM_WORDS, streamSeed, WordStream } from '../../../../base/hashing/random-stream.ts';
import type { EndpointSlice, Service } from '../../../../kube/types/service.ts';
import { answerIptables, createIptables, type Iptables } from '../../node-kernel/iptables/iptables.ts';
import {
  type ChangeTracker,
  createTracker,
  takeChanges,
  withoutService,
  withoutSlice,
  withService,
  withSlice,
} from '../change-tracker.ts';
import { readConfiguration } from '../configuration.ts';
import { proxierSettings } from '../proxier.ts';
import { iptablesProxier, type IptablesState } from './proxier.ts';

const SETTINGS = proxierSettings(readConfiguration({ clusterCIDR: '10.244.0.0/16' }), 'ipv4', {
  nodeName: 'a',
  nodeIps: ['10.10.0.10'],
  podCidrs: [],
  interfaceAddresses: ['10.10.0.10', '127.0.0.1'],
});

interface Machine {
  readonly rules: Iptables;
  readonly state: IptablesState;
}

const newMachine = (): Machine => ({ rules: createIptables(), state: iptablesProxier.create(SETTINGS) });

/** Writes what has changed. Every refusal that is more than "it is there" or "it is not" is a mistake of the writer. */
function write(
  machine: Machine,
  tracker: ChangeTracker,
  changed: ReadonlySet<string>,
  nowUs: number,
): Machine {
  let { rules } = machine;
  const node = { nodeName: 'a', zone: 'z1' };
  let step = iptablesProxier.sync(machine.state, {
    services: tracker.services,
    changed,
    node,
    isForced: false,
    nowUs,
  });
  while (step.requests.length > 0) {
    const answers = step.requests.map((request) => {
      if (request.kind === 'nft') throw new Error('iptables mode asked for nft');
      const answered = answerIptables(rules, request);
      ({ rules } = answered);
      return answered.answer;
    });
    step = iptablesProxier.proceed(step.state, answers);
  }
  expect(step.error).toBeNull();
  return { rules, state: step.state };
}

function listing({ rules }: Machine): readonly string[] {
  return (['nat', 'filter'] as const).flatMap((table) => {
    const { answer } = answerIptables(rules, { kind: 'iptables-save', family: 'ipv4', table });
    return answer.ok ? answer.lines : [];
  });
}

function randomService(stream: WordStream, name: string): Service {
  const type = stream.pick(['ClusterIP', 'NodePort', 'LoadBalancer']);
  const index = Number(name.slice(1));
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace: 'ns' },
    spec: {
      type,
      clusterIP: `10.96.0.${index + 1}`,
      ports: ['http', 'dns'].slice(0, stream.between(1, 2)).map((port, i) => ({
        name: port,
        port: 80 + i,
        protocol: i === 0 ? 'TCP' : 'UDP',
        ...(type === 'ClusterIP' ? {} : { nodePort: 30_000 + index * 2 + i }),
      })),
      sessionAffinity: stream.pick(['None', 'ClientIP']),
      internalTrafficPolicy: stream.pick(['Cluster', 'Local']),
      externalTrafficPolicy: stream.pick(['Cluster', 'Local']),
      loadBalancerSourceRanges: stream.pick([[], ['10.10.0.0/16']]),
      healthCheckNodePort: 32_000 + index,
    },
    status: { loadBalancer: { ingress: type === 'LoadBalancer' ? [{ ip: `1.1.1.${index}` }] : [] } },
  };
}

function randomSlice(stream: WordStream, name: string, part: number): EndpointSlice {
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name: `${name}-${part}`, namespace: 'ns', labels: { 'kubernetes.io/service-name': name } },
    addressType: 'IPv4',
    ports: [
      { name: 'http', port: 8080, protocol: 'TCP' },
      { name: 'dns', port: 53, protocol: 'UDP' },
    ],
    endpoints: Array.from({ length: stream.between(0, 3) }, () => {
      const [ready, terminating] = [stream.next() < 0.7, stream.next() < 0.3];
      return {
        addresses: [`10.244.${stream.between(0, 2)}.${stream.between(1, 3)}`],
        nodeName: stream.pick(['a', 'b']),
        conditions: { ready: ready && !terminating, serving: ready, terminating },
        hints: stream.next() < 0.5 ? { forZones: [{ name: stream.pick(['z1', 'z2']) }] } : undefined,
      };
    }),
  };
}

test('after any changes the rules are those that a kube-proxy would write that begins now', () => {
  const words = new Int32Array(STREAM_WORDS);
  words.set(streamSeed(11, 'changes'));
  const stream = new WordStream(words, 0);
  const pick = () => `s${stream.between(0, 5)}`;
  let tracker = createTracker('ipv4');
  let machine = newMachine();
  for (let round = 1; round <= 30; round += 1) {
    for (let i = stream.between(1, 4); i > 0; i -= 1) {
      const name = pick();
      const change = stream.next();
      if (change < 0.4) tracker = withService(tracker, randomService(stream, name));
      else if (change < 0.5) tracker = withoutService(tracker, randomService(stream, name));
      else if (change < 0.9) tracker = withSlice(tracker, randomSlice(stream, name, stream.between(0, 1)));
      else tracker = withoutSlice(tracker, randomSlice(stream, name, stream.between(0, 1)));
    }
    const taken = takeChanges(tracker);
    ({ tracker } = taken);
    machine = write(machine, tracker, taken.changed, round * 2_000_000);
    expect(listing(machine)).toEqual(listing(write(newMachine(), tracker, new Set(), round * 2_000_000)));
  }
});
