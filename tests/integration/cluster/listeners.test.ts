import { describe, expect, it } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';

const NGINX = { image: 'nginx:1.27' };
const NODE_1 = '192.0.2.10';
const python = (port: number, ...flags: string[]) => ({
  image: 'python:3.12',
  command: ['python', '-m', 'http.server', String(port), ...flags],
});

const podOf = (name: string, containers: readonly object[], spec: object = {}) =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: {
      restartPolicy: 'Never',
      containers: containers.map((one, i) => ({ name: `c${i}`, ...one })),
      ...spec,
    },
  });

/** A server, and what a second copy of it logs and exits with. */
const TWICE: Readonly<Record<string, readonly [object, string, number]>> = {
  nginx: [NGINX, 'bind() to 0.0.0.0:80 failed (98: Address already in use)', 1],
  apache: [{ image: 'httpd:2.4' }, '(98)Address already in use: AH00072', 1],
  redis: [{ image: 'redis:7' }, '*:6379: bind: Address already in use', 1],
  python: [python(8000), 'OSError: [Errno 98] Address already in use', 1],
  memcached: [{ image: 'memcached:1.6' }, 'failed to listen on TCP port 11211', 71],
  go: [
    { image: 'hashicorp/http-echo:1.0', args: ['-text=hi'] },
    'listen tcp :5678: bind: address already in use',
    1,
  ],
};

describe.each(['standard', 'standard+nftables'])('ports in %s', (preset) => {
  const { apply, wait, get, type } = terminal(preset);
  const isFull = preset === 'standard';
  const onHost = { hostNetwork: true, nodeName: 'node-2' };
  const published = { ...NGINX, ports: [{ containerPort: 80, hostPort: 8080 }] };
  apply(
    [
      ...(isFull ? Object.entries(TWICE) : []).map(([name, [server]]) => podOf(name, [server, server])),
      podOf('host-first', [python(9000)], onHost),
      podOf('kubelet-port', [python(10_250)], onHost),
      podOf('private', [
        python(8000, '--bind', '127.0.0.1'),
        { image: 'busybox:1.36', command: ['sleep', '3600'] },
      ]),
      podOf('published', [published], { nodeName: 'node-1' }),
      podOf('client', [{ image: 'busybox:1.36', command: ['sleep', '3600'] }], { nodeName: 'node-3' }),
    ].join('\n---\n'),
  );
  wait(70);
  const wget = (pod: string, url: string) => type(`kubectl exec ${pod} -- wget -qO- -T 2 ${url}`, 3);
  const exitOf = (name: string, at = 0) =>
    get<Pod>(`pod ${name}`).status?.containerStatuses?.[at]?.state?.terminated?.exitCode;

  if (isFull) {
    it.each(Object.entries(TWICE))('fails the second %s in a Pod', (name, [, message, code]) => {
      expect([exitOf(name, 0), exitOf(name, 1)]).toEqual([undefined, code]);
      const log = type(`kubectl logs ${name} -c c1`);
      expect(log).toContain(message);
      expect(log).not.toMatch(/Ready to accept|start worker/);
    });

    it("shares the node's ports among Pods with hostNetwork", () => {
      apply(podOf('host-second', [python(9000)], onHost));
      wait(5);
      expect(['host-first', 'host-second', 'kubelet-port'].map((name) => exitOf(name))).toEqual([
        undefined,
        1,
        1,
      ]);
    });

    it('keeps a server on 127.0.0.1 to its own Pod', () => {
      const address = get<Pod>('pod private').status?.podIP;
      expect(wget('private -c c1', 'localhost:8000/etc/hostname')).toBe('private');
      expect(wget('private -c c1', `${address}:8000`)).toContain('Connection refused');
      expect(wget('client', `${address}:8000`)).toContain('Connection refused');
      expect(type('kubectl exec private -c c1 -- nc -l -p 8000')).toContain(
        'nc: bind: Address already in use',
      );
    });
  }

  it("opens a hostPort on the Pod's node only, for as long as the Pod exists", () => {
    expect(wget('client', `${NODE_1}:8080`)).toContain('Welcome to nginx');
    expect(type(`kubectl exec published -- curl -s -m 2 ${NODE_1}:8080`, 3)).toContain('Welcome to nginx');
    expect(wget('client', '192.0.2.11:8080')).toContain('Connection refused');
    type('kubectl delete pod published', 5);
    expect(wget('client', `${NODE_1}:8080`)).toContain('Connection refused');
  });
});
