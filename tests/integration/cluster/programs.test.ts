import { describe, expect, it } from 'vitest';
import { dnsWorld } from '../../../src/engine/world/testing/dns-world.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

type World = ReturnType<typeof dnsWorld>;

const pod = (name: string, container: string) =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}}\nspec:\n  containers:\n  - {name: ${name}, ${container}}\n`;

/** Makes things and gives the Pods among them names under which they are found. */
function make(t: World, names: Map<string, string>, pods: readonly string[], yaml: readonly string[]): void {
  t.type('kubectl apply -f x.yaml', 12, { 'x.yaml': yaml.join('---\n') });
  for (const name of pods) names.set(`${name}.default.svc.cluster.local.`, t.addressOf(name));
}

const crash = (t: World, name: string) =>
  t.timeline.act(t.timeline.frontierUs, { kind: 'fault', fault: { kind: 'crash', part: t.processOf(name) } });

describe('programs in containers that call each other', () => {
  it('a Pod made for one request prints the page of another, which notes who asked', () => {
    const t = dnsWorld();
    t.type('kubectl run web --image=nginx', 10);
    const out = t.type(
      `kubectl run c --image=busybox --rm -it --restart=Never -- wget -qO- ${t.addressOf('web')}`,
      15,
    );
    expect(out).toContain('<h1>Welcome to nginx!</h1>');
    expect(out).toContain('pod "c" deleted');
    expect(t.type('kubectl logs web --tail=1')).toMatch(
      /^10\.244\.\d\.\d+ - - \[05\/Jan\/2026:09:00:\d\d \+0000\] "GET \/ HTTP\/1\.1" 200 615 "-" "Wget" "-"$/,
    );
  });

  it('a loop goes on over a restart of the server', () => {
    const names = new Map<string, string>();
    const t = dnsWorld(names);
    const command = 'while true; do wget -qO- -T 2 web:5678 || echo failed; sleep 1; done';
    make(
      t,
      names,
      ['web'],
      [
        pod('web', `image: hashicorp/http-echo, args: ["-text=hello"]`),
        pod('loop', `image: busybox, command: [sh, -c, "${command}"]`),
      ],
    );
    t.wait(10);
    expect(t.type('kubectl logs loop --tail=2')).toBe('hello\nhello');
    crash(t, 'web');
    t.wait(8);
    const told = t.type('kubectl logs loop --tail=12');
    expect(told).toMatch(
      /hello\nwget: can't connect to remote host \(10\.244\.\d\.\d+\): Connection refused\nfailed\n/,
    );
    expect(told.endsWith('hello\nhello')).toBe(true);
  });

  it('a server that is killed in the middle of an answer leaves its client with a reset', () => {
    const t = dnsWorld();
    t.type('kubectl run web --image=nginx', 10);
    t.type('kubectl run box --image=busybox -- sleep 1d', 8);
    const [process, address] = [t.processOf('web'), t.addressOf('web')];
    const slow = { kind: 'slow', part: process, factor: 5_000 } as const;
    t.timeline.act(t.timeline.frontierUs, { kind: 'fault', fault: slow });
    expect(t.type(`kubectl exec box -- wget -qO- ${address}`, 0.5)).toBe('');
    const from = t.timeline.simulator.trace.size;
    crash(t, 'web');
    t.wait(1);
    const printed = t.timeline.simulator.trace
      .events(from)
      .flatMap((e) => (e.kind === 'log' && e.part === 'kubectl' ? [e.text] : []));
    expect(printed.slice(0, 2)).toEqual([
      'wget: error getting response: Connection reset by peer',
      'command terminated with exit code 1',
    ]);
  });

  it('the same seed gives the same world, and a rewind into the middle of a request goes on the same', () => {
    const play = () => {
      const t = dnsWorld(new Map(), 7);
      t.type('kubectl run web --image=nginx', 10);
      t.type('kubectl run box --image=busybox -- sleep 1d', 8);
      const address = t.addressOf('web');
      const slow = { kind: 'slow', part: t.processOf('web'), factor: 1_000 } as const;
      t.timeline.act(t.timeline.frontierUs, { kind: 'fault', fault: slow });
      const begunUs = t.timeline.frontierUs;
      t.type(
        `kubectl exec box -- sh -c 'x=$(wget -qO- ${address} | grep h1); echo "got $x"; wget -q ${address}'`,
        3,
      );
      return { t, begunUs };
    };
    const { t, begunUs } = play();
    const hash = t.timeline.simulator.stateHash();
    expect(play().t.timeline.simulator.stateHash()).toBe(hash);
    const endUs = t.timeline.frontierUs;
    // The first answer is on its way then, or the second.
    for (const afterInUs of [120_000, 300_000, 600_000]) {
      t.timeline.rewind(begunUs + afterInUs);
      t.timeline.run(endUs);
      expect(t.timeline.simulator.stateHash()).toBe(hash);
    }
  });
});

const SHOP = [
  ['front', 'CART_URL: "http://cart:8080", CATALOGUE_URL: "http://catalogue:8080"'],
  ['cart', 'PAYMENT_URL: "http://payment:8080"'],
  ['catalogue', ''],
  ['payment', ''],
] as const;

const service = ([name, variables]: (typeof SHOP)[number]) => {
  const env =
    variables === ''
      ? []
      : variables.split(', ').map((one) => one.replace(/(\w+): (.*)/, '{name: $1, value: $2}'));
  const probe = 'readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 2}';
  return pod(name, `image: "kubeorrery/shop:1.0", args: [${name}], env: [${env.join(', ')}], ${probe}`);
};

describe('servers that ask others', () => {
  it('the shop answers when all of its services do; a paused one is not ready, and is named', () => {
    const names = new Map<string, string>();
    const t = dnsWorld(names);
    make(
      t,
      names,
      SHOP.map(([name]) => name),
      [...SHOP.map(service), pod('box', 'image: busybox, args: [sleep, 1d]')],
    );
    const ask = () => t.type('kubectl exec box -- wget -qO- front:8080', 8);
    const whole = {
      service: 'front',
      cart: { service: 'cart', payment: { service: 'payment' } },
      catalogue: {},
    };
    expect(JSON.parse(ask())).toMatchObject(whole);
    const process = t.processOf('payment');
    t.timeline.act(t.timeline.frontierUs, { kind: 'fault', fault: { kind: 'pause', part: process } });
    t.wait(1);
    expect(ask()).toContain('wget: server returned error: HTTP/1.1 502 Bad Gateway');
    expect(t.type('kubectl logs cart --tail=2')).toContain('cart: payment: no answer within 3 s');
    expect(t.type('kubectl get pod payment')).toContain('0/1');
    expect(t.type('kubectl events --for pod/payment')).toMatch(
      /Readiness probe failed: Get "http:\/\/[\d.]+:8080\/healthz": context deadline exceeded \(Client\.Timeout exceeded while awaiting headers\)/,
    );
    t.timeline.act(t.timeline.frontierUs, { kind: 'heal-all' });
    t.wait(6);
    expect(t.type('kubectl get pod payment')).toContain('1/1');
    expect(JSON.parse(ask())).toMatchObject(whole);
  });

  it('the orders service logs in to PostgreSQL for each request, and reports why it cannot', () => {
    const names = new Map<string, string>();
    const t = dnsWorld(names);
    const orders = (name: string, host: string, password: string) =>
      pod(
        name,
        `image: "kubeorrery/shop:1.0", args: [orders], env: [{name: DB_HOST, value: "${host}"}, {name: DB_PASSWORD, value: ${password}}]`,
      );
    make(
      t,
      names,
      ['db', 'good', 'denied', 'refused'],
      [
        pod('db', 'image: "postgres:17-alpine", env: [{name: POSTGRES_PASSWORD, value: right}]'),
        orders('good', 'db', 'right'),
        orders('denied', 'db', 'wrong'),
        orders('refused', 'db:5433', 'right'),
        pod('box', 'image: curlimages/curl, command: [sleep, 1d]'),
      ],
    );
    t.wait(20);
    const ask = (name: string) => t.type(`kubectl exec box -- curl -s -w '%{http_code}' ${name}:8080`, 5);
    expect(ask('good')).toMatch(/"database":"ok"}\n200$/);
    expect(ask('denied')).toMatch(/password authentication failed.*\n502$/);
    expect(ask('refused')).toMatch(/db:5433: connection refused"}\n502$/);
    expect(t.type('kubectl logs denied')).toContain(
      'orders: database: FATAL:  password authentication failed',
    );
  });

  it('one that is asked to end finishes what is under way first', () => {
    const names = new Map<string, string>();
    const t = dnsWorld(names);
    make(
      t,
      names,
      SHOP.map(([name]) => name),
      [...SHOP.map(service), pod('box', 'image: busybox, args: [sleep, 1d]')],
    );
    const slow = { kind: 'slow', part: t.processOf('payment'), factor: 200 } as const;
    t.timeline.act(t.timeline.frontierUs, { kind: 'fault', fault: slow });
    expect(t.type('kubectl exec box -- wget -qO- front:8080', 0.5)).toBe('');
    const from = t.timeline.simulator.trace.size;
    t.timeline.act(t.timeline.frontierUs, {
      kind: 'kubectl',
      session: 't2',
      line: 'kubectl delete pod front',
    });
    t.wait(0.3);
    t.timeline.act(t.timeline.frontierUs, {
      kind: 'kubectl',
      session: 't3',
      line: 'kubectl exec box -- wget -qO- front:8080',
    });
    t.wait(4);
    const printed = t.timeline.simulator.trace
      .events(from)
      .flatMap((e) =>
        e.kind === 'log' && e.part === 'kubectl' && e.stream.startsWith('std') ? [e.text] : [],
      );
    expect(printed.join('\n')).toContain('"payment":{"service":"payment"');
    expect(printed.join('\n')).toMatch(/can't connect to remote host \([\d.]+\): Connection refused/);
    expect(t.processOf('front')).toBe('');
  });

  it('nginx follows the configuration that a ConfigMap gives it, and does not start without the servers that it names', () => {
    const names = new Map<string, string>();
    const t = dnsWorld(names);
    const conf = `apiVersion: v1
