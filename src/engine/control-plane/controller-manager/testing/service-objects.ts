import type { Node } from '../../../../kube/types/node.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Service, ServiceSpec } from '../../../../kube/types/service.ts';

export function aNode(name: string, zone?: string): Node {
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: zone === undefined ? {} : { 'topology.kubernetes.io/zone': zone } },
    spec: {},
    status: { allocatable: { cpu: '4' }, conditions: [{ type: 'Ready', status: 'True' }] },
  };
}

export interface PodOptions {
  readonly ip?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly node?: string;
  readonly ready?: boolean;
  readonly port?: number;
  readonly isLeaving?: boolean;
  readonly phase?: string;
}

/** A Pod with the port `http`; ready on `n1` with labels `app=web` unless wished otherwise. */
export function aPod(name: string, wishes: PodOptions = {}): Pod {
  const { ip = '10.0.0.1', labels = { app: 'web' }, node = 'n1', ready = true, port = 8080 } = wishes;
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      namespace: 'default',
      uid: `uid-of-${name}`,
      labels,
      ...(wishes.isLeaving ? { deletionTimestamp: '2026-05-01T12:00:00Z' } : {}),
    },
    spec: {
      nodeName: node,
      containers: [{ name: 'c', ports: [{ name: 'http', containerPort: port, protocol: 'TCP' }] }],
    },
    status: {
      phase: wishes.phase ?? 'Running',
      podIP: ip,
      podIPs: [{ ip }],
      conditions: [
        { type: 'Ready', status: ready ? 'True' : 'False', lastTransitionTime: '2026-05-01T11:00:00Z' },
      ],
    },
  };
}

/** A Service that leads port 80 to the port `http` of `app=web`. */
export function aService(name: string, spec: Partial<ServiceSpec> = {}): Service {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: {
      name,
      namespace: 'default',
      uid: `uid-of-${name}`,
      creationTimestamp: '2026-05-01T10:00:00Z',
    },
    spec: {
      clusterIP: '10.96.0.7',
      ipFamilies: ['IPv4'],
      ports: [{ port: 80, targetPort: 'http', protocol: 'TCP' }],
      selector: { app: 'web' },
      ...spec,
    },
  };
}
