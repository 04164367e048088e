/** Credentials and streams with the real kubectl, against both `npm run serve` and the open page. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { waitForWorld } from '../scripts/browser/moments.ts';
import { type KubectlServer, startServer } from './support/real-kubectl.ts';
import { expect, test } from './support/test-fixture.ts';

const CURL = "curl --silent --show-error --noproxy '*'";
const ROBOT = 'system:serviceaccount:default:robot';

let server: KubectlServer;
const run = (script: string) => server.sh(script).end;

test.afterEach(() => server.stop());

async function startPod(): Promise<void> {
  expect(
    await run('kubectl run web --image=nginx:1.27; kubectl wait --for=condition=Ready pod/web --timeout=3m'),
  ).toContain('condition met');
}

async function checkTokens(): Promise<void> {
  await run('kubectl create serviceaccount robot; kubectl create token robot > token');
  expect(await run('kubectl --token="$(cat token)" get secrets')).toContain(
    `Error from server (Forbidden): secrets is forbidden: User "${ROBOT}" cannot list resource "secrets"`,
  );
  expect(await run('kubectl --token=nonsense get secrets')).toBe(
    'error: You must be logged in to the server (Unauthorized)\n',
  );
  await run('kubectl config set-credentials robot --token="$(cat token)"');
  expect(await run('kubectl --user=robot auth whoami')).toContain(ROBOT);
}

/** kubectl uses plain SPDY when WebSockets are switched off, as older versions and k9s do. */
async function checkPortForward(hasWebSockets: boolean): Promise<void> {
  const tunnel = server.sh(
    `KUBECTL_PORT_FORWARD_WEBSOCKETS=${hasWebSockets} exec "$KUBECTL" port-forward --address 127.0.0.1 web :80 :81`,
  );
  const open = await tunnel.printed(/127\.0\.0\.1:\d+(?= -> 80)/);
  const closed = await tunnel.printed(/127\.0\.0\.1:\d+(?= -> 81)/);
  expect(await run(`${CURL} http://${open}/ http://${open}/missing`)).toMatch(
    /Welcome to nginx!.*404 Not Found/s,
  );
  await run(`${CURL} http://${closed}/`);
  expect(await tunnel.end).toMatch(/127\.0\.0\.1:81: connect: connection refused.*lost connection to pod/s);
}

test('npm run serve honours tokens, and serves port-forward, exec, cp, debug, proxy and top', async () => {
  server = await startServer('src/host/node/serve-main.ts', '--preset', 'nodes-1+metrics', '--speed', '10');
  await startPod();
  await checkTokens();
  await checkPortForward(true);
  await checkPortForward(false);

  const overSpdy = 'export KUBECTL_REMOTE_COMMAND_WEBSOCKETS=false';
  expect(await run(`${overSpdy}; echo hello | kubectl exec -i web -- cat`)).toBe('hello\n');
  const script = "sh -c 'echo first; sleep 20; echo second'";
  expect(await run(`kubectl run once --rm -i --restart=Never --image=busybox:1.37 -- ${script}`)).toMatch(
    /first\n.*second\npod "once" deleted/s,
  );

  const bytes = Buffer.from(Array.from({ length: 70_000 }, (_, i) => (i + (i >> 8) * i) % 256));
  writeFileSync(join(server.home, 'sent.bin'), bytes);
  await run('kubectl cp sent.bin web:/tmp/data.bin; kubectl cp web:/tmp/data.bin received.bin');
  expect(readFileSync(join(server.home, 'received.bin')).equals(bytes)).toBe(true);
  expect(await run("echo 'wget -qO- localhost' | kubectl debug -i web --image=busybox:1.37")).toContain(
    'Welcome to nginx!',
  );

  const proxy = await server.kubectl('proxy --port=0').printed(/127\.0\.0\.1:\d+(?=\n)/);
  expect(await run(`${CURL} http://${proxy}/api/v1/namespaces/default/pods/web`)).toContain('"kind": "Pod"');
  await expect.poll(() => run('kubectl top pod web')).toMatch(/^web +\d+m +\d+Mi/m);
});

test('the open page honours tokens and serves port-forward', async ({ page }) => {
  server = await startServer('scripts/cli/serve.ts');
  await page.goto(server.address);
  await waitForWorld(page);
  await page.evaluate(() => window.__orrery.playhead.setPace({ mode: 'ratio', speed: 1 }));
  await expect.poll(() => run('kubectl get nodes')).toContain('Ready');
  await startPod();
  await checkTokens();
  await checkPortForward(true);
});
