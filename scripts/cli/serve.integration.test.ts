import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { TabBridge } from '../../src/host/node/tab/tab-bridge.ts';
import { TabEndpoint } from '../../src/host/node/tab/tab-endpoint.ts';
import { sendRandom, sendRaw } from '../../src/host/node/testing/raw-requests.ts';
import { serve } from './serve.ts';

describe.each([
  ['with the kubectl bridge', new TabEndpoint(new TabBridge(() => []))],
  ['without the kubectl bridge', undefined],
])('the page server %s', (_, door) => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-serve-'));
  let server: Server;
  let url: string;

  beforeAll(async () => {
    const root = join(folder, 'dist');
    mkdirSync(root);
    writeFileSync(join(root, 'index.html'), '<head></head>');
    writeFileSync(join(root, 'large.js'), Buffer.alloc(4_000_000));
    writeFileSync(join(folder, 'my.lesson'), 'lesson');
    writeFileSync(join(folder, 'outside.txt'), 'not served');
    ({ server, url } = await serve(0, door, folder, root));
  });

  afterAll(() => {
    server.closeAllConnections();
    server.close();
    rmSync(folder, { recursive: true, force: true });
  });

  test.each([
    ['/', 200],
    ['//', 200],
    ['/my.lesson', 200],
    ['http://localhost/index.html', 200],
    ['/%23first-pod@5', 302],
    ['/index.html%3Fmode%3Dlearn%2523%E8%AF%BE@1', 302],
    ['/).', 302],
    ['/other%23first-pod@5', 404],
    ['//[', 404],
    ['/\\', 200],
    ['/..%2foutside.txt', 404],
    ['/..%5coutside.txt', 404],
    ['/index.html/x', 404],
    ['/%', 400],
    ['/%E4%B8', 400],
    ['/index.html%00', 400],
    ['/terminal/%zz', 400],
    ['http://localhost:99999/', 400],
    ['*', 400],
  ])('answers %s with %i', async (target, code) => {
    expect(await sendRaw(server, { target })).toBe(code);
  });

  test.each([
    ['gzip, deflate, br', 'gzip'],
    ['gzip;q=0.5', 'gzip'],
    ['gzip;q=0, identity', null],
    ['identity', null],
  ])('answers Accept-Encoding "%s" with the encoding %s', async (accepted, encoding) => {
    const response = await fetch(`${url}large.js`, { headers: { 'accept-encoding': accepted } });
    expect(response.headers.get('content-encoding')).toBe(encoding);
    expect((await response.arrayBuffer()).byteLength).toBe(4_000_000);
  });

  test('survives random requests', async () => {
    const logged = vi.spyOn(console, 'error');
    onTestFinished(() => logged.mockRestore());
    const prefixes = [
      '',
      '/',
      '/large.js',
      '/my.lesson',
      '/terminal/tab',
      '/terminal/orders',
      '/terminal/words',
    ];
    expect([...(await sendRandom(server, 1, 600, prefixes))]).toEqual(
      expect.arrayContaining([200, 400, 404]),
    );
    expect(await sendRaw(server, { target: '/' })).toBe(200);
    expect(logged.mock.calls).toEqual([]);
  });
});
