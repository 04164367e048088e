/** kube-proxy in its DaemonSet's Pod: it reads its configuration from the container's files, and writes a log. */
import { scanFlags } from '../../../base/getopt.ts';
import { microTimeText } from '../../../kube/notation/time.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { openFileSystem } from '../../os/files/open.ts';
import { createStore } from '../../os/files/store.ts';
import { type ClusterAddresses, connectionErrorOf, readKubeconfig } from '../../os/kubeconfig-file.ts';
import { readAsGo } from '../../os/machine-disk.ts';
import type { Context, Part } from '../../sim/part.ts';
import type { KubeProxyLaunch } from '../../wires/machine.ts';
import { encodeProgramOutput, OUTPUT_TIMER } from '../../wires/program.ts';
import { serviceAccountUserOf } from '../../os/service-account.ts';
import { type ConfigFile, parseConfigFile } from './config-file.ts';
import type { ProxyMode } from './configuration.ts';
import { createKubeProxy, idleState, startKubeProxy } from './kube-proxy.ts';
import type { KernelRequest } from './modes.ts';
import { sendUnchecked } from './sync-runner.ts';
import type { KubeProxyConfig, KubeProxyState } from './types.ts';

const PROXIER_LINES: Readonly<Record<ProxyMode, number>> = { iptables: 137, ipvs: 194, nftables: 254 };

type Startup = (ConfigFile & { readonly unreachable: string | undefined }) | { readonly error: string };

const notice = (text: string) => `(Kube Orrery: ${text})`;

function klog(severity: 'I' | 'E', source: string, text: string, context: Context): string {
  const time = microTimeText(context.nowUs, context.epochSeconds);
  return `${severity}${time.slice(5, 7)}${time.slice(8, 10)} ${time.slice(11, 26)}       1 ${source}] ${text}`;
}

function writeLog({ runtime, container }: KubeProxyLaunch, lines: readonly string[], context: Context): void {
  const output = { container, by: context.self, stream: 'stderr', text: lines.join('\n') } as const;
  context.stir(runtime, `${OUTPUT_TIMER}/${context.self}`, encodeProgramOutput(output));
}

function readStartup(launch: KubeProxyLaunch, addresses: ClusterAddresses): Startup {
  const [, path] = scanFlags(launch.argv).findLast(([name]) => name === 'config') ?? [];
  if (!path) return { error: 'kube-orrery: kube-proxy without --config is not simulated' };
  const files = openFileSystem(createStore(new Map(Object.entries(launch.files))));
  const text = readAsGo(files, path);
  if (typeof text !== 'string') return { error: `failed complete: ${text.error}` };
  const parsed = parseConfigFile(text);
  if ('error' in parsed) return parsed;
  const kubeconfig = parsed.configuration.clientConnection?.kubeconfig;
  if (kubeconfig === undefined)
    return { error: 'kube-orrery: kube-proxy without clientConnection.kubeconfig is not simulated' };
  const found = readKubeconfig(files, kubeconfig);
  if ('error' in found) return found;
  const error = connectionErrorOf(found.server, addresses);
  return { ...parsed, unreachable: error && `Get "${found.server}/api/v1/nodes": ${error}` };
}

/** The chains through which packets reach the rules of the iptables and IPVS modes. */
const ENTRY_CHAINS = {
  nat: ['KUBE-SERVICES', 'KUBE-POSTROUTING'],
  filter: ['KUBE-SERVICES', 'KUBE-EXTERNAL-SERVICES', 'KUBE-FORWARD', 'KUBE-IPVS-FILTER'],
};

/** Rules of the other backend would still match. Models platformCleanup in cmd/kube-proxy/app/server_linux.go. */
function cleanupRequests(previous: ProxyMode | undefined, mode: ProxyMode): readonly KernelRequest[] {
  if (previous === undefined || (previous === 'nftables') === (mode === 'nftables')) return [];
  const deleteTable = { kind: 'nft', lines: ['delete table ip kube-proxy'] };
  if (previous === 'nftables') return [deleteTable];
  return Object.entries(ENTRY_CHAINS).flatMap(([table, chains]) =>
    chains.map((chain) => ({ kind: 'iptables', family: 'ipv4', arguments: ['-t', table, '-F', chain] })),
  );
}

function start(
  config: KubeProxyConfig,
  addresses: ClusterAddresses,
  previous: ProxyMode | undefined,
  launch: KubeProxyLaunch,
  context: Context,
): KubeProxyState {
  const startup = readStartup(launch, addresses);
  // A process that writes no rules leaves those of the previous mode.
  const idle = () => idleState({ ...config, configuration: { mode: previous } });
  if ('error' in startup) {
    const text = `"command failed" err=${JSON.stringify(startup.error)}`;
    writeLog(launch, [klog('E', 'run.go:72', text, context)], context);
    context.exit(1);
    return idle();
  }
  if (startup.unreachable !== undefined) {
    const text = `"Failed to watch" err=${JSON.stringify(`failed to list *v1.Node: ${startup.unreachable}`)}`;
    writeLog(launch, [klog('E', 'reflector.go:227', text, context)], context);
    return idle();
  }
  const user = serviceAccountUserOf(launch);
  const state = startKubeProxy({ ...config, configuration: startup.configuration, user }, context);
  const { mode } = state.proxy;
  const flags = scanFlags(launch.argv).flatMap(([name, value]) =>
    name === 'config' || (name === 'hostname-override' && value === config.nodeName) ? [] : [`--${name}`],
  );
  const lines = [
    klog('I', `server_linux.go:${PROXIER_LINES[mode]}`, `"Using ${mode} Proxier"`, context),
    ...[...flags, ...startup.ignored].map((name) => notice(`${name} is not simulated, and has no effect`)),
    notice('the map and the trace show what kube-proxy does; the rest of its log is left out'),
  ];
  writeLog(launch, lines, context);
  return sendUnchecked(state, cleanupRequests(previous, mode), context);
}

/** `keeper` is the node's container runtime. */
export function createKubeProxyInPod(
  config: KubeProxyConfig,
  keeper: PartId,
  addresses: ClusterAddresses,
): Part<KubeProxyState> {
  return {
    ...createKubeProxy(config),
    keeper,
    start: (previous, context, launch) =>
      start(config, addresses, previous as ProxyMode | undefined, launch as KubeProxyLaunch, context),
    survive: ({ proxy }) => proxy.mode,
  };
}
