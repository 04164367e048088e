import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { type DnsMessage, queryOf } from '../../../wires/dns.ts';
import { messageSize } from '../../../wires/dns-size.ts';
import { pageAt } from './http-endpoints.ts';
import { Harness } from './testing/harness.ts';

const SECOND = 1_000_000;

const service = (name: string, spec: Readonly<Record<string, unknown>>) =>
  ({ apiVersion: 'v1', kind: 'Service', metadata: { name, namespace: 'default' }, spec }) as KubeObject;

const slice = (of: string, endpoints: readonly object[]) =>
  ({
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name: `${of}-1`, namespace: 'default', labels: { 'kubernetes.io/service-name': of } },
    addressType: 'IPv4',
    ports: [{ name: 'sql', port: 5432, protocol: 'TCP' }],
    endpoints,
  }) as unknown as KubeObject;

function stageWith(options: string, plugins = ''): Harness {
  const stage = new Harness(
    `. {\n  errors\n  kubernetes cluster.local in-addr.arpa {\n${options}\n  }\n${plugins}\n}\n`,
    ['10.244.0.2'],
    { 'www.example.com.': '192.0.2.80' },
  );
  stage.addNamespace('default');
  stage.apply(
    service('web', { clusterIP: '10.96.0.7', ports: [{ name: 'http', port: 80, protocol: 'TCP' }] }),
  );
  stage.apply(service('db', { clusterIP: 'None', ports: [{ name: 'sql', port: 5432, protocol: 'TCP' }] }));
  stage.apply(
    slice('db', [
      { addresses: ['10.244.0.21'], hostname: 'db-0' },
      { addresses: ['10.244.0.22'], targetRef: { kind: 'Pod', name: 'db-x7' } },
      { addresses: ['10.244.0.23'], conditions: { ready: false } },
    ]),
  );
  return stage;
}

interface Way {
  readonly size?: number;
  readonly transport?: 'udp' | 'tcp';
}

function ask(stage: Harness, name: string, type = 'A', { size, transport = 'udp' }: Way = {}): DnsMessage {
  const message = queryOf(
    {
      name,
      type,
      server: '',
      transport,
      ednsSizeInBytes: size ?? null,
      isAuthenticDataAsked: false,
      timeoutInUs: 0,
    },
    7,
  );
  return stage.ask({
    message,
    transport,
    client: { ip: '10.244.0.9', port: 40_000 },
    port: 53,
    receivedAtUs: stage.nowUs,
  }) as DnsMessage;
}

const said = ({ rcode, answers }: DnsMessage) =>
  `${rcode} ${answers
    .map(({ type, data }) => `${type} ${data}`)
    .sort()
    .join(', ')}`.trim();

