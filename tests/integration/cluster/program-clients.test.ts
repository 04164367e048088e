import { beforeAll, describe, expect, it } from 'vitest';
import { dnsWorld } from '../../../src/engine/world/testing/dns-world.ts';

/** Three Pods with servers, two with tools; `nobody` is an address that nobody has. */
function street() {
  const names = new Map<string, string>();
  const t = dnsWorld(names);
  t.type('kubectl run web --image=nginx');
  t.type('kubectl run red --image=redis');
  t.type('kubectl run echo --image=registry.k8s.io/e2e-test-images/agnhost:2.53 -- netexec');
  t.type('kubectl run box --image=busybox -- sleep 1d');
  t.type('kubectl run alp --image=alpine -- sleep 1d', 12);
  const addresses = new Map(['web', 'red', 'echo'].map((pod) => [pod, t.addressOf(pod)]));
  for (const [pod, address] of addresses) names.set(`${pod}.default.svc.cluster.local.`, address);
  names.set('nobody.default.svc.cluster.local.', '10.96.7.7');
  const exec = (line: string) => t.type(`kubectl exec ${line}`, 13);
  return { t, exec, addresses };
}

/** `%web` in what is wanted stands for the address of that Pod. */
const CASES: readonly (readonly [line: string, printed: string])[] = [
  ['box -- wget -qO- http://web/nothing', 'wget: server returned error: HTTP/1.1 404 Not Found\n!1'],
  ['box -- wget --spider web', 'Connecting to web:80 (%web:80)\nremote file exists'],
  ['box -- wget -qO- web:81', "wget: can't connect to remote host (%web): Connection refused\n!1"],
  ['box -- wget -qO- -T 2 nobody', 'wget: download timed out\n!1'],
  ['box -- wget -qO- nosuch', "wget: bad address 'nosuch'\n!1"],
  ['box -- wget -qO- "echo:8080/echo?msg=hi"', 'hi'],
  ['box -- wget -qO- echo:8080/hostname', 'echo'],
  ['box -- wget -qO- --post-data=a=1 --header "X-A: b" "echo:8080/header?key=X-A"', 'b'],
  ['box -- nc -zv web 80', 'web (%web:80) open'],
  ['box -- nc -zv web 81', 'nc: web (%web:81): Connection refused\n!1'],
  ['alp -- nc -zv -w 2 nobody 80', 'nc: nobody (10.96.7.7:80): Operation timed out\n!1'],
  ["box -- sh -c 'echo PING | nc red 6379'", '+PONG\r'],
  ['box -- sh -c \'printf "GET /hostname HTTP/1.0\\r\\n\\r\\n" | nc echo 8080 | tail -n 1\'', 'echo'],
  ['box -- telnet web 81', "telnet: can't connect to remote host (%web): Connection refused\n!1"],
  [
    'box -- ping -c 1 -W 1 nobody',
    'PING nobody (10.96.7.7): 56 data bytes\n\n--- nobody ping statistics ---\n1 packets transmitted, 0 packets received, 100% packet loss\n!1',
  ],
  ['box -- getent hosts web', '%web web.default.svc.cluster.local'],
  ["web -- curl -s -o /dev/null -w '%{http_code}\\n' web/nothing", '404'],
  [
    'web -- curl web:81',
    "curl: (7) Failed to connect to web port 81 after 0 ms: Couldn't connect to server\n!7",
  ],
  ['web -- curl -s web:81', '!7'],
  ['web -- curl -m 2 nobody', 'curl: (28) Connection timed out after 2001 milliseconds\n!28'],
  ['web -- curl --connect-timeout 1 nobody', 'curl: (28) Connection timed out after 1001 milliseconds\n!28'],
  ['web -- curl nosuch', 'curl: (6) Could not resolve host: nosuch\n!6'],
  ['web -- curl red:6379', 'curl: (52) Empty reply from server\n!52'],
  ['web -- curl -f web/nothing', 'curl: (22) The requested URL returned error: 404\n!22'],
  ['web -- curl -s --resolve a.b:8080:%echo a.b:8080/hostname', 'echo'],
  [
    'web -- ping web',
    'error: Internal error occurred: error executing command in container: failed to exec in container: failed to start exec: OCI runtime exec failed: exec failed: unable to start container process: exec: "ping": executable file not found in $PATH',
  ],
  ['red -- redis-cli set a 1', 'OK'],
  ['red -- redis-cli -h red incr a', '2'],
  ['red -- redis-cli get a', '2'],
  ['red -- redis-cli -h web ping', 'Could not connect to Redis at web:6379: Connection refused\n!1'],
  ['red -- redis-cli foo bar', "ERR unknown command 'foo', with args beginning with: 'bar' "],
  ["box -- sh -c 'timeout 1 wget -q nobody; echo $?'", '143'],
];

