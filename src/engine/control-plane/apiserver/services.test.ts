import { describe, expect, test } from 'vitest';
import { STREAM_WORDS, streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import type { ApiService, IpAddress } from '../../../kube/types/administration.ts';
import type { Service } from '../../../kube/types/service.ts';
import type { HttpResponse } from '../../wires/http.ts';
import { pod, type Rig, rig } from './testing/rig.ts';

const SERVICES = '/api/v1/namespaces/default/services';

const ADDRESSES = '/apis/networking.k8s.io/v1/ipaddresses';

const itemsOf = <T>(answer: HttpResponse) => (answer.body as { readonly items: readonly T[] }).items;
/** Who holds which address, `kubernetes` left out, which has its own since the cluster began. */
function holders({ ask }: Rig): readonly string[] {
  return itemsOf<IpAddress>(ask('GET', ADDRESSES)).flatMap(({ metadata, spec }) =>
    spec?.parentRef?.name === 'kubernetes' ? [] : [`${metadata.name} ${spec?.parentRef?.name}`],
  );
}
const message = (answer: HttpResponse) => (answer.body as { readonly message?: string }).message ?? '';

const service = (name: string, spec: object) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name },
  spec,
});

describe('a Service', () => {
  test('gets an address, its family and ports of the nodes, and keeps them', () => {
    const { ask } = rig();
    const made = ask('POST', SERVICES, service('web', { type: 'NodePort', ports: [{ port: 80 }] }));
    const { spec, metadata } = made.body as Service;
    expect(spec.clusterIP).toMatch(/^10\.96\.\d+\.\d+$/);
    expect(spec).toMatchObject({
      clusterIPs: [spec.clusterIP],
      ipFamilies: ['IPv4'],
      ipFamilyPolicy: 'SingleStack',
    });
    expect(spec.ports?.[0]?.nodePort).toBeGreaterThanOrEqual(30_086);
    const again = ask('PUT', `${SERVICES}/web`, {
      ...service('web', { type: 'NodePort', ports: [{ port: 80 }] }),
      metadata: { name: 'web', resourceVersion: metadata.resourceVersion },
    });
    expect((again.body as Service).spec).toEqual(spec);
  });

  test('may go without an address', () => {
    const { ask } = rig();
    const made = ask(
      'POST',
      SERVICES,
      service('db', { clusterIP: 'None', selector: { app: 'db' }, ports: [{ port: 5432 }] }),
    );
    expect(made).toMatchObject({ code: 201, body: { spec: { clusterIPs: ['None'], ipFamilies: ['IPv4'] } } });
  });

  test('leaves address and ports behind when it becomes a name only', () => {
    const { ask } = rig();
    ask('POST', SERVICES, service('web', { type: 'NodePort', ports: [{ port: 80 }] }));
    const changed = ask('PATCH', `${SERVICES}/web`, {
      spec: { type: 'ExternalName', externalName: 'example.com' },
    });
    const { spec } = changed.body as Service;
    expect(changed.code).toBe(200);
    expect([spec.clusterIP, spec.clusterIPs, spec.ports?.[0]?.nodePort]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
  });
});

test('what is accepted with a doubt is answered with a warning', () => {
  const { ask } = rig();
  const made = ask('POST', SERVICES, service('web', { externalIPs: ['1.2.3.4'], ports: [{ port: 80 }] }));
  expect(made).toMatchObject({
    code: 201,
    warnings: ['spec.externalIPs is deprecated and may no longer be implemented in some clusters'],
  });
});

describe('an address of the cluster', () => {
  const web = (spec: object) => service('web', { ports: [{ port: 80 }], ...spec });

  test('is written down before its Service is, and given back with it', () => {
    const cluster = rig();
    const made = cluster.ask('POST', SERVICES, web({})).body as Service;
    expect(holders(cluster)).toEqual([`${made.spec.clusterIP} web`]);
    cluster.ask('DELETE', `${SERVICES}/web`);
    expect(holders(cluster)).toEqual([]);
  });

  test('is given back when its Service becomes a name only, and drawn anew when it is one again', () => {
    const cluster = rig();
    cluster.ask('POST', SERVICES, web({}));
    cluster.ask('PATCH', `${SERVICES}/web`, { spec: { type: 'ExternalName', externalName: 'a.example' } });
    expect(holders(cluster)).toEqual([]);
    const back = cluster.ask('PATCH', `${SERVICES}/web`, { spec: { type: 'ClusterIP' } }).body as Service;
    expect(holders(cluster)).toEqual([`${back.spec.clusterIP} web`]);
  });

  test('is not kept for a Service that exists already', () => {
    const cluster = rig();
    cluster.ask('POST', SERVICES, web({}));
    expect(cluster.ask('POST', SERVICES, web({})).code).toBe(409);
    expect(holders(cluster)).toHaveLength(1);
  });

  test('goes to one of two who ask for it at once', () => {
    const cluster = rig();
    const ids = ['a', 'b'].map((name) =>
      cluster.send('POST', SERVICES, service(name, { clusterIP: '10.96.7.7', ports: [{ port: 80 }] })),
    );
    cluster.run(1_000_000);
    const answers = ids.map((id) => cluster.heard(id)[0] as HttpResponse);
    expect(new Set(answers.map(({ code }) => code))).toEqual(new Set([201, 422]));
    expect(answers.map(message).join('')).toMatch(
      /^Service "[ab]" is invalid: spec.clusterIPs: Invalid value: \["10.96.7.7"\]: failed to allocate IP 10.96.7.7: provided IP is already allocated$/,
    );
    expect(holders(cluster)).toEqual([expect.stringMatching(/^10.96.7.7 [ab]$/)]);
  });

  test.each([
    ['10.97.0.1', 'the provided network does not match the current range'],
    ['10.96.0.0', 'the provided network does not match the current range'],
    ['10.96.255.255', 'the provided network does not match the current range'],
  ])('is not %s', (clusterIP, why) => {
    expect(message(rig().ask('POST', SERVICES, web({ clusterIP })))).toContain(why);
  });

  test('comes from a range that is ready', () => {
    const cluster = rig();
    const RANGES = '/apis/networking.k8s.io/v1/servicecidrs';
    const more = { apiVersion: 'networking.k8s.io/v1', kind: 'ServiceCIDR', metadata: { name: 'more' } };
    cluster.ask('POST', RANGES, { ...more, spec: { cidrs: ['10.200.0.0/28'] } });
    expect(cluster.ask('POST', SERVICES, web({ clusterIP: '10.200.0.3' })).code).toBe(201);
    const conditions = [{ type: 'Ready', status: 'False', reason: 'Terminating', message: '' }];
    cluster.ask('PATCH', `${RANGES}/more/status`, { status: { conditions } });
    const late = cluster.ask(
      'POST',
      SERVICES,
      service('late', { clusterIP: '10.200.0.4', ports: [{ port: 80 }] }),
    );
    expect(message(late)).toContain('does not match the current range');
  });

  test('is only a stand-in in a dry run, as ports of the nodes are', () => {
    const cluster = rig();
    const { spec } = cluster.ask('POST', `${SERVICES}?dryRun=All`, web({ type: 'NodePort' })).body as Service;
    expect([spec.clusterIP, spec.ports?.[0]?.nodePort]).toEqual(['10.96.0.0', 32_769]);
    expect(holders(cluster)).toEqual([]);
  });
});

test('the Endpoints of a Service go with it', () => {
  const { ask } = rig();
  ask('POST', SERVICES, service('web', { ports: [{ port: 80 }] }));
  const endpoints = '/api/v1/namespaces/default/endpoints';
  ask('POST', endpoints, { apiVersion: 'v1', kind: 'Endpoints', metadata: { name: 'web' } });
  ask('DELETE', `${SERVICES}/web`);
  expect(ask('GET', `${endpoints}/web`).code).toBe(404);
});

test('a port of the nodes for health checks is asked for in vain when another has it', () => {
  const { ask } = rig();
  const balancer = {
    type: 'LoadBalancer',
    externalTrafficPolicy: 'Local',
    healthCheckNodePort: 30_500,
    ports: [{ port: 80 }],
  };
  ask('POST', SERVICES, service('a', balancer));
  expect(ask('POST', SERVICES, service('b', balancer))).toMatchObject({
    code: 500,
    body: {
      reason: 'InternalError',
      message:
        'Internal error occurred: failed to allocate requested HealthCheck NodePort 30500: provided port is already allocated',
    },
  });
});

test('a status names places that a load balancer can have', () => {
  const { ask } = rig();
  const status = (ingress: object) =>
    ask('PATCH', `${SERVICES}/web/status`, { status: { loadBalancer: { ingress: [ingress] } } });
  ask('POST', SERVICES, service('web', { ports: [{ port: 80 }] }));
  expect(message(status({ ip: '1.2.3.4' }))).toContain("may only be used when `spec.type` is 'LoadBalancer'");
  ask('PATCH', `${SERVICES}/web`, { spec: { type: 'LoadBalancer' } });
  expect(message(status({ hostname: '1.2.3.4' }))).toContain('must be a DNS name, not an IP address');
  expect(status({ ip: '1.2.3.4' })).toMatchObject({
    code: 200,
    body: { status: { loadBalancer: { ingress: [{ ip: '1.2.3.4', ipMode: 'VIP' }] } } },
  });
});

describe('a proxy to a Service', () => {
  const { ask } = rig();
  const place = (ip: string, targetRef?: object) => ({
    addresses: [{ ip, targetRef }],
    ports: [{ name: 'http', port: 80 }],
  });
  ask('POST', SERVICES, service('web', { ports: [{ name: 'http', port: 80 }] }));

  test.each([
    ['web', 404, 'services "web" not found'],
    ['web:81', 503, 'no service port 81 found for service "web"'],
    ['ftp:web:80', 400, 'invalid service request "ftp:web:80"'],
  ])('%s is answered with %i: %s', (name, code, why) => {
    const answer = ask('GET', `${SERVICES}/${name}/proxy/`);
    expect([answer.code, message(answer)]).toEqual([code, why]);
  });

  test('goes to Pods only', () => {
    const path = '/api/v1/namespaces/default/endpoints';
    const endpoints = { apiVersion: 'v1', kind: 'Endpoints', metadata: { name: 'web' } };
    ask('POST', path, { ...endpoints, subsets: [place('1.2.3.4')] });
    expect(message(ask('GET', `${SERVICES}/web:80/proxy/`))).toBe(
      'no endpoints available for service "web:80"',
    );
    ask('POST', '/api/v1/namespaces/default/pods', pod('p'));
    ask('PATCH', '/api/v1/namespaces/default/pods/p/status', {
      status: { podIP: '10.1.1.1', podIPs: [{ ip: '10.1.1.1' }] },
    });
    const targetRef = { kind: 'Pod', name: 'p', namespace: 'default' };
    ask('PUT', `${path}/web`, { ...endpoints, subsets: [place('10.1.1.1', targetRef)] });
    expect(message(ask('GET', `${SERVICES}/web:80/proxy/`))).toContain('the proxy is not simulated');
  });
});

test('an API that another server has is not to be had when nothing answers there', () => {
  const { ask } = rig();
  const spec = {
    group: 'gone.example.com',
    version: 'v1',
    groupPriorityMinimum: 100,
    versionPriority: 10,
    service: { namespace: 'default', name: 'gone' },
  };
  const api = {
    apiVersion: 'apiregistration.k8s.io/v1',
    kind: 'APIService',
    metadata: { name: 'v1.gone.example.com' },
    spec,
  };
  const things = () => ask('GET', '/apis/gone.example.com/v1/things');
  expect(things()).toMatchObject({ code: 404, body: '404 page not found\n' });
  ask('POST', '/apis/apiregistration.k8s.io/v1/apiservices', api);
  expect(things()).toMatchObject({ code: 503, body: 'service unavailable\n' });
});

test('an APIService says how far the way to its server reaches', () => {
  const { ask, run } = rig();
  const available = () => {
    run(200_000);
    const { status } = ask('GET', '/apis/apiregistration.k8s.io/v1/apiservices/v1.far.example.com')
      .body as ApiService;
    return status?.conditions?.map(({ type, status: is, reason }) => `${type} ${is} ${reason}`);
  };
  ask('GET', '/apis');
  run(200_000);
  ask('POST', '/apis/apiregistration.k8s.io/v1/apiservices', {
    apiVersion: 'apiregistration.k8s.io/v1',
    kind: 'APIService',
    metadata: { name: 'v1.far.example.com' },
    spec: {
      group: 'far.example.com',
      version: 'v1',
      groupPriorityMinimum: 100,
      versionPriority: 100,
      service: { namespace: 'default', name: 'far' },
    },
  });
  expect(available()).toEqual(['Available False ServiceNotFound']);
  ask('POST', SERVICES, service('far', { ports: [{ port: 80, name: 'http' }] }));
  expect(available()).toEqual(['Available False ServicePortError']);
  ask('PATCH', `${SERVICES}/far`, { spec: { ports: [{ port: 443, name: 'https' }] } });
  expect(available()).toEqual(['Available False EndpointsNotFound']);
  const slices = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices';
  const slice = (ready: boolean) => ({
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name: 'far-1', labels: { 'kubernetes.io/service-name': 'far' } },
    addressType: 'IPv4',
    endpoints: [{ addresses: ['10.244.1.9'], conditions: { ready } }],
    ports: [{ name: 'https', port: 10_250 }],
  });
  ask('POST', slices, slice(false));
  expect(available()).toEqual(['Available False MissingEndpoints']);
  ask('PUT', `${slices}/far-1`, slice(true));
  // The endpoint is ready, but no server runs behind it.
  expect(available()).toEqual(['Available False FailedDiscoveryCheck']);
  ask('DELETE', `${SERVICES}/far`);
  expect(available()).toEqual(['Available False ServiceNotFound']);
});

