import { describe, expect, it } from 'vitest';
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import { LINUX_TREE } from '../../os/files/linux-tree.ts';
import type { Files } from './files.ts';
import { processOf, runShell, runToEnd, shellOf } from './shell.ts';
import type { ProcessEnv } from './shell-utilities.ts';

const around: ProcessEnv = {
  nowUs: 0,
  epochSeconds: 1_799_999_999,
  hostname: 'web-2',
  ip: '10.244.1.2',
  get: (port) => (port === 80 ? { code: 200, body: 'hi\n' } : undefined),
  main: 'sh',
  has: (name) => name !== 'nosuch',
  canCall: false,
};

function files(): Files {
  const mounts = [{ containerPath: '/cfg', hostPath: '/vol/cfg', readOnly: true }];
  const disk = SortedMap.from([
    ['/vol/cfg/a', '1'],
    ['/vol/cfg/b', '2'],
  ]);
  return {
    layer: SortedMap.empty(),
    disk,
    mounts,
    image: new Map([...LINUX_TREE, ['/etc/hostname', 'web-2\n']]),
  };
}

function play(script: string): string {
  const env = new Map([
    ['HOSTNAME', 'web-2'],
    ['GREETING', 'a  b'],
  ]);
  const { output, end } = runToEnd(shellOf(script, env), files(), around, 1e12);
  return `${output.map(({ text }) => text).join('')}${end !== null && 'code' in end ? end.code : '…'}`;
}

describe('the small shell', () => {
  it.each([
    ['for i in 1 2; do echo "n $i"; done; false || echo no; sleep 2 && exit 4', 'n 1\nn 2\nno\n4'],
    ['i=0; while [ $i -lt 3 ]; do i=$((i + 1)); echo -n $i; done', '1230'],
    ['if [ -f /cfg/a ] && grep -q 1 /cfg/a; then cat /cfg/*; else echo none; fi', '120'],
    ['echo $GREETING; echo "$GREETING"; echo \'$GREETING\'', 'a b\na  b\n$GREETING\n0'],
    ['echo ${HOSTNAME##*-} ${NONE:-else} ${#HOSTNAME}', '2 else 5\n0'],
    ['echo x > /cfg/a', "sh: can't create /cfg/a: Read-only file system\n1"],
    [
      'mkdir -p /data/sub; echo hi > /data/sub/f; ls /data; cat /data/sub/f | wc -l; test -d /data',
      'sub\n1\n0',
    ],
    ['cat <<EOF > /tmp/page\n<h1>$HOSTNAME</h1>\nEOF\ncat /tmp/page', '<h1>web-2</h1>\n0'],
    ['case $HOSTNAME in db-*) echo db;; web-*) echo web;; esac', 'web\n0'],
    ['for i in a b c; do if [ $i = b ]; then break; fi; echo $i; done; echo end', 'a\nend\n0'],
    ['until false; do echo once; exit; done', 'once\n0'],
    ['nosuch --flag; echo $?', 'sh: nosuch: not found\n127\n0'],
    [
      'wget -qO- localhost; wget -q localhost:81 || echo refused',
      "hi\ncan't connect to remote host (127.0.0.1): Connection refused\nrefused\n0",
    ],
    ['date +%Y; (echo a; echo b) ; { echo c; }', '2027\na\nb\nc\n0'],
    ['while true; do', 'sh: syntax error: unexpected end of file (expecting "done")\n2'],
    ['python manage.py migrate && exec gunicorn app', '0'],
  ])('plays %j', (script, told) => {
    expect(play(script)).toBe(told);
  });

  it('rests where the script sleeps, and goes on from there', () => {
    const first = runShell(shellOf('echo a; sleep 2; echo b', new Map()), files(), around);
    expect(first).toMatchObject({ output: [{ text: 'a\n' }], pause: { do: 'sleep', inUs: 2_000_000 } });
    expect(runShell(first.process, files(), around)).toMatchObject({
      output: [{ text: 'b\n' }],
      pause: { do: 'exit', code: 0 },
    });
  });

  it('survives hostile scripts', () => {
    for (const script of [
      'while true; do '.repeat(50_000),
      'exec '.repeat(50_000),
      '$('.repeat(20_000),
      'x=$(x=$(x=$(sh -c "sh -c sh")))',
      'while true; do echo x; done',
      `echo ${'$(echo '.repeat(40)}`,
      'a=x; while true; do a=$a$a; done',
    ])
      expect(runShell(shellOf(script, new Map()), files(), around).output.length).toBeLessThanOrEqual(201);
  });

  it('runs one command without a shell', () => {
    expect(runToEnd(processOf(['echo', '$HOME'], new Map()), files(), around, 1e9).output).toEqual([
      { stream: 'stdout', text: '$HOME\n' },
    ]);
  });
});
