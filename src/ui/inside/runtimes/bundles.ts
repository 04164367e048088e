/** The OCI bundles that a Pod's containers were created from, and the state of their processes. */
import type { EventId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { RuntimeDetail } from '../../../protocol/view-state.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { callLogOf } from './call-log.ts';
import type { RuntimeChain } from './runtime-chains.ts';

export interface Bundle {
  readonly name: string;
  readonly image: string;
  /** The `runc create` call, whose details have config.json. */
  readonly create: EventId;
  /** Its answer, whose details have the PID. */
  readonly answer: EventId | undefined;
  readonly state: 'creating' | 'created' | 'running' | 'exited';
}

export interface PodBundles {
  readonly pod: string;
  readonly node: string;
  /** `runc` or `crun`. */
  readonly tool: string;
  /** The latest of each container, the pause container first. */
  readonly bundles: readonly Bundle[];
}

const containerIdOf = ({ label }: HopEvent): string => label.slice(label.lastIndexOf(' ') + 1);

function bundlesOf(
  trace: TraceWindow,
  calls: readonly HopEvent[],
  runtime: RuntimeDetail,
  us: number,
): readonly Bundle[] {
  const bundles = new Map<string, Bundle>();
  for (const create of calls.filter(({ verb }) => verb === 'runc create')) {
    const id = containerIdOf(create);
    const container = runtime.containers.find((one) => id.startsWith(one.id));
    const record = container ?? runtime.sandboxes.find((one) => id.startsWith(one.id));
    if (record === undefined) continue;
    const { name = 'pause', image = 'pause' } = container ?? {};
    const answer = trace.byExchange(create.id).find(({ role, atUs }) => role === 'answer' && atUs <= us);
    const isStarted = calls.some((call) => call.verb === 'runc start' && containerIdOf(call) === id);
    const living = isStarted ? 'running' : answer ? 'created' : 'creating';
    const state = /^(Exited|NotReady)$/.test(record.state) ? 'exited' : living;
    bundles.set(container ? name : '', { name, image, create: create.id, answer: answer?.id, state });
  }
  return [...bundles.values()];
}

/** Without a Pod's key, takes the Pod whose container was created last. Null if there is none. */
export function podBundlesAt(
  trace: TraceWindow,
  chains: readonly RuntimeChain[],
  wanted: string,
  us: number,
): PodBundles | null {
  const chainOf = ({ to }: HopEvent) => chains.find(({ stations }) => stations.at(-1)?.part === to);
  const all = callLogOf(trace).ociCalls.filter((call) => call.atUs <= us && chainOf(call) !== undefined);
  const latest = all.findLast(({ subject }) => wanted === '' || subject === wanted);
  const chain = latest && chainOf(latest);
  const runtime = chain && trace.viewStateAt(chain.runtime, us)?.detail;
  if (latest === undefined || chain === undefined || runtime?.kind !== 'runtime') return null;
  const calls = all.filter(({ subject, to }) => subject === latest.subject && to === latest.to);
  const tool = chain.stations.at(-1)?.name ?? '';
  return { pod: latest.subject, node: chain.node, tool, bundles: bundlesOf(trace, calls, runtime, us) };
}

interface OciConfig {
  readonly process: { readonly args: readonly string[] };
  readonly linux: {
    readonly namespaces: readonly { readonly type: string; readonly path?: string }[];
    readonly resources: {
      readonly memory?: { readonly limit: number };
      readonly cpu?: { readonly quota: number; readonly period: number };
    };
  };
}

export interface BundleConfig {
  readonly command: string;
  readonly ownNamespaces: readonly string[];
  readonly joinedNamespaces: readonly string[];
  readonly limits: readonly string[];
}

export function bundleConfigOf(configJson: string): BundleConfig {
  const { process, linux } = JSON.parse(configJson) as OciConfig;
  const { memory, cpu } = linux.resources;
  const namespaces = (isJoined: boolean) =>
    linux.namespaces.flatMap(({ type, path }) => ((path !== undefined) === isJoined ? [type] : []));
  return {
    command: process.args.join(' '),
    ownNamespaces: namespaces(false),
    joinedNamespaces: namespaces(true),
    limits: [
      ...(memory ? [`memory ${Math.round(memory.limit / 2 ** 20)}Mi`] : []),
      ...(cpu ? [`cpu ${Math.round((cpu.quota / cpu.period) * 1000)}m`] : []),
    ],
  };
}
