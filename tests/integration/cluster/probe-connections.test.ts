import { describe, expect, it } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';
import type { Event } from '../../../src/kube/types/event.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';

const NGINX = 'nginx:1.27';
const IDLE = { image: 'busybox:1.36', command: ['sleep', '3600'] };
const AGNHOST = 'registry.k8s.io/e2e-test-images/agnhost:2.53';

const SITE = `
server {
  listen 80;
  location = /moved { return 302 /gone; }
  location = /away { return 302 http://example.com/; }
  location = /loop { return 302 /loop; }
  location = /db { proxy_pass http://10.96.0.77/; }
  location = /ok { return 200 ok; }
}
server { listen 80; server_name admin.test; return 200 admin; }
server { listen 127.0.0.1:81; return 200 private; }
server { listen 8443 ssl; ssl_certificate /run/secrets/kubernetes.io/serviceaccount/ca.crt; return 200 secret; }
`;

const configured = { image: NGINX, volumeMounts: [{ name: 'site', mountPath: '/etc/nginx/conf.d' }] };
const http = (httpGet: object, container: object = configured) => ({
  ...container,
  readinessProbe: { periodSeconds: 2, httpGet },
});
const exec = (script: string, container: object = IDLE) => ({
  ...container,
  readinessProbe: { periodSeconds: 2, exec: { command: ['sh', '-c', script] } },
});

/** Each container with a part of the message that its probe fails with, or null if it becomes ready. */
const CASES: Readonly<Record<string, readonly [object, string | null]>> = {
  'tls-to-plain': [http({ port: 80, scheme: 'HTTPS' }), 'http: server gave HTTP response to HTTPS client'],
  'plain-to-tls': [http({ port: 8443 }), 'statuscode: 400'],
  'tls-to-tls': [http({ port: 8443, scheme: 'HTTPS' }), null],
  'host-header': [http({ port: 80, httpHeaders: [{ name: 'Host', value: 'admin.test' }] }), null],
  'redirect-to-404': [http({ port: 80, path: '/moved' }), 'statuscode: 404'],
  'redirect-away': [http({ port: 80, path: '/away' }), null],
  'redirect-loop': [http({ port: 80, path: '/loop' }), 'stopped after 10 redirects'],
  'bound-to-loopback': [http({ port: 81 }), ':81: connect: connection refused'],
  'python-on-loopback': [
    http(
      { port: 8000 },
      { image: 'python:3.12', command: ['python', '-m', 'http.server', '--bind', '127.0.0.1'] },
    ),
    'connection refused',
  ],
  'localhost-is-the-node': [
    http({ port: 80, path: '/ok', host: 'localhost' }),
    'dial tcp 127.0.0.1:80: connect: connection refused',
  ],
  'service-name-as-host': [http({ port: 80, host: 'db' }), 'lookup db on 192.0.2.254:53: no such host'],
  'cluster-ip-as-host': [http({ port: 80, host: '10.96.0.77' }), null],
  'page-calls-a-service': [http({ port: 80, path: '/db' }), null],
  'unknown-port-name': [
    http({ port: 'web' }),
    'errored and resulted in unknown state: strconv.Atoi: parsing "web"',
  ],
  'grpc-to-http': [
    { image: NGINX, readinessProbe: { grpc: { port: 80 } } },
    'timeout: failed to connect service',
  ],
  'grpc-to-grpc': [
    { image: AGNHOST, args: ['grpc-health-checking'], readinessProbe: { grpc: { port: 5000 } } },
    null,
  ],
  'wget-missing-name': [exec('wget -qO- http://nowhere'), "bad address 'nowhere'"],
  'wget-a-service': [exec('wget -qO- http://db'), null],
  'nc-closed-port': [exec('nc -z -w 5 db 5432'), 'command timed out'],
  'curl-on-loopback': [exec('curl -sf localhost:81', configured), null],
  'curl-own-server': [exec('curl -sf localhost', { image: NGINX }), null],
  'counts-in-a-file': [exec('echo x >> /tmp/runs; test $(wc -l < /tmp/runs) -ge 3'), null],
  'waits-for-the-clock': [
    exec('test $(date +%s) -gt $(( $(cat /tmp/t) + 5 ))', {
      ...IDLE,
      command: ['sh', '-c', 'date +%s > /tmp/t; sleep 3600'],
    }),
    null,
  ],
};

