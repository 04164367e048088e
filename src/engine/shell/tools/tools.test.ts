/** What the comparison with the real tools (tests/shell/tools) cannot cover: users, mounts, gaps and limits. */
import { describe, expect, test } from 'vitest';
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import { type Credentials, ROOT } from '../../os/files/file-system.ts';
import { LINUX_TREE } from '../../os/files/linux-tree.ts';
import { openFileSystem } from '../../os/files/open.ts';
import { directory, file } from '../../os/files/tree.ts';
import { runShell, withScript } from '../shell.ts';
import { play, testHost, testShell, textOf } from '../testing/play.ts';
import { TOOLS } from './tools.ts';

const APP: Credentials = { uid: 1000, gid: 3000, groups: [2000] };
const NOW_EPOCH_SECONDS = 1_800_000_000;

/** Runs a script in a container with a read-only volume, a small one with an fsGroup, and a mounted file. */
function inContainer(script: string, dialect: 'ash' | 'bash' = 'ash', user = APP): string {
  const store = {
    layer: SortedMap.empty<never>(),
    image: new Map([
      ...LINUX_TREE,
      ['/etc/passwd', 'root:x:0:0::/root:/bin/sh\nnginx:x:101:101::/:/bin/false\n'],
      ['/etc/group', 'root:x:0:\nnginx:x:101:\nwww:x:33:nginx\n'],
      ['/etc/hosts', '127.0.0.1\tlocalhost\n10.244.1.7\tweb.shop.default.svc.cluster.local\tweb\n'],
      ['/etc/shadow', file('secret', 0o600)],
    ]),
    disk: SortedMap.from([
      ['/config/app.conf', file('debug=false\n')],
      ['/data', directory(0o2775, 0, 2000)],
      ['/single', file('a\n')],
    ]),
    mounts: [
      { containerPath: '/config', hostPath: '/config', readOnly: true },
      { containerPath: '/data', hostPath: '/data', readOnly: false, capacityInBytes: 2 ** 24 },
      { containerPath: '/etc/single', hostPath: '/single', readOnly: false },
    ],
  };
  const host = { ...testHost(dialect), files: openFileSystem(store, user, NOW_EPOCH_SECONDS) };
  return textOf(runShell(withScript(testShell(dialect, { cwd: '/tmp' }), script), host).output);
}

describe('users and owners', () => {
  test('a user without an entry in /etc/passwd has numbers but no name', () => {
    expect(inContainer('id; id -G; whoami')).toBe(
      'uid=1000 gid=3000 groups=2000,3000\n2000 3000\nwhoami: unknown uid 1000\n',
    );
    expect(inContainer('id; whoami', 'bash')).toBe(
      'uid=1000 gid=3000 groups=3000,2000\nwhoami: cannot find name for user ID 1000\n',
    );
  });

  test('names come from /etc/passwd and /etc/group', () => {
    expect(inContainer('id; id nginx; groups nginx; id -un', 'bash', ROOT)).toBe(
      'uid=0(root) gid=0(root) groups=0(root)\nuid=101(nginx) gid=101(nginx) groups=101(nginx),33(www)\nnginx : nginx www\nroot\n',
    );
    expect(
      inContainer(
        'touch f; chown nginx:www f; stat -c "%U %G" f; chgrp 5 f; stat -c %u:%g f; chown nobody f',
        'ash',
        ROOT,
      ),
    ).toBe('nginx www\n101:5\nchown: unknown user nobody\n');
  });

  test('ls -l shows that a new file has the group of its setgid directory', () => {
    const script = 'echo hello > /data/f; ls -ld /data; ls -l /data';
    expect(inContainer(script)).toBe(
      'drwxrwsr-x    2 root     2000          4096 Jan  1  2026 /data\ntotal 4\n-rw-r--r--    1 1000     2000             6 Jan 15 08:00 f\n',
    );
    expect(inContainer(script, 'bash')).toBe(
      'drwxrwsr-x 2 root 2000 4096 Jan  1  2026 /data\ntotal 4\n-rw-r--r-- 1 1000 2000 6 Jan 15 08:00 f\n',
    );
  });

  test('the host name, its address and its domain come from /etc/hosts', () => {
    expect(inContainer('hostname; hostname -i; hostname -f; uname -sn')).toBe(
      'web\n10.244.1.7\nweb.shop.default.svc.cluster.local\nLinux web\n',
    );
  });
});

test.each([
  ['touch /etc/x', 'touch: /etc/x: Permission denied'],
  ['touch /config/app.conf', 'touch: /config/app.conf: Read-only file system'],
  ['mkdir -p /var/cache/nginx/tmp', "mkdir: can't create directory '/var/cache/nginx/': Permission denied"],
  ['cat /etc/shadow', "cat: can't open '/etc/shadow': Permission denied"],
  ['ls /root', "ls: can't open '/root': Permission denied"],
  ['rm -f /root/x', "rm: can't remove '/root/x': Permission denied"],
  ['rm -rf /config', "rm: can't remove '/config/app.conf': Read-only file system"],
  ['chown 1000 /data', 'chown: /data: Operation not permitted'],
  ['chmod 777 /data', 'chmod: /data: Operation not permitted'],
  ['cp /etc/hosts /config', "cp: can't create '/config/hosts': Read-only file system"],
  [
    'sed -i s/false/true/ /config/app.conf',
    "sed: can't create temp file '/config/app.confXXXXXX': Read-only file system",
  ],
  ['dd if=/dev/zero of=/data/big bs=1M count=20', "dd: error writing '/data/big': No space left on device"],
  ['hostname other', 'hostname: sethostname: Operation not permitted'],
])('%s fails for an ordinary user', (script, message) => {
  expect(inContainer(`${script}; echo $?`)).toBe(`${message}\n1\n`);
});

