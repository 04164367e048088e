/** Scripts as manifests have them, run by the shell in real Pods of one cluster. */
import { beforeAll, describe, expect, test } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

const quoted = (text: string) => `'${text.replaceAll("'", `'\\''`)}'`;
const BUSYBOX = 'busybox:1.36';
const NGINX = 'nginx:1.27';
const APP = 'ghcr.io/acme/app:1';

/** Name, image, script, and then the Pod's status and log. */
const TASKS = [
  ['function', BUSYBOX, 'twice() { echo $1$1; }; twice ab | sed s/a/X/', 'Completed', 'Xbab'],
  ['secret', BUSYBOX, '[ "$(echo aHVudGVyMg== | base64 -d)" = hunter2 ] && echo same', 'Completed', 'same'],
  ['random', BUSYBOX, 'tr -dc a-z < /dev/urandom | head -c 8 | wc -c', 'Completed', '8'],
  ['braces', BUSYBOX, 'echo n{1..2}', 'Completed', 'n{1..2}'],
  ['bash', NGINX, 'bash -c "echo n{1..2}"', 'Completed', 'n1 n2'],
  ['dash', NGINX, 'source /etc/profile', 'Error', 'sh: 1: source: not found'],
  ['typo', BUSYBOX, 'slep 5', 'Error', 'sh: slep: not found'],
  ['no-log', BUSYBOX, 'tail -f /var/log/app.log 2> /dev/null', 'Error', ''],
  [
    'applet',
    BUSYBOX,
    'sysctl -a',
    'Completed',
    '(Kube Orrery: sysctl is not simulated; it is assumed to succeed)',
  ],
  ['mount', BUSYBOX, 'mount -t tmpfs a /tmp', 'Error', 'mount: permission denied (are you root?)'],
  [
    'suite',
    APP,
    'bats /tests',
    'Completed',
    '(Kube Orrery: bats is not simulated; it is assumed to succeed)',
  ],
  [
    'daemon',
    BUSYBOX,
    'echo up > /tmp/index.html; httpd -p 8080 -h /tmp; sleep 1; wget -qO- localhost:8080',
    'Completed',
    'up',
  ],
  [
    'stopped',
    BUSYBOX,
    'httpd -f -p 8080 & sleep 1; nc -z localhost 8080; echo $?; kill $!; sleep 1; nc -z localhost 8080; echo $?',
    'Completed',
    '0\n1',
  ],
] as const;

const SERVERS = [
  ['idle', BUSYBOX, 'sleep 3600'],
  [
    'trap',
    BUSYBOX,
    'trap "echo reload" HUP; trap "echo bye; exit 7" TERM; while :; do sleep 3600 & wait; done',
  ],
  [
    'web',
    NGINX,
    'nginx -g "daemon off;" & i=0; while :; do echo round $i > /usr/share/nginx/html/index.html; i=1; sleep 5; done',
  ],
  ['follow', BUSYBOX, ': > /tmp/log; tail -f /tmp/log'],
  ['app', APP, 'trap : TERM; ./migrate; ./serve | cat'],
] as const;

describe('scripts in containers', () => {
  let t: ReturnType<typeof terminal>;

  beforeAll(() => {
    t = terminal();
    for (const [name, image, script] of TASKS)
      t.type(
        `kubectl run ${name} --image=${image} --restart=Never --command -- sh -c ${quoted(script)}`,
        0.2,
      );
    for (const [name, image, script] of SERVERS)
      t.type(`kubectl run ${name} --image=${image} --command -- sh -c ${quoted(script)}`, 0.2);
    t.wait(30);
  });

  test.each(TASKS)('%s: in %s, %s', (name, _image, _script, status, log) => {
    expect(t.type(`kubectl logs ${name}`)).toBe(log);
    expect(t.type(`kubectl get pod ${name}`)).toContain(status);
  });

  test('a server in the background answers while the foreground loop runs', () => {
    expect(t.type('kubectl exec web -- curl -s localhost')).toBe('round 1');
    expect(t.type('kubectl exec web -- sh -c "netstat -ltn"')).toContain('netstat: not found');
  });

  test('the last program of a script is its server, and the ones before it end', () => {
    expect(t.type('kubectl logs app')).toMatch(
      /migrate is not simulated[^]*does not know what \.\/serve does/,
    );
    expect(t.type('kubectl exec app -- curl -s localhost:8080')).toContain('stand-in');
  });

  test('tail -f follows a file, and /proc/1/fd/1 is the log', () => {
    t.type('kubectl exec follow -- sh -c "echo one >> /tmp/log"', 3);
    expect(t.type('kubectl exec follow -- sh -c "echo two > /proc/1/fd/1"')).toBe('');
    expect(t.type('kubectl logs follow')).toBe('one\ntwo');
  });

  test('kill 1 runs the trap of PID 1, and does nothing without one', () => {
    for (const command of ['trap -- kill -HUP 1', 'trap -- kill 1', 'idle -- kill 1'])
      t.type(`kubectl exec ${command}`, 5);
    expect(t.type('kubectl logs trap --previous')).toBe('reload\nbye');
    expect(t.type('kubectl get pod idle')).toMatch(/Running +0 /);
  });

  test("BusyBox's applets work or say that they are not simulated", () => {
    const address = t.type('kubectl get pod idle -o jsonpath={.status.podIP}');
    expect(t.type('kubectl exec idle -- ip addr')).toContain(`inet ${address}/24`);
    expect(t.type('kubectl exec idle -- netstat -ltn')).toContain('Active Internet connections');
    expect(t.type('kubectl exec idle -- traceroute web')).toContain('traceroute is not simulated');
  });

  test('timeout ends a command that waits for the network', () => {
    expect(t.type(`kubectl exec idle -- sh -c 'timeout 2 sh -c "nc -l -p 99; :"; echo $?'`, 5)).toBe('143');
  });
});

test('a terminal keeps a reader running, and a privileged container may set a sysctl', () => {
  const t = terminal();
  const containers = [
    { name: 'reader', image: BUSYBOX, command: ['cat'], tty: true },
    {
      name: 'tuner',
      image: BUSYBOX,
      command: ['sysctl', '-w', 'a=1'],
      securityContext: { privileged: true },
    },
  ];
  const spec = { containers, restartPolicy: 'Never' };
  t.apply(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'agent' }, spec }));
  t.wait(15);
  expect(t.get('pod agent')['status']).toMatchObject({
    containerStatuses: [{ state: { running: {} } }, { state: { terminated: { exitCode: 0 } } }],
  });
});

test('a Job whose program is unknown completes with a warning', () => {
  const t = terminal();
  t.type(`kubectl create job report --image=${APP} -- make-report --all`, 20);
  expect(t.events('Pod')).toContain(
    'NotSimulated A command in container report is not simulated, and is assumed to succeed; see its log',
  );
});
