/** Routes upgrade requests: `exec`, `attach` and `portforward`. */
import type { Duplex } from 'node:stream';
import { badRequest } from '../../../kube/api/status.ts';
import { endsExchange } from '../../../protocol/external-client.ts';
import type { Api, ApiRequest, Listener } from '../api.ts';
import { guarded } from '../http-server.ts';
import { serveAttach } from './attach.ts';
import { serveExec } from './exec.ts';
import { EXEC_PROTOCOLS, ExecConnection } from './exec-connection.ts';
import { PORT_FORWARD_PROTOCOLS, servePortForward } from './port-forward.ts';
import { negotiate, refuseUpgrade, type Upgrade } from './upgrade.ts';

const POD_STREAM = /^\/api\/v1\/namespaces\/[^/?]+\/pods\/[^/?]+\/(exec|attach|portforward)(?:\?|$)/;
const UNSUPPORTED = badRequest(
  'Kube Orrery upgrades connections only for exec, attach and portforward, with version 4 or 5 of the protocol',
);

/**
 * Cancels open requests when `socket` closes, and lets a failing listener end only that connection. Listeners
 * run later than the cluster delivers, because they send requests of their own, which must not re-enter it.
 */
function scopedTo(socket: Duplex, api: Api): Api {
  const open = new Set<() => void>();
  const cancelAll = () => {
    for (const cancel of open) cancel();
  };
  socket.on('close', guarded(socket, cancelAll));
  socket.on('end', () => socket.destroy());
  return {
    ask: (request, listener) => {
      if (socket.destroyed) return () => {};
      const deliver: Listener = (message) => {
        if (!open.has(cancel)) return;
        if (endsExchange(message)) open.delete(cancel);
        listener(message);
      };
      const cancelRequest = api.ask(request, (message) => setImmediate(guarded(socket, deliver), message));
      const cancel = () => {
        if (open.delete(cancel)) cancelRequest();
      };
      open.add(cancel);
      return cancel;
    },
  };
}

export function serveUpgrade(cluster: Api, sent: ApiRequest, upgrade: Upgrade): void {
  const subresource = POD_STREAM.exec(sent.uri)?.[1];
  const isForward = subresource === 'portforward';
  const protocol = negotiate(upgrade, isForward ? PORT_FORWARD_PROTOCOLS : EXEC_PROTOCOLS);
  if (subresource === undefined || protocol === undefined)
    return refuseUpgrade(upgrade.socket, 400, UNSUPPORTED);
  const api = scopedTo(upgrade.socket, cluster);
  // These streams need the `create` verb, even though a WebSocket handshake is a GET.
  const request = { ...sent, method: 'POST' };
  if (isForward) return servePortForward(api, request, upgrade, protocol);
  const client = new ExecConnection(upgrade, protocol, sent.uri);
  if (subresource === 'attach') serveAttach(api, request, client);
  else serveExec(api, request, client);
}