test('sed -i cannot replace a mounted file, and leaves nothing behind', () => {
  expect(inContainer('sed -i s/a/b/ /etc/single; cat /etc/single; ls /etc | grep sed', 'bash', ROOT)).toBe(
    'sed: cannot rename /etc/sedAbC123: Device or resource busy\na\n',
  );
});

test('a large file of zeros has a size that du and cp see', () => {
  expect(
    inContainer('dd if=/dev/zero of=a bs=1M count=500 2> /dev/null; cp a b; du -h b; du -sm .', 'bash'),
  ).toBe('500M\tb\n1001\t.\n');
});

describe('tar', () => {
  test('carries every byte value through a pipe, with the commands of kubectl cp', () => {
    const hex =
      Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0')).join('') +
      'c3a9f09f92a9edb280';
    const script = `echo ${hex} | xxd -r -p > é; tar cf - é | tar -xmf - -C /data; xxd -p /data/é | tr -d '\\n'`;
    expect(inContainer(script)).toBe(hex);
  });

  test('stores absolute names as relative ones, and reports a damaged archive', () => {
    expect(inContainer('tar cf a.tar /etc/hosts; tar tf a.tar; head -c 520 a.tar | tar t')).toBe(
      "tar: removing leading '/' from member names\netc/hosts\ntar: Unexpected EOF in archive\n",
    );
  });
});

test.each([
  ["printf 'NAME AGE\\nweb-1 5m\\n' | column -t", 'NAME   AGE\nweb-1  5m\n'],
  ["echo '$A ${B} $C.' | A=1 B=2 envsubst; echo '$A $B' | A=1 B=2 envsubst '$A'", '1 2 .\n1 $B\n'],
  ['touch a bb c; ls -C; echo a | less', 'a  bb  c\na\n'],
  ['date; date -d "1 hour ago" +%R', 'Fri Jan 15 08:00:00 UTC 2027\n07:00\n'],
  ['echo a-b | awk \'{print gensub(/(.)-(.)/, "\\\\2\\\\1", 1), strftime("%F", 0)}\'', 'ba 1970-01-01\n'],
  [
    'jq -nc \'{a: 1, b: 2} | pick(.a), if .a then -1 end, ([1, 2] | .[] |= empty), {"__proto__": 1}\'',
    '{"a":1}\n-1\n[]\n{"__proto__":1}\n',
  ],
])('%s', (script, stdout) => {
  expect(play(script)).toMatchObject({ stdout, stderr: '', exitCode: 0 });
});

test('jq reports where its input is not JSON', () => {
  expect(play("echo 'NAME READY' | jq .")).toMatchObject({
    stderr: 'jq: parse error: Invalid numeric literal at line 1, column 5\n',
    exitCode: 5,
  });
});

describe('gaps fail loudly', () => {
  test.each([
    'grep -b a',
    'grep --color=always a',
    'sed 1e',
    'sort -R',
    'ls -i',
    'ln a b',
    'find . -regex x',
    'tar cjf a .',
    'stat -c %i .',
    'column',
    'od',
    'dd conv=ucase',
    'xargs -p',
    "awk 'BEGIN{print sin(1)}'",
    'jq -n tostream',
    'jq --stream .',
    'date -d "last friday"',
  ])('%s', (script) => {
    const { stderr, exitCode } = play(script);
    expect(stderr).toContain('not simulated');
    expect(exitCode).not.toBe(0);
  });

  test.each(Object.keys(TOOLS).filter((name) => name !== 'expr'))('%s rejects an unknown option', (name) => {
    const { stderr, exitCode } = play(`${name} --no-such-option x`);
    expect(stderr).toContain('--no-such-option');
    expect(exitCode).not.toBe(0);
  });
});

test.each([
  "awk 'BEGIN{while(1);}'",
  'awk \'BEGIN{s="a"; while(1) s=s s}\'',
  "awk 'function f(){f()} BEGIN{f()}'",
  "awk 'BEGIN{$1e10=1}'",
  'awk \'BEGIN{printf "%999999999d", 1}\'',
  `awk 'BEGIN{print ${'('.repeat(5000)}}'`,
  "echo a | sed ':a;ba'",
  "echo a | sed ':a;h;G;ba'",
  "jq -n '[repeat(1)]'",
  "jq -n 'range(1e18) | empty'",
  "jq -n 'def f: f; try f'",
  "jq -n 'def f: 1 + ([.] | map(f) | add); f'",
  'jq -n \'"a" * 1e12\'',
  "jq -n '.[1e12] = 1'",
  "jq -n 'reduce range(5000) as $i (0; [.])'",
  "jq -n 'reduce range(99) as $i (0; [., .]) | . == .'",
  `jq -n '${'['.repeat(5000)}'`,
  `echo '${'['.repeat(5000)}' | jq .`,
  `find . ${'! '.repeat(5000)}`,
  `expr ${'\\( '.repeat(5000)}`,
  'head -c 1G /dev/zero',
  'seq 1e12 > /dev/null',
  'shuf -r -e a',
])('runaway command %# ends at a limit of the model', (script) => {
  const { stderr, exitCode } = play(script);
  expect(stderr).toContain("Kube Orrery's limit");
  expect(exitCode).toBeGreaterThan(0);
});
