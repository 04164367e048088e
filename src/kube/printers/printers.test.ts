import { describe, expect, it } from 'vitest';
import { parseTimeUs } from '../notation/time.ts';
import type { KubeObject } from '../json/value.ts';
import { printTable } from './print-table.ts';
import { tableOf } from './printers.ts';

const pod = (name: string): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'default', creationTimestamp: '2026-05-01T11:58:00Z', labels: { app: 'web' } },
  spec: { containers: [{ name: 'c', image: 'nginx' }], nodeName: 'node-0' },
  status: {
    phase: 'Running',
    podIP: '10.244.0.2',
    containerStatuses: [{ name: 'c', ready: true, restartCount: 0, state: { running: {} } }],
  },
});

describe('tables', () => {
  const nowUs = parseTimeUs('2026-05-01T12:00:00Z') as number;

  it('print as kubectl prints them', () => {
    const table = tableOf('', 'Pod', [pod('a'), pod('a-longer-name')], nowUs);
    expect(printTable(table)).toBe(
      'NAME            READY   STATUS    RESTARTS   AGE\na               1/1     Running   0          2m\na-longer-name   1/1     Running   0          2m\n',
    );
    expect(printTable(table, { noHeaders: true, showLabels: true, withNamespace: true }).split('\n')[0]).toBe(
      'default   a               1/1   Running   0     2m    app=web',
    );
  });

  it('show FlowSchemas in the order in which they are tried', () => {
    const schema = (name: string, matchingPrecedence: number): KubeObject => ({
      apiVersion: 'flowcontrol.apiserver.k8s.io/v1',
      kind: 'FlowSchema',
      metadata: { name, creationTimestamp: '2026-05-01T11:58:00Z' },
      spec: { priorityLevelConfiguration: { name: 'exempt' }, matchingPrecedence },
      status: { conditions: [{ type: 'Dangling', status: 'False' }] },
    });
    const { rows } = tableOf(
      'flowcontrol.apiserver.k8s.io',
      'FlowSchema',
      [schema('catch-all', 10_000), schema('probes', 2)],
      nowUs,
    );
    expect(rows.map(({ cells }) => cells)).toEqual([
      ['probes', 'exempt', 2, '<none>', '2m', 'False'],
      ['catch-all', 'exempt', 10_000, '<none>', '2m', 'False'],
    ]);
  });

  it('say of a request for a certificate how far it has come', () => {
    const request = (conditions: readonly object[], certificate?: string): KubeObject => ({
      apiVersion: 'certificates.k8s.io/v1',
      kind: 'CertificateSigningRequest',
      metadata: { name: 'jane', creationTimestamp: '2026-05-01T11:58:00Z' },
      spec: {
        signerName: 'kubernetes.io/kube-apiserver-client',
        username: 'admin',
        expirationSeconds: 86_400,
      },
      status: { conditions, certificate },
    });
    const states = [request([]), request([{ type: 'Approved' }], 'LS0t'), request([{ type: 'Denied' }])];
    const { rows } = tableOf('certificates.k8s.io', 'CertificateSigningRequest', states, nowUs);
    expect(rows.map(({ cells }) => cells.at(-1))).toEqual(['Pending', 'Approved,Issued', 'Denied']);
    expect(rows[0]?.cells.slice(2, 5)).toEqual(['kubernetes.io/kube-apiserver-client', 'admin', '24h']);
  });
});