describe('clients print what the real ones do', () => {
  let world: ReturnType<typeof street>;
  beforeAll(() => {
    world = street();
  });

  it.each(CASES)('kubectl exec %s', (line, printed) => {
    const addressed = (text: string) =>
      text.replace(/%([a-z]+)\b/g, (whole, pod: string) => world.addresses.get(pod) ?? whole);
    const wanted = addressed(printed).replace(/!(\d+)$/, 'command terminated with exit code $1');
    expect(world.exec(addressed(line)).replace(/ +(?=web\.default)/, ' ')).toBe(wanted);
  });

  it('nslookup and ping tell what they find', () => {
    const { exec, addresses } = world;
    const web = addresses.get('web');
    expect(exec('box -- nslookup web')).toContain(
      `Server:\t\t10.96.0.10\nAddress:\t10.96.0.10:53\n\nName:\tweb.default.svc.cluster.local\nAddress: ${web}\n`,
    );
    expect(exec('box -- ping -c 2 web')).toMatch(
      /seq=1 ttl=6\d time=0\.\d{3} ms\n\n--- web ping statistics ---\n2 packets transmitted, 2 packets received, 0% packet loss\nround-trip min\/avg\/max = [\d./]+ ms$/,
    );
    expect(exec('web -- curl -v web')).toContain(
      `* Connected to web (${web}) port 80 (#0)\n> GET / HTTP/1.1\n`,
    );
  });

  it('nc answers one after the other with what it was given, and counts as an open port', () => {
    const { t, exec } = world;
    const loop = "while true; do printf 'HTTP/1.1 200 OK\\r\\n\\r\\nhi\\n' | nc -l -p 8080; done";
    const probe = 'readinessProbe: {httpGet: {port: 8080}, periodSeconds: 1}';
    const yaml = `apiVersion: v1\nkind: Pod\nmetadata: {name: one}\nspec:\n  containers:\n  - name: one\n    image: busybox\n    command: [sh, -c, ${JSON.stringify(loop)}]\n    ${probe}\n`;
    t.type('kubectl apply -f x.yaml', 8, { 'x.yaml': yaml });
    expect(t.type('kubectl get pod one')).toContain('1/1');
    const address = t.addressOf('one');
    expect(exec(`box -- sh -c 'wget -qO- ${address}:8080; wget -qO- ${address}:8080'`)).toBe('hi\nhi');
    expect(t.type('kubectl logs one').match(/^GET \/ HTTP\/1\.1\r$/gm)).toHaveLength(2);
  });

  it('Ctrl-C ends the program, and nothing of it stays', () => {
    const { t } = world;
    const running = () =>
      t.timeline.simulator.present().filter(([, { id }]) => id.endsWith('/box/box/wget')).length;
    t.type('kubectl exec box -- wget nobody', 2);
    expect(running()).toBe(1);
    t.timeline.act(t.timeline.frontierUs, { kind: 'interrupt', session: 't1' });
    t.wait(1);
    expect(running()).toBe(0);
  });
});
