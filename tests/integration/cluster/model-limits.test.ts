import { describe, expect, test } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

const LOAD = 'while true; do wget -q -O /dev/null http://web; done';

describe('a huge count', () => {
  test('gets a warning at once, when an object is created or scaled', () => {
    const { type } = terminal();
    const warning = `Warning: spec.replicas: Deployment "web" asks for 100,000 Pods, and will stop at Kube Orrery's limit of 5,000 Pods per workload`;
    expect(type('kubectl create deployment web --image=nginx --replicas=100000', 0.2)).toContain(warning);
    expect(type('kubectl scale deployment web --replicas=5000', 0.2)).not.toContain('Warning');
    expect(type('kubectl scale deployment web --replicas=100000', 0.2)).toContain(warning);
    expect(type('kubectl autoscale deployment web --max=9999', 0.2)).toContain('Warning: spec.maxReplicas');
  });

  test('does not stop a StatefulSet from starting its first Pods', () => {
    const { apply, type } = terminal();
    const template = {
      metadata: { labels: { a: 'b' } },
      spec: { containers: [{ name: 'c', image: 'nginx' }] },
    };
    const spec = { replicas: 2_000_000_000, selector: { matchLabels: { a: 'b' } }, template };
    apply(JSON.stringify({ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec }));
    expect(type('kubectl get pods -o name')).toBe('pod/db-0');
  });
});

describe('request loops', () => {
  test('take time to start each process, and share a limit that delays nobody else', () => {
    const { type, wait, events, timeline } = terminal('nodes-1+dns');
    const requestsInOneSecond = () => {
      const from = timeline.simulator.trace.size;
      wait(1);
      const logs = timeline.simulator.trace.events(from).filter((event) => event.kind === 'log');
      return logs.filter(({ text }) => text.includes('"GET / HTTP')).length;
    };
    const throttled = () => events('Pod').filter((event) => event.startsWith('SimulationLimit'));
    type(
      'kubectl run web --image=nginx --port=80 --expose; kubectl run idle --image=busybox -- sleep 999',
      10,
    );
    type(`kubectl run a --image=busybox -- sh -c '${LOAD}'`, 2);
    expect(requestsInOneSecond()).toBeGreaterThan(100);
    expect(throttled()).toEqual([]);

    type(`kubectl run b --image=busybox -- sh -c '${LOAD}'`, 3);
    expect(requestsInOneSecond()).toBeLessThanOrEqual(152);
    expect(type('kubectl exec idle -- wget -qO- http://web', 0.2)).toContain('Welcome to nginx');
    expect(throttled().sort()).toEqual(
      ['a', 'b'].map(
        (name) =>
          `SimulationLimit The loop in container ${name} is slowed down to stay within Kube Orrery's limit of 150 network calls per second on a node`,
      ),
    );
  });
});

describe('configuration that refers to itself', () => {
  test('gets CoreDNS killed for lack of memory', () => {
    const { type } = terminal('nodes-1+dns');
    const patch = JSON.stringify({
      data: { Corefile: '.:53 {\n ready\n health\n forward . 10.96.0.10\n}\n' },
    });
    type(`kubectl -n kube-system patch cm coredns -p '${patch}'`);
    type('kubectl -n kube-system delete pods --all --grace-period=1', 12);
    type('kubectl run q --image=busybox --restart=Never -- nslookup example.org', 6);
    expect(type('kubectl -n kube-system describe pods')).toContain('OOMKilled');
  });

  test('ends a proxy loop with 508', () => {
    const { type, apply, wait } = terminal('nodes-1+dns');
    const conf = 'server { listen 80; location / { proxy_pass http://127.0.0.1:80; } }';
    type(`kubectl create configmap conf --from-literal='default.conf=${conf}'`);
    const containers = [
      { name: 'nginx', image: 'nginx', volumeMounts: [{ name: 'conf', mountPath: '/etc/nginx/conf.d' }] },
    ];
    const spec = { containers, volumes: [{ name: 'conf', configMap: { name: 'conf' } }] };
    apply(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec }));
    wait(8);
    expect(type('kubectl exec web -- curl -si http://127.0.0.1')).toMatch(
      /^HTTP\/1.1 508 [^]*Kube Orrery's limit of 8 proxy hops/,
    );
  });
});

test('the terminal survives lines that grow without end', () => {
  const { type } = terminal();
  expect(type("kubectl get nodes -o wide | grep -cE '^(\\S+\\s*)+Error$'")).toBe('0');
  expect(type('alias loop="watch loop"\nloop')).toContain("Kube Orrery's limit of 20 nested commands");
  expect(type(`a=x${'; a=$a$a$a$a$a$a$a$a$a$a'.repeat(12)}`)).toContain('limit of 4,194,304 bytes');
});

test.each(['constructor', 'toString', '__proto__'])('%s is a name like any other', (name) => {
  const { type, get } = terminal();
  expect(type(`kubectl create secret generic s --type=${name} --from-literal=${name}=a`)).toBe(
    'secret/s created',
  );
  const { type: stored, data } = get<{ type: string; data: object }>('secret s');
  expect([stored, Object.entries(data)]).toEqual([name, [[name, 'YQ==']]]);
  expect(type(`echo "<$${name}>"; ${name}`)).toMatch(/^<>\nbash: \w+: command not found/);
  expect(type(`kubectl get secret s -L ${name} --no-headers`)).not.toMatch(/function|object/i);
});
