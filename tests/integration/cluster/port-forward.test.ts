import { describe, expect, it } from 'vitest';
import { PORT_HEADER, TUNNEL_HEADER } from '../../../src/protocol/external-client.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';
import { EXTERNAL_RESPONSE_CODE } from '../../../src/engine/world/world.ts';

describe('kubectl port-forward in the terminal', () => {
  const { type, act, wait, timeline } = terminal();
  type('kubectl create deployment web --image=nginx:1.27');
  type('kubectl expose deployment web --port=8000 --target-port=80 --type=NodePort', 20);
  const STATUS = "-sS -m 3 -o /dev/null -w '%{http_code}\\n'";

  it('serves curl and wget from the background, until it is killed', () => {
    expect(type('kubectl port-forward svc/web 8080:8000 &')).toContain(
      'Forwarding from 127.0.0.1:8080 -> 80\nForwarding from [::1]:8080 -> 80',
    );
    expect(type(`curl ${STATUS} localhost:8080/missing`)).toBe('Handling connection for 8080\n404');
    expect(type('wget -q localhost:8080; grep -c "Welcome to nginx" index.html')).toMatch(/\n2$/);
    expect(type('kubectl port-forward deploy/web 8080:80')).toMatch(
      /address already in use[^]*requested ports: \[\{8080 80\}\]$/,
    );
    type('kill %1');
    expect(type('curl -sS localhost:8080')).toContain('curl: (7) Failed to connect to localhost port 8080');
  });

  it('runs in the foreground until Ctrl-C, and serves another session', () => {
    const [, port] = /127.0.0.1:(\d{5}) -> 80/.exec(type('kubectl port-forward deploy/web :80')) ?? [];
    const from = timeline.simulator.trace.size;
    for (const action of [
      { line: `curl ${STATUS} localhost:${port}` },
      {},
      { line: `curl ${STATUS} localhost:${port}` },
    ]) {
      act(
        action.line
          ? { kind: 'kubectl', session: 'other', line: action.line }
          : { kind: 'interrupt', session: 't1' },
      );
      wait(1);
    }
    const printed = timeline.simulator.trace
      .events(from)
      .flatMap((event) =>
        event.kind === 'log' && event.source === 'other' && event.stream === 'stdout' ? [event.text] : [],
      );
    expect(printed).toEqual(['200', '000']);
  });

  it('exits when nothing listens in the Pod', () => {
    const output = type('kubectl port-forward deploy/web 9000:81 & sleep 1; curl -sS localhost:9000', 3);
    expect(output).toMatch(/an error occurred forwarding 9000 -> 81: .*connection refused/);
    expect(output).toContain('error: lost connection to pod');
    expect(output).toContain('curl: (52) Empty reply from server');
  });

  it('needs the permission for pods/portforward', () => {
    type('kubectl create rolebinding reader --clusterrole=view --user=jane');
    expect(type('kubectl port-forward deploy/web 80 --as=jane')).toMatch(
      /^error: error upgrading connection: .*"pods\/portforward"/,
    );
  });

  it('reaches node ports with curl, but no cluster IP or Service name', () => {
    const field = (path: string) => `$(kubectl get svc web -o jsonpath='{.spec.${path}}')`;
    expect(type(`curl ${STATUS} 192.0.2.10:${field('ports[0].nodePort')}`)).toBe('200');
    expect(type(`curl ${STATUS} ${field('clusterIP')}:8000`, 5)).toContain('curl: (28)');
    expect(type('curl web:8000')).toMatch(/Could not resolve host: web\n.*outside the cluster/);
  });

  it('says at once that a request cannot arrive, and suggests one that does', () => {
    const podIp = type("kubectl get pods -o jsonpath='{.items[0].status.podIP}'");
    const hint = type(`wget -qO- ${podIp} 2>/dev/null`, 0.5);
    expect(hint).toContain('outside the cluster');
    expect(type(/try: (.*)/.exec(hint)?.[1] ?? '', 2)).toContain('Welcome to nginx');
    expect(type('curl -s localhost:30080')).toContain("NodePort is open on the nodes' addresses");
    expect(type('curl -s 192.0.2.10:30999')).toBe('');
  });
});

it('forwards to every node when the API servers are behind a load balancer', () => {
  const { type } = terminal('ha');
  const nodes = [1, 2, 3];
  for (const n of nodes)
    type(`kubectl run web-${n} --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-${n}"}}'`, 10);
  for (const n of nodes) type(`kubectl port-forward web-${n} 800${n}:80 &`);
  for (const n of nodes) expect(type(`curl -sSI -m 1 localhost:800${n}`, 2)).toContain('200 OK');
});

describe('port forwarding for a client outside the simulation', () => {
  const { timeline, act, wait, type } = terminal();
  type('kubectl run web --image=nginx:1.27');
  type('kubectl run cache --image=redis:7', 20);
  let lastId = 0;

  /** Everything that the cluster has said to request `id`. */
  function messagesOf(id: number): readonly unknown[] {
    const { trace } = timeline.simulator;
    return trace
      .events(0)
      .flatMap((event) =>
        event.kind === 'note' && event.code === EXTERNAL_RESPONSE_CODE && event.params['request'] === id
          ? [trace.payloadOf(event.id)]
          : [],
      );
  }

  function send(pod: string, port = '', body = ''): number {
    lastId += 1;
    const headers = [[TUNNEL_HEADER, pod], ...(port === '' ? [] : [[PORT_HEADER, port]])] as [
      string,
      string,
    ][];
    const uri = `/api/v1/namespaces/default/pods/${pod}/portforward`;
    act({ kind: 'http', request: { id: lastId, method: 'POST', uri, headers, body } });
    wait(1);
    return lastId;
  }

  const GET = 'GET / HTTP/1.1\r\nHost: localhost:8080\r\n\r\n';
  const tunnel = send('web');

  it('carries a request to localhost in the Pod', () => {
    expect(messagesOf(tunnel)).toMatchObject([{ code: 200, body: null }]);
    expect(messagesOf(send('web', '80', GET))).toMatchObject([
      { code: 200, body: expect.stringMatching(/^HTTP\/1.1 200 OK\r\n[^]*Welcome to nginx/) },
    ]);
    expect(type('kubectl logs web --tail=1')).toMatch(/^127\.0\.0\.1 .*"GET \/ HTTP\/1.1" 200/);
  });

  it('reports a port on which nothing listens', () => {
    expect(messagesOf(send('web', '81', GET))).toMatchObject([
      { code: 502, body: expect.stringContaining('dial tcp4 127.0.0.1:81: connect: connection refused') },
    ]);
  });

  it('fails the next connection once the Pod is gone, even if its name is back', () => {
    type('kubectl delete pod web', 5);
    type('kubectl run web --image=nginx:1.27', 15);
    expect(messagesOf(send('web', '80', GET))).toMatchObject([
      { code: 502, body: expect.stringMatching(/network namespace for sandbox "\w+" is closed|not found/) },
    ]);
  });

  it('carries other protocols, and ends when the kubelet stops', () => {
    const id = send('cache');
    expect(messagesOf(send('cache', '6379', '*1\r\n$4\r\nPING\r\n'))).toMatchObject([{ body: '+PONG\r\n' }]);
    const node = type('kubectl get pod cache -o jsonpath={.spec.nodeName}');
    act({ kind: 'fault', fault: { kind: 'stop', part: `kubelet/${node}` } });
    wait(1);
    expect(messagesOf(id).at(-1)).toMatchObject({ kind: 'end' });
  });
});
