/** metrics-server as the program of a container: its flags say how often it asks. */
import type { PartId } from '../../../../protocol/ids.ts';
import { parseDurationUs } from '../../../../base/go/duration.ts';
import type { DynamicComponent, Part } from '../../../sim/part.ts';
import type { ServerConfig } from '../../../wires/program.ts';
import { serviceAccountUserOf } from '../../../os/service-account.ts';
import { createMetricsServer } from './metrics-server.ts';
import type { MetricsServerState } from './types.ts';

const RESOLUTION = '--metric-resolution=';
const DEFAULT_IN_US = 60_000_000;
/** It refuses to start with less. */
const LEAST_IN_US = 10_000_000;

/** `--metric-resolution` in microseconds, a minute when it is left out or no duration. */
export function resolutionOf(argv: readonly string[]): number {
  const text = argv.findLast((word) => word.startsWith(RESOLUTION))?.slice(RESOLUTION.length);
  const inUs = text === undefined ? undefined : parseDurationUs(text);
  return inUs === undefined ? DEFAULT_IN_US : Math.max(LEAST_IN_US, inUs);
}

export function createMetricsServerInContainer(
  { id, kind, config: given }: DynamicComponent,
  apiserver: PartId,
  kubelets: ReadonlyMap<string, PartId>,
  present: readonly PartId[] = [...kubelets.values()],
): Part<MetricsServerState> {
  const { machine, runtime, argv, files } = given as ServerConfig;
  const part = createMetricsServer({
    id,
    kind,
    machine,
    keeper: runtime,
    apiserver,
    credential: serviceAccountUserOf({ files }),
    kubelets,
    resolutionInUs: resolutionOf(argv),
  });
  const peers = [apiserver, ...present];
  return { ...part, joinedTo: peers.map((peer) => ({ peer, wire: 'http' })) };
}