kind: ConfigMap
metadata: {name: conf}
data:
  default.conf: |
    server {
      listen 8081;
      location / { return 200 "from $hostname\\n"; }
      location /back/ { proxy_pass http://back:5678/; }
      location /dead { proxy_pass http://back:99; }
      location /late { proxy_pass http://back:5678; proxy_read_timeout 1s; }
      location /old { return 301 /new; }
    }
`;
    const web = `${pod('web', 'image: nginx, volumeMounts: [{name: c, mountPath: /etc/nginx/conf.d}]')}  volumes: [{name: c, configMap: {name: conf}}]\n`;
    make(t, names, [], [conf, web]);
    expect(t.type('kubectl logs web --tail=1')).toBe(
      'nginx: [emerg] host not found in upstream "back" in /etc/nginx/conf.d/default.conf:4',
    );
    make(t, names, ['back'], [pod('back', 'image: hashicorp/http-echo, args: ["-text=behind"]')]);
    t.wait(30);
    const ask = (path: string) =>
      t.type(`kubectl exec web -- curl -s -w '%{http_code}' localhost:8081${path}`, 3);
    expect(ask('/')).toBe('from web\n200');
    expect(ask('/back/')).toBe('behind\n200');
    expect(ask('/dead')).toMatch(/502 Bad Gateway[\s\S]*502$/);
    expect(ask('/old')).toMatch(/301$/);
    t.timeline.act(t.timeline.frontierUs, {
      kind: 'fault',
      fault: { kind: 'pause', part: t.processOf('back') },
    });
    expect(ask('/late')).toMatch(/504 Gateway Time-out[\s\S]*504$/);
  });

  it('finds them by the names of their Services, through CoreDNS and the rules of kube-proxy', () => {
    const t = terminal('add-ons');
    const services = SHOP.map(
      ([name]) =>
        `apiVersion: v1\nkind: Service\nmetadata: {name: ${name}}\nspec: {selector: {app: ${name}}, ports: [{port: 8080}]}\n`,
    );
    const pods = SHOP.map((one) =>
      service(one).replace('metadata: {', `metadata: {labels: {app: ${one[0]}}, `),
    );
    t.type('kubectl apply -f x.yaml', 15, { 'x.yaml': [...services, ...pods].join('---\n') });
    const line = 'kubectl run c --image=busybox --rm -it -q --restart=Never -- wget -qO- front:8080';
    expect(t.type(line, 15)).toContain(
      '"cart":{"service":"cart","host":"cart","payment":{"service":"payment"',
    );
    t.type('kubectl delete pod payment --now', 3);
    expect(t.type(line, 20)).toContain('wget: server returned error: HTTP/1.1 502 Bad Gateway');
    expect(t.type('kubectl logs cart --tail=2')).toContain('cart: payment: connection refused');
  });
});
