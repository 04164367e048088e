import { beforeAll, describe, expect, test } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

type Fields = Readonly<Record<string, unknown>>;

const pod = (name: string, container: Fields, spec: Fields = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: { containers: [{ name: 'main', ...container }], ...spec },
});
const SLEEP = { image: 'busybox:1.36', command: ['sleep', '3600'] };
const NON_ROOT = { securityContext: { runAsNonRoot: true } };
const mounts = (paths: Readonly<Record<string, string>>) => ({
  volumeMounts: Object.entries(paths).map(([name, mountPath]) => ({ name, mountPath })),
});
const VOLUMES = [
  { name: 'scratch', emptyDir: {} },
  { name: 'host', hostPath: { path: '/srv/app', type: 'DirectoryOrCreate' } },
  { name: 'key', secret: { secretName: 'key', defaultMode: 0o400 } },
];
const WITH_VOLUMES = { ...SLEEP, ...mounts({ scratch: '/scratch', host: '/host', key: '/key' }) };

const OBJECTS = [
  { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'key' }, stringData: { 'index.html': 'private' } },
  pod('root-image', { image: 'nginx:1.27' }, NON_ROOT),
  pod('root-user', { ...SLEEP, securityContext: { runAsUser: 0 } }, NON_ROOT),
  pod('named-user', { ...SLEEP, image: 'curlimages/curl' }, NON_ROOT),
  pod('numeric-user', { image: 'nginxinc/nginx-unprivileged:1.27' }, NON_ROOT),
  pod('exempt', { ...SLEEP, securityContext: { runAsNonRoot: false } }, NON_ROOT),
  pod('unknown-image', { image: 'acme/app:1' }, NON_ROOT),
  pod('user', WITH_VOLUMES, { volumes: VOLUMES, securityContext: { runAsUser: 1000 } }),
  pod(
    'group',
    { ...WITH_VOLUMES, securityContext: { runAsUser: 1001 } },
    {
      volumes: VOLUMES,
      securityContext: { runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000, supplementalGroups: [4000] },
    },
  ),
  pod(
    'read-only',
    { ...WITH_VOLUMES, securityContext: { readOnlyRootFilesystem: true } },
    { volumes: VOLUMES },
  ),
  pod('no-capabilities', { ...SLEEP, securityContext: { capabilities: { drop: ['ALL'] } } }),
  pod('via-shell', { image: 'nginx:1.27', command: ['sh', '-c', 'echo hi && nginx -g "daemon off;"'] }),
  pod('pid-file', {
    image: 'nginx:1.27',
    startupProbe: { periodSeconds: 2, exec: { command: ['test', '-f', '/var/run/nginx.pid'] } },
  }),
  pod(
    'hidden-page',
    { image: 'nginx:1.27', ...mounts({ scratch: '/usr/share/nginx/html' }) },
    { volumes: VOLUMES },
  ),
  pod(
    'private-page',
    { image: 'nginx:1.27', ...mounts({ key: '/usr/share/nginx/html' }) },
    { volumes: VOLUMES },
  ),
  pod('log-volume', { image: 'nginx:1.27', ...mounts({ scratch: '/var/log/nginx' }) }, { volumes: VOLUMES }),
  pod('file-server', { image: 'python:3.12-alpine', command: ['python', '-m', 'http.server'] }),
];

let cluster: ReturnType<typeof terminal>;
const exec = (name: string, script: string) => cluster.type(`kubectl exec ${name} -- sh -c '${script}'`);
const stateOf = (name: string) =>
  cluster.type(`kubectl get pod ${name} -o jsonpath='{.status.containerStatuses[0].state}'`);

beforeAll(() => {
  cluster = terminal();
  cluster.apply(OBJECTS.map((object) => JSON.stringify(object)).join('\n---\n'));
  cluster.wait(40);
});