const podOf = (name: string, container: object) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { app: name } },
  spec: {
    containers: [{ name: 'main', ...container }],
    volumes: [{ name: 'site', configMap: { name: 'site' } }],
  },
});

const hook = (httpGet: object) => ({ image: NGINX, lifecycle: { postStart: { httpGet } } });

const MANIFESTS = [
  { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'site' }, data: { 'site.conf': SITE } },
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'db' },
    spec: { clusterIP: '10.96.0.77', selector: { app: 'db' }, ports: [{ port: 80 }] },
  },
  podOf('db', { image: NGINX }),
  podOf('hook-404', hook({ port: 80, path: '/warm-up' })),
  podOf('hook-tls', hook({ port: 80, scheme: 'HTTPS' })),
  podOf('hook-refused', hook({ port: 81 })),
  podOf('no-such-program', {
    ...IDLE,
    livenessProbe: { periodSeconds: 2, exec: { command: ['healthcheck'] } },
  }),
  ...Object.entries(CASES).map(([name, [container]]) => podOf(name, container)),
];

describe('probes and hooks', () => {
  const { timeline, apply, wait, list, type } = terminal('standard+dns');
  apply(MANIFESTS.map((one) => JSON.stringify(one)).join('\n---\n'));
  wait(70);
  const statuses = () =>
    new Map(list<Pod>('pods').map(({ metadata, status }) => [metadata.name, status?.containerStatuses?.[0]]));
  const first = statuses();
  const events = list<Event>('events');
  const warningsOf = (name: string) =>
    events
      .filter((event) => event.involvedObject.name === name && event.type === 'Warning')
      .map(({ reason, message }) => `${reason} ${message}`)
      .join('\n');

  it.each(Object.entries(CASES))('%s', (name, [, message]) => {
    expect(first.get(name), warningsOf(name)).toMatchObject({
      ready: message === null,
      state: { running: {} },
    });
    if (message !== null) expect(warningsOf(name)).toContain(message);
  });

  it('warns about a redirect to another host', () => {
    expect(warningsOf('redirect-away')).toContain(
      'ProbeWarning Readiness probe warning: Probe terminated redirects',
    );
  });

  it('does not restart a container whose liveness probe cannot be run', () => {
    expect(warningsOf('no-such-program')).toMatch(/Liveness probe errored .* executable file not found/);
    expect(first.get('no-such-program')?.restartCount).toBe(0);
  });

  it('fails an httpGet hook only if it gets no response', () => {
    expect(warningsOf('hook-404')).toBe('');
    expect(type('kubectl logs hook-404')).toMatch(/"GET \/warm-up HTTP\/1.1" 404 .*kube-lifecycle/);
    expect(warningsOf('hook-tls')).toMatch(/^LifecycleHTTPFallback .* retry with HTTP succeeded$/);
    expect(warningsOf('hook-refused')).toContain('FailedPostStartHook');
  });

  it('repeats only the probes whose result can change', () => {
    const from = timeline.simulator.trace.size;
    wait(10);
    const trace = JSON.stringify(timeline.simulator.trace.events(from).filter(({ kind }) => kind === 'hop'));
    for (const name of ['tls-to-tls', 'curl-own-server']) expect(trace).not.toContain(name);
    for (const name of ['wget-a-service', 'page-calls-a-service']) expect(trace).toContain(name);
  });

  it("sends a probe's calls through NetworkPolicy, which does not apply to the Pod's own loopback", () => {
    const spec = { podSelector: {}, policyTypes: ['Ingress'] };
    apply(
      JSON.stringify({
        apiVersion: 'networking.k8s.io/v1',
        kind: 'NetworkPolicy',
        metadata: { name: 'deny' },
        spec,
      }),
    );
    wait(15);
    const now = statuses();
    const names = ['wget-a-service', 'page-calls-a-service', 'curl-on-loopback', 'tls-to-tls'];
    expect(names.map((name) => now.get(name)?.ready)).toEqual([false, false, true, true]);
    type('kubectl delete networkpolicy deny', 8);
    expect(statuses().get('wget-a-service')?.ready).toBe(true);
  });
});
