/**
 * The runtime chain between a kubelet and a container's process, in worlds that show it: its components and
 * the links between them.
 */
import type { PartId } from '../../../protocol/ids.ts';
import type { LinkEntry } from '../../../protocol/update.ts';
import { createCriDockerd } from '../../node/cri-dockerd/cri-dockerd.ts';
import { createConmon } from '../../node/oci-tools/conmon.ts';
import { createDockersContainerd } from '../../node/oci-tools/containerd.ts';
import { createRunc } from '../../node/oci-tools/runc.ts';
import { createShim } from '../../node/oci-tools/shim.ts';
import type { RuntimeConfig } from '../../node/runtime/types.ts';
import { versionsOf } from './runtime-versions.ts';
import type { NodeSpec, RuntimeChain, Topology } from '../topology.ts';

type ChainComponent =
  'dockershim' | 'cri-dockerd' | 'dockerd' | 'containerd' | 'shim' | 'cri-o' | 'conmon' | 'runc';

const at = (station: ChainComponent, { name }: NodeSpec): PartId => `${station}/${name}`;

/** The part that has the containers' records, and what it is told besides what every runtime is. */
const RUNTIMES: Readonly<
  Record<RuntimeChain, { readonly name: RuntimeConfig['name']; readonly first: ChainComponent }>
> = {
  dockershim: { name: 'dockerd', first: 'containerd' },
  'cri-dockerd': { name: 'dockerd', first: 'containerd' },
  containerd: { name: 'containerd', first: 'shim' },
  'cri-o': { name: 'cri-o', first: 'conmon' },
};

export function runtimeConfigOfChain(
  node: NodeSpec,
  road: RuntimeChain,
  { liveRestore = false }: Topology,
): Pick<RuntimeConfig, 'id' | 'name' | 'tools' | 'liveRestore'> {
  const { name, first } = RUNTIMES[road];
  const tools = { first: at(first, node), runc: at('runc', node), version: versionsOf(node).runtime };
  return { id: at(name, node), name, tools, ...(name === 'dockerd' ? { liveRestore } : {}) };
}

/** Whom the kubelet asks over CRI. */
export const criServerOf = (node: NodeSpec, road: RuntimeChain): PartId =>
  at(road === 'dockershim' || road === 'cri-dockerd' ? road : RUNTIMES[road].name, node);

/** All stations but the runtime itself. */
export function runtimeChainParts(node: NodeSpec, road: RuntimeChain): readonly unknown[] {
  const machine = node.name;
  const own = (station: ChainComponent, below: ChainComponent | '') => ({
    id: at(station, node),
    machine,
    below: below === '' ? '' : at(below, node),
  });
  const runc = createRunc(own('runc', ''), road === 'cri-o' ? 'crun' : 'runc');
  if (road === 'cri-o') return [createConmon(own('conmon', 'runc')), runc];
  const shim = createShim(own('shim', 'runc'));
  if (road === 'containerd') return [shim, runc];
  const dockerd = at('dockerd', node);
  const kubelet = `kubelet/${machine}`;
  return [
    createCriDockerd({ id: at(road, node), kind: road, machine, kubelet, dockerd }),
    createDockersContainerd({ ...own('containerd', 'shim'), above: dockerd }),
    shim,
    runc,
  ];
}

export function runtimeChainLinks(node: NodeSpec, road: RuntimeChain): readonly LinkEntry[] {
  const link = (a: ChainComponent, b: ChainComponent, wire: LinkEntry['wire']) => ({
    a: at(a, node),
    b: at(b, node),
    wire,
  });
  const first: LinkEntry = { a: `kubelet/${node.name}`, b: criServerOf(node, road), wire: 'cri' };
  if (road === 'cri-o')
    return [
      first,
      link('cri-o', 'conmon', 'exec'),
      link('conmon', 'runc', 'exec'),
      link('cri-o', 'runc', 'exec'),
    ];
  const last = [link('containerd', 'shim', 'task'), link('shim', 'runc', 'exec')];
  if (road === 'containerd') return [first, ...last];
  return [first, link(road, 'dockerd', 'docker'), link('dockerd', 'containerd', 'task'), ...last];
}
