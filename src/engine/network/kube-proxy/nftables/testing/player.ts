/** Plays `kube-proxy/nftables`: what a kernel lists after kube-proxy has written, so writer and kernel are judged together. */
import type { Node } from '../../../../../kube/types/node.ts';
import type { Miss, Score } from '../../../../../kube/testing/vectors.ts';
import type { KubeObject } from '../../../../../kube/json/value.ts';
import type { KubeProxyConfiguration } from '../../configuration.ts';
import { Machine } from './machine.ts';

interface Phase {
  readonly about?: string;
  readonly objects: readonly KubeObject[];
  readonly rules: readonly string[];
  readonly rules6?: readonly string[];
}

interface Recording extends Phase {
  readonly id: string;
  readonly config: KubeProxyConfiguration;
  readonly node: Node;
  readonly phases?: readonly Phase[];
}

/** The recorded clusters' own; the objects of kind ServiceCIDR are not among the recorded ones. */
const SERVICE_CIDRS = ['10.96.0.0/16', 'fd00:96::/112'];
const PHASE_IN_US = 10_000_000;

function machineOf({ config, node }: Recording, family: 'ipv4' | 'ipv6'): Machine {
  const nodeIps = (node.status?.addresses ?? [])
    .filter(({ type }) => type === 'InternalIP')
    .map(({ address }) => address);
  return new Machine(family, config, {
    nodeName: node.metadata.name ?? '',
    nodeIps,
    podCidrs: node.spec.podCIDRs ?? [],
    interfaceAddresses: ['127.0.0.1', '::1', ...nodeIps],
  });
}

/** Only what differs, so that a miss can be read; all of it when only the order does. */
function difference(wanted: readonly string[], got: readonly string[]): Omit<Miss, 'id'> {
  const missing = wanted.filter((line) => !got.includes(line));
  const surplus = got.filter((line) => !wanted.includes(line));
  return missing.length + surplus.length === 0 ? { wanted, got } : { wanted: missing, got: surplus };
}

/** A phase is a case, whatever the number of its families. */
export function playNftables(text: string): Score {
  const recording = JSON.parse(text) as Recording;
  const phases = recording.phases ?? [recording];
  const machines = [machineOf(recording, 'ipv4'), machineOf(recording, 'ipv6')];
  const zone = recording.node.metadata.labels?.['topology.kubernetes.io/zone'];
  const misses: Miss[] = [];
  for (const [i, phase] of phases.entries()) {
    const nowUs = (i + 1) * PHASE_IN_US;
    const found = machines.flatMap((machine) => {
      machine.observe(phase.objects);
      machine.sync(nowUs, zone, SERVICE_CIDRS);
      const wanted = machine.family === 'ipv4' ? phase.rules : phase.rules6;
      const got = machine.list(nowUs);
      return wanted === undefined || got.join('\n') === wanted.join('\n') ? [] : [difference(wanted, got)];
    });
    if (found[0] !== undefined) misses.push({ id: `${recording.id} ${i + 1}`, ...found[0] });
  }
  return { total: phases.length, misses };
}
