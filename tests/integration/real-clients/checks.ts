/** Checks with the real kubectl that hold for `npm run serve` and for the open page. */
import { equal, match } from 'node:assert/strict';
import type { KubectlServer } from './server.ts';

export const CURL = "curl --silent --show-error --noproxy '*'";

export async function startPod({ sh }: KubectlServer): Promise<void> {
  const script =
    'kubectl run web --image=nginx:1.27; kubectl wait --for=condition=Ready pod/web --timeout=3m';
  match(await sh(script).end, /condition met/);
}

export async function checkTokens({ sh }: KubectlServer): Promise<void> {
  await sh('kubectl create serviceaccount robot; kubectl create token robot > token').end;
  match(
    await sh('kubectl --token="$(cat token)" get secrets').end,
    /Error from server \(Forbidden\): secrets is forbidden: User "system:serviceaccount:default:robot" cannot list resource "secrets"/,
  );
  equal(
    await sh('kubectl --token=nonsense get secrets').end,
    'error: You must be logged in to the server (Unauthorized)\n',
  );
  await sh('kubectl config set-credentials robot --token="$(cat token)"').end;
  match(await sh('kubectl --user=robot auth whoami').end, /system:serviceaccount:default:robot/);
}

/** Needs Pod `web`. Without WebSockets kubectl uses plain SPDY, as older versions and k9s do. */
export async function checkPortForward({ sh }: KubectlServer, protocol: 'WebSocket' | 'SPDY'): Promise<void> {
  const tunnel = sh(
    `KUBECTL_PORT_FORWARD_WEBSOCKETS=${protocol === 'WebSocket'} exec "$KUBECTL" port-forward --address 127.0.0.1 web :80 :81`,
  );
  const open = await tunnel.printed(/127\.0\.0\.1:\d+(?= -> 80)/);
  const closed = await tunnel.printed(/127\.0\.0\.1:\d+(?= -> 81)/);
  match(await sh(`${CURL} http://${open}/ http://${open}/missing`).end, /Welcome to nginx!.*404 Not Found/s);
  await sh(`${CURL} http://${closed}/`).end;
  match(await tunnel.end, /127\.0\.0\.1:81: connect: connection refused.*lost connection to pod/s);
}
