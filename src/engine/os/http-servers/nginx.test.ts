import { expect, it } from 'vitest';
import { answerNginx } from './nginx.ts';
import { documentRootOf } from './types.ts';

it.each(['Host', 'host'])(
  "replaces the client's %s header with the upstream's name when it proxies",
  (header) => {
    const common = {
      root: '/',
      index: [],
      type: '',
      tries: [],
      connectInUs: 1,
      readInUs: 1,
      proxyTo: 'http://api:8080',
    };
    const headers = [
      [header, 'shop.example'],
      ['Accept', '*/*'],
    ] as const;
    const answer = answerNginx(
      {
        kind: 'nginx',
        servers: [{ port: 80, names: [], isDefault: true, common, locations: [] }],
        upstreams: [],
      },
      {
        request: { method: 'GET', host: 'shop.example', path: '/', headers, body: '' },
        client: { address: '10.244.1.5', port: 40_000 },
        address: '10.244.1.6',
        port: 80,
        hostname: 'web',
        clock: { nowUs: 0, epochSeconds: 0 },
        shelf: documentRootOf({}),
      },
    );
    const forwarded = answer.kind === 'pass-on' ? answer.to.request : undefined;
    expect(forwarded?.host).toBe('api:8080');
    expect(forwarded?.headers).toContainEqual(['Accept', '*/*']);
    expect(forwarded?.headers).not.toContainEqual([header, 'shop.example']);
  },
);
