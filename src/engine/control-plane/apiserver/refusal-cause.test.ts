import { expect, test } from 'vitest';
import { tooOldResourceVersion } from '../../../kube/api/status.ts';
import type { RefusalCause, RefusalKind } from '../../../protocol/refusal-cause.ts';
import type { HttpRequest, HttpResponse } from '../../wires/http.ts';
import { causeOf } from './refusal-cause.ts';
import { pod, type Rig, rig } from './testing/rig.ts';
import type { Call, WebhookCall } from './types.ts';
import { verdictOf } from './webhooks/verdict.ts';

const SECOND = 1_000_000;
const HOME = '/api/v1/namespaces/default';
const PODS = `${HOME}/pods`;
const MAPS = `${HOME}/configmaps`;
const APPLY = { contentType: 'application/apply-patch+yaml' };
const WEBHOOKS = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations';

const configMap = (name: string, more: object = {}) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name },
  ...more,
});

const stored = (
  prefix: string,
  apiVersion: string,
  kind: string,
  more: object,
): readonly [string, unknown] => [
  `/registry/${prefix}/default/web`,
  { apiVersion, kind, metadata: { name: 'web', namespace: 'default', uid: prefix, generation: 1 }, ...more },
];

const quotaOf = (hard: object, used: object) =>
  stored('resourcequotas', 'v1', 'ResourceQuota', { spec: { hard }, status: { hard, used } });

const RUNNING = stored('pods', 'v1', 'Pod', {
  spec: { containers: [{ name: 'c', image: 'nginx' }], nodeName: 'node-1' },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
});

const BUDGET = stored('poddisruptionbudgets', 'policy/v1', 'PodDisruptionBudget', {
  spec: { selector: {} },
  status: { observedGeneration: 1, disruptionsAllowed: 0 },
});

const MISMATCHED = {
  metadata: { name: 'web' },
  spec: {
    selector: { matchLabels: { app: 'web' } },
    template: { ...pod('web'), metadata: { labels: { app: 'www' } } },
  },
};

const UNSERVED_WEBHOOK = {
  metadata: { name: 'check' },
  webhooks: [
    {
      name: 'check.example.com',
      admissionReviewVersions: ['v1'],
      sideEffects: 'None',
      clientConfig: { service: { namespace: 'default', name: 'absent' } },
      rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }],
    },
  ],
};

type Request = readonly [
  method: HttpRequest['method'],
  uri: string,
  body?: unknown,
  more?: Partial<HttpRequest>,
];

interface Case {
  readonly objects?: readonly (readonly [string, unknown])[];
  /** The last is refused. */
  readonly requests: readonly Request[];
  readonly data?: object;
}

const createMap: Request = ['POST', MAPS, configMap('a')];
const patchMap = (patch: object): Request => ['PATCH', `${MAPS}/a`, patch];

/** The other causes need a fault, a compaction or a webhook's reply, and have their own tests. */
const CASES: Readonly<
  Record<Exclude<RefusalKind, 'busy' | 'timeout' | 'expired' | 'webhook'>, readonly Case[]>
