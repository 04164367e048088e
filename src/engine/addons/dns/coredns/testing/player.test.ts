import { describe, expect, it } from 'vitest';
import { playCoredns } from './player.ts';

const record = (data: string) => ({ name: 'web.default.svc.cluster.local.', type: 'A', ttl: 5, data });
const flags = { aa: true, tc: false, rd: true, ra: false, ad: false, cd: false };
const query = (data: string) => ({
  name: 'web.default.svc.cluster.local.',
  type: 'A',
  rcode: 'NOERROR',
  flags,
  answer: [record(data)],
  authority: [],
  additional: [],
});

describe('the player of recordings', () => {
  it('counts a case a query, and keeps what differs', () => {
    const recording = {
      corefile: '. {\n  kubernetes cluster.local\n}\n',
      cluster: {
        namespaces: ['default'],
        services: [
          {
            apiVersion: 'v1',
            kind: 'Service',
            metadata: { name: 'web', namespace: 'default' },
            spec: { clusterIP: '10.96.0.7', ports: [{ port: 80 }] },
          },
        ],
        endpointSlices: [],
      },
      queries: [query('10.96.0.7'), query('10.96.0.8'), query('10.96.0.9')],
      unstable: ['2'],
    };
    const { total, misses } = playCoredns(JSON.stringify(recording));
    expect([total, misses.map(({ id }) => id)]).toEqual([2, ['1']]);
  });

  it('counts as missed what a Corefile that is not understood keeps from being asked', () => {
    const recording = { corefile: '. {\n  rewrite name a b\n}\n', queries: [query('10.96.0.7')] };
    const { total, misses } = playCoredns(JSON.stringify(recording));
    expect([total, misses[0]?.got]).toEqual([
      1,
      expect.stringContaining("plugin 'rewrite' is not simulated"),
    ]);
  });

  it('leaves out what holds no queries', () => {
    expect(playCoredns('{"corefile": ". {\\n  errors\\n}\\n", "events": [{"atMs": 9}]}').total).toBe(0);
  });
});
