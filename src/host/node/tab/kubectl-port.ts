/** Opens the port through which real kubectl talks to the open tab. */
import type { ShellLine } from '../../../protocol/external-client.ts';
import { openApi } from '../api-server.ts';
import { kubeconfigLines, writeKubeconfig } from '../kubeconfig.ts';
import { TabBridge } from './tab-bridge.ts';
import { TabEndpoint } from './tab-endpoint.ts';

/** Opens a port that connects kubectl to the open tab. The page server must offer its requests to `door` first. */
export async function openKubectlPort(isPlainHttp: boolean): Promise<{
  readonly bridge: TabBridge;
  readonly door: TabEndpoint;
  readonly lines: readonly ShellLine[];
  readonly close: () => void;
}> {
  const bridge = new TabBridge(() => lines);
  const { server, access } = await openApi(bridge, 0, isPlainHttp);
  const lines = kubeconfigLines(writeKubeconfig(access));
  const close = () => {
    server.closeAllConnections();
    server.close();
  };
  return { bridge, door: new TabEndpoint(bridge), lines, close };
}