> = {
  authentication: [{ requests: [['GET', PODS, null, { credential: 'Bearer wrong' }]] }],
  authorization: [{ requests: [['GET', PODS, null, { credential: 'bob' }]] }],
  missing: [{ requests: [['DELETE', `${PODS}/web`]], data: { resource: 'pods', name: 'web' } }],
  noNamespace: [
    {
      requests: [['POST', '/api/v1/namespaces/shop/configmaps', configMap('a')]],
      data: { resource: 'namespaces', name: 'shop' },
    },
  ],
  exists: [{ requests: [createMap, createMap], data: { resource: 'configmaps', name: 'a' } }],
  conflict: [{ requests: [createMap, patchMap({ metadata: { resourceVersion: '1' } })] }],
  replaced: [{ requests: [createMap, ['PUT', `${MAPS}/a`, { metadata: { name: 'a', uid: 'other' } }]] }],
  owned: [
    {
      requests: [
        ['PATCH', `${MAPS}/a?fieldManager=one`, configMap('a', { data: { key: '1' } }), APPLY],
        ['PATCH', `${MAPS}/a?fieldManager=two`, configMap('a', { data: { key: '2' } }), APPLY],
      ],
      data: { fields: [{ path: 'data.key' }] },
    },
  ],
  unknownField: [
    {
      requests: [['POST', `${PODS}?fieldValidation=Strict`, pod('web', { size: 1 })]],
      data: { fields: [{ path: 'spec.size' }] },
    },
  ],
  wrongType: [
    {
      requests: [['POST', PODS, pod('web', { hostname: 7 })]],
      data: { fields: [{ path: 'spec.hostname', type: 'number' }] },
    },
  ],
  decoding: [{ requests: [['POST', PODS, configMap('a')]] }],
  required: [
    {
      requests: [['POST', PODS, pod('web', { containers: [{ name: 'c' }] })]],
      data: { fields: [{ path: 'spec.containers[0].image', isMissing: true }] },
    },
  ],
  invalid: [
    {
      requests: [['POST', MAPS, configMap('immutable_x')]],
      data: { fields: [{ path: 'metadata.name', isMissing: false }] },
    },
  ],
  immutable: [
    {
      requests: [
        ['POST', MAPS, configMap('a', { immutable: true })],
        patchMap({ metadata: { labels: { note: 'two words' } }, data: { key: '1' } }),
      ],
      data: { fields: expect.toSatisfy(([first]: readonly { path: string }[]) => first?.path === 'data') },
    },
  ],
  selector: [{ requests: [['POST', '/apis/apps/v1/namespaces/default/deployments', MISMATCHED]] }],
  quota: [
    {
      objects: [quotaOf({ pods: '2' }, { pods: '2' })],
      requests: [['POST', PODS, pod('web')]],
      data: {
        quota: 'web',
        limits: [{ resource: 'pods', used: '2', hard: '2', requested: '1' }],
        containers: [],
      },
    },
    {
      objects: [quotaOf({ cpu: '1' }, { cpu: '0' })],
      requests: [['POST', PODS, pod('web')]],
      data: { quota: 'web', limits: [{ resource: 'cpu', used: '0', hard: '1' }], containers: ['c'] },
    },
  ],
  podSecurity: [
    {
      requests: [
        ['PATCH', HOME, { metadata: { labels: { 'pod-security.kubernetes.io/enforce': 'restricted' } } }],
        ['POST', PODS, pod('web')],
      ],
    },
  ],
  admission: [
    { requests: [['POST', PODS, pod('web', { priorityClassName: 'absent' })]], data: { fields: [] } },
  ],
  webhookDown: [
    { requests: [['POST', WEBHOOKS, UNSERVED_WEBHOOK], createMap], data: { webhook: 'check.example.com' } },
  ],
  budget: [
    {
      objects: [RUNNING, BUDGET],
      requests: [['POST', `${PODS}/web/eviction`, { metadata: { name: 'web' } }]],
    },
  ],
  noNode: [
    {
      requests: [
        ['POST', PODS, pod('web')],
        ['POST', `${PODS}/web/exec?command=ls&stdout=true`],
      ],
    },
  ],
  unsupported: [{ requests: [['POST', MAPS, configMap('a'), { contentType: 'text/plain' }]] }],
  server: [{ requests: [['POST', MAPS, { metadata: { name: 'a', resourceVersion: '5' } }]] }],
  other: [{ requests: [['GET', `${HOME}/cakes`]] }],
};

const causesIn = ({ simulator }: Rig): readonly RefusalCause[] =>
  simulator.trace
    .events()
    .flatMap(
      (event) =>
        (event.kind === 'phase' && (event.data as { refusal?: RefusalCause } | undefined)?.refusal) || [],
    );

test.each(Object.entries(CASES).flatMap(([kind, cases]) => cases.map((one) => ({ kind, ...one }))))(
  'a refusal has the cause $kind',
  ({ kind, objects, requests, data }) => {
    const server = rig({ objects });
    server.run(SECOND);
    let response: HttpResponse | undefined;
    for (const request of requests) {
      response = server.ask(...request);
      server.run(SECOND / 10);
    }
    expect(causesIn(server)).toEqual([{ kind, ...data }]);
    expect(JSON.stringify(response)).not.toContain(`"kind":"${kind}"`);
  },
);

test('a request that gets no seat has the cause busy', () => {
  const server = rig();
  server.fault({ kind: 'delay', a: 'kube-apiserver/cp-1', b: 'etcd-1', delayInUs: 4 * SECOND });
  const credential = 'system:serviceaccount:kube-system:replicaset-controller';
  for (let i = 0; i < 400; i += 1) server.send('POST', PODS, pod(`web-${i}`), { credential });
  server.run(17 * SECOND);
  expect(causesIn(server)).toContainEqual({ kind: 'busy' });
});

test('a write without etcd has the cause timeout', () => {
  const server = rig();
  server.fault({ kind: 'crash', part: 'etcd-1' });
  server.run(1000);
  server.ask(...createMap);
  expect(causesIn(server)).toEqual([{ kind: 'timeout' }]);
});

test("a webhook's denial has the cause webhook, whatever its code, reason and message", () => {
  const webhook = 'check.example.com';
  const sent = { hook: { name: webhook }, note: { webhook } } as WebhookCall;
  const status = {
    code: 429,
    reason: 'BadRequest',
    message: 'exceeded quota: the object has been modified',
  } as const;
  const { refusal } = verdictOf({} as Call, sent, { response: { uid: '', allowed: false, status } });
  expect(refusal && causeOf(refusal, 'validating-admission')).toEqual({ kind: 'webhook', webhook });
});

test('a compacted revision has the cause expired', () => {
  expect(causeOf(tooOldResourceVersion(1, 70), 'etcd')).toEqual({ kind: 'expired' });
});