describe('runAsNonRoot', () => {
  test.each([
    ['root-image', 'container has runAsNonRoot and image will run as root'],
    ['root-user', "container's runAsUser breaks non-root policy"],
    ['named-user', 'image has non-numeric user (curl_user), cannot verify user is non-root'],
  ])('rejects %s', (name, message) => {
    expect(stateOf(name)).toContain(message);
    expect(stateOf(name)).toContain('CreateContainerConfigError');
  });

  test.each(['numeric-user', 'exempt', 'unknown-image'])('accepts %s', (name) => {
    expect(stateOf(name)).toContain('running');
  });

  test("says when it has guessed an image's user", () => {
    expect(cluster.type('kubectl logs unknown-image')).toContain('assumes that it is not root');
  });
});

describe('users and capabilities', () => {
  test.each([
    ['exempt', 'uid=0(root) gid=0(root) groups=0(root),10(wheel)'],
    ['user', 'uid=1000 gid=0(root) groups=0(root)'],
    ['group', 'uid=1001 gid=3000 groups=2000,3000,4000'],
    ['numeric-user', 'uid=101(nginx) gid=101(nginx) groups=101(nginx)'],
  ])('id in %s', (name, ids) => {
    expect(exec(name, 'id')).toBe(ids);
  });

  test.each([
    ['chown 1 /etc/passwd', 'Operation not permitted'],
    ['ping -c 1 127.0.0.1', 'permission denied (are you root?)'],
  ])('%s needs a capability', (script, error) => {
    expect(exec('no-capabilities', script)).toContain(error);
    expect(exec('exempt', `${script} >/dev/null && echo done`)).toBe('done');
  });

  test('root cannot set the clock by default', () => {
    expect(exec('exempt', 'date -s 12:00')).toContain('Operation not permitted');
  });
});

describe('files', () => {
  test('a user other than root can write to an emptyDir, but not to the image or a hostPath', () => {
    expect(exec('user', 'touch /scratch/a /tmp/a && echo written in $HOME')).toBe('written in /');
    expect(exec('user', 'touch /etc/a')).toContain('Permission denied');
    expect(exec('group', 'touch /host/a')).toContain('Permission denied');
  });

  test('fsGroup makes a Secret with mode 0400 readable', () => {
    expect(exec('user', 'cat /key/index.html')).not.toContain('private');
    expect(exec('group', 'cat /key/index.html')).toBe('private');
  });

  test('fsGroup owns a volume and its new files', () => {
    expect(exec('group', 'touch /scratch/a; stat -c "%A %u %g" /scratch /scratch/a')).toBe(
      'drwxrwsrwx 0 2000\n-rw-r--r-- 1001 2000',
    );
  });

  test('a read-only root leaves volumes writable', () => {
    expect(exec('read-only', 'touch /tmp/a')).toContain('Read-only file system');
    expect(exec('read-only', 'touch /scratch/a && echo written')).toBe('written');
  });
});

describe('servers', () => {
  test('a probe finds the pid file of nginx', () => {
    expect(cluster.type('kubectl get pod pid-file')).toMatch(/1\/1 +Running +0/);
  });

  test('nginx writes its pid file when a script starts it', () => {
    expect(exec('via-shell', 'cat /run/nginx.pid')).toBe('1');
  });

  test('a reload of nginx says that it is not simulated', () => {
    expect(exec('via-shell', 'nginx -s reload')).toContain('not simulated');
  });

  test.each(['hidden-page', 'private-page'])('nginx answers 403 in %s', (name) => {
    expect(exec(name, 'curl -s localhost')).toContain('403 Forbidden');
  });

  test('nginx logs to a file once a volume hides the link to standard output', () => {
    expect(exec('log-volume', 'curl -s localhost/x; sleep 0.2; cat /var/log/nginx/access.log')).toContain(
      '"GET /x HTTP/1.1" 404',
    );
    expect(cluster.type('kubectl logs log-volume')).not.toContain('GET /x');
  });

  test('python -m http.server lists and serves its directory', () => {
    expect(exec('file-server', 'wget -qO- localhost:8000')).toMatch(
      /Directory listing for \/[^]*href="etc\/"/,
    );
    expect(exec('file-server', 'wget -qO- localhost:8000/etc/hostname')).toBe('file-server');
  });
});
