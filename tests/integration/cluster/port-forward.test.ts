import { describe, expect, it } from 'vitest';
import { PORT_HEADER, TUNNEL_HEADER } from '../../../src/protocol/external-client.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';
import { EXTERNAL_RESPONSE_CODE } from '../../../src/engine/world/world.ts';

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