describe('CoreDNS', () => {
  it('names Services, their endpoints and their ports', () => {
    const stage = stageWith('    endpoint_pod_names');
    const told = (name: string, type?: string) =>
      said(ask(stage, `${name}.default.svc.cluster.local.`, type));
    expect(told('web')).toBe('NOERROR A 10.96.0.7');
    expect(told('web', 'AAAA')).toBe('NOERROR');
    expect(told('nosuch')).toBe('NXDOMAIN');
    expect(told('db')).toBe('NOERROR A 10.244.0.21, A 10.244.0.22');
    expect(told('db-0.db')).toBe('NOERROR A 10.244.0.21');
    expect(told('db-x7.db')).toBe('NOERROR A 10.244.0.22');
    expect(told('_sql._tcp.db', 'SRV')).toBe(
      'NOERROR SRV 0 50 5432 db-0.db.default.svc.cluster.local., SRV 0 50 5432 db-x7.db.default.svc.cluster.local.',
    );
    expect(told('_sql._udp.db', 'SRV')).toBe('NXDOMAIN');
    expect(said(ask(stage, '21.0.244.10.in-addr.arpa.', 'PTR'))).toBe(
      'NOERROR PTR db-0.db.default.svc.cluster.local.',
    );
  });

  it('names only Pods that there are when they are to be verified', () => {
    const stage = stageWith('    pods verified');
    const pod = (phase: object) =>
      ({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name: 'a', namespace: 'default', ...phase },
        spec: { containers: [] },
        status: { podIP: '10.244.0.30' },
      }) as KubeObject;
    const told = () => said(ask(stage, '10-244-0-30.default.pod.cluster.local.'));
    expect(told()).toBe('NXDOMAIN');
    stage.apply(pod({}));
    expect(told()).toBe('NOERROR A 10.244.0.30');
    stage.apply(pod({ deletionTimestamp: '2027-01-15T08:00:00Z' }));
    expect(told()).toBe('NXDOMAIN');
  });

  it('follows an ExternalName through the name server behind it', () => {
    const stage = stageWith('', '  forward . 192.0.2.1');
    stage.apply(service('out', { type: 'ExternalName', externalName: 'www.example.com' }));
    expect(said(ask(stage, 'out.default.svc.cluster.local.'))).toBe(
      'NOERROR A 192.0.2.80, CNAME www.example.com.',
    );
    expect(stage.server.forwarding).toBe(0);
  });

  it('keeps an answer as long as it lives, and no more answers than it may', () => {
    const stage = stageWith('    ttl 10', '  cache {\n    success 20\n  }');
    expect(said(ask(stage, 'web.default.svc.cluster.local.'))).toBe('NOERROR A 10.96.0.7');
    stage.remove('service default/web');
    stage.nowUs = 9 * SECOND;
    expect(ask(stage, 'web.default.svc.cluster.local.').answers[0]?.ttlInSeconds).toBe(1);
    stage.nowUs = 10 * SECOND;
    expect(said(ask(stage, 'web.default.svc.cluster.local.'))).toBe('NXDOMAIN');
    for (let i = 0; i < 60; i += 1) ask(stage, 'db.default.svc.cluster.local.', 'A', { size: 512 + i });
    for (let i = 0; i < 60; i += 1) {
      stage.apply(service(`s${i}`, { clusterIP: `10.96.1.${i}`, ports: [{ port: 80 }] }));
      ask(stage, `s${i}.default.svc.cluster.local.`);
    }
    expect(stage.server.caches.get('0')?.success.size).toBe(20);
  });

  it('cuts an answer to the room that there is, and says so', () => {
    const stage = stageWith('');
    const endpoints = Array.from({ length: 90 }, (_, i) => ({ addresses: [`10.244.1.${i}`] }));
    stage.apply(slice('db', endpoints));
    for (const size of [512, 700, 1232, 4096]) {
      const reply = ask(stage, 'db.default.svc.cluster.local.', 'SRV', { size });
      expect(messageSize(reply)).toBeLessThanOrEqual(size);
      expect(reply.isTruncated).toBe(reply.answers.length + reply.additionals.length < 180);
    }
    expect(ask(stage, 'db.default.svc.cluster.local.', 'SRV', { transport: 'tcp' }).answers).toHaveLength(90);
  });

  it('answers from hosts in front of everything else, and counts', () => {
    const stage = stageWith(
      '',
      '  prometheus\n  hosts {\n    192.0.2.9 own.example.com\n    fallthrough\n  }\n  forward . 192.0.2.1',
    );
    expect(said(ask(stage, 'own.example.com.'))).toBe('NOERROR A 192.0.2.9');
    expect(said(ask(stage, 'www.example.com.'))).toBe('NOERROR A 192.0.2.80');
    expect(said(ask(stage, '9.2.0.192.in-addr.arpa.', 'PTR'))).toBe('NOERROR PTR own.example.com.');
    expect(pageAt(stage.server, false, 9153, '/metrics')?.body).toContain(
      'coredns_dns_requests_total{family="1",proto="udp",server="dns://:53",type="A",view="",zone="."} 2\n',
    );
  });

  it('walks over no list to answer a question', () => {
    const stage = stageWith('', '  forward . 192.0.2.1');
    const { cluster } = stage.server;
    const walks = new Set<string | symbol>([Symbol.iterator, 'keys', 'values', 'range']);
    const unwalkable = <T extends object>(map: T): T =>
      new Proxy(map, {
        get: (target, property) => {
          if (walks.has(property)) throw new Error(`walked by ${String(property)}`);
          const value: unknown = Reflect.get(target, property);
          return typeof value === 'function' ? (value.bind(target) as unknown) : value;
        },
      });
    const maps = Object.entries(cluster).map(([name, map]) => [
      name,
      typeof map === 'object' ? unwalkable(map as object) : (map as unknown),
    ]);
    stage.server = { ...stage.server, cluster: Object.fromEntries(maps) as typeof cluster };
    const names = ['web', 'db', 'db-0.db', 'nosuch', '_sql._tcp.db'];
    for (const type of ['A', 'AAAA', 'SRV', 'TXT', 'CNAME', 'NS'])
      for (const name of names)
        expect(ask(stage, `${name}.default.svc.cluster.local.`, type).isResponse).toBe(true);
    expect(said(ask(stage, '7.0.96.10.in-addr.arpa.', 'PTR'))).toContain('web.default');
    expect(said(ask(stage, 'cluster.local.', 'NS'))).toContain('NS ns.dns.cluster.local.');
  });
});