/** Random requests, several at once, over few names, addresses and ports, so that they often meet. */
function disturb(cluster: Rig, seed: number): void {
  const words = new Int32Array(STREAM_WORDS);
  words.set(streamSeed(seed, 'services'));
  const random = new WordStream(words, 0);
  const specOf = () => ({
    ...random.pick([{}, {}, { clusterIP: `10.96.9.${random.between(1, 3)}` }, { clusterIP: 'None' }]),
    type: random.pick(['ClusterIP', 'NodePort', 'LoadBalancer', 'ExternalName']),
    externalName: 'a.example',
    ports: [{ port: 80, ...random.pick([{}, { nodePort: random.between(30_000, 30_003) }]) }],
  });
  for (let i = 0; i < 60; i += 1) {
    const name = random.pick(['a', 'b', 'c', 'd', 'e']);
    const path = `${SERVICES}/${name}`;
    const act = random.between(0, 5);
    if (act < 3) cluster.send('POST', SERVICES, service(name, specOf()));
    else if (act === 3) cluster.send('DELETE', path);
    else cluster.send('PATCH', path, { spec: { type: specOf().type, externalName: 'a.example' } });
    if (random.between(0, 2) === 0) cluster.run(200_000);
  }
  cluster.run(2_000_000);
}

test.each([1, 2, 3, 4, 5, 6])(
  'whatever is asked for, addresses and ports are held once, and by who has them (seed %i)',
  (seed) => {
    const cluster = rig();
    disturb(cluster, seed);
    const services = itemsOf<Service>(cluster.ask('GET', SERVICES));
    const held = services.flatMap(({ metadata, spec }) =>
      (spec.clusterIPs ?? []).flatMap((ip) => (ip === 'None' ? [] : [`${ip} ${metadata.name}`])),
    );
    const ports = services.flatMap(({ spec }) =>
      (spec.ports ?? []).flatMap(({ nodePort }) => nodePort ?? []),
    );
    expect(services.length).toBeGreaterThan(0);
    expect([...holders(cluster)].sort()).toEqual(held.sort());
    expect(new Set(ports).size).toBe(ports.length);
  },
);
