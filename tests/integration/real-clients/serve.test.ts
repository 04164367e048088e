/** Credentials and streams with the real kubectl, against `npm run serve`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type KubectlServer, startServer } from './server.ts';
import { checkPortForward, checkTokens, CURL, startPod } from './checks.ts';

let server: KubectlServer;
const run = (script: string) => server.sh(script).end;

beforeAll(async () => {
  server = await startServer('src/host/node/serve-main.ts', '--preset', 'nodes-1+metrics', '--speed', '10');
  await startPod(server);
});
afterAll(() => server.stop());

test('a token authenticates its ServiceAccount, and an invalid token is rejected', () => checkTokens(server));

test.each(['WebSocket', 'SPDY'] as const)('port-forward works over %s', (protocol) =>
  checkPortForward(server, protocol),
);

test('exec works over SPDY, and run attaches until the container exits', async () => {
  const overSpdy = 'export KUBECTL_REMOTE_COMMAND_WEBSOCKETS=false';
  expect(await run(`${overSpdy}; echo hello | kubectl exec -i web -- cat`)).toBe('hello\n');
  const script = "sh -c 'echo first; sleep 20; echo second'";
  expect(await run(`kubectl run once --rm -i --restart=Never --image=busybox:1.37 -- ${script}`)).toMatch(
    /first\n.*second\npod "once" deleted/s,
  );
});

test('cp copies a binary file in both directions', async () => {
  const bytes = Buffer.from(Array.from({ length: 70_000 }, (_, i) => (i + (i >> 8) * i) % 256));
  writeFileSync(join(server.home, 'sent.bin'), bytes);
  await run('kubectl cp sent.bin web:/tmp/data.bin; kubectl cp web:/tmp/data.bin received.bin');
  expect(readFileSync(join(server.home, 'received.bin')).equals(bytes)).toBe(true);
});

test('debug, proxy and top reach a running Pod', async () => {
  expect(await run("echo 'wget -qO- localhost' | kubectl debug -i web --image=busybox:1.37")).toContain(
    'Welcome to nginx!',
  );
  const proxy = await server.kubectl('proxy --port=0').printed(/127\.0\.0\.1:\d+(?=\n)/);
  expect(await run(`${CURL} http://${proxy}/api/v1/namespaces/default/pods/web`)).toContain('"kind": "Pod"');
  await expect
    .poll(() => run('kubectl top pod web'), { timeout: 90_000, interval: 500 })
    .toMatch(/^web +\d+m +\d+Mi/m);
});
