import { describe, expect, it } from 'vitest';
import { SHELL_COMMANDS } from '../../../../kube/cli/shell-commands.ts';
import { parseLine } from './shell-line.ts';
import { runProgram } from './shell-programs.ts';
import { SHELL_PROGRAMS } from './shell.ts';
import { cluster } from '../testing/cluster.ts';

describe('the shell around kubectl', () => {
  const { type } = cluster();
  type('kubectl create configmap one --from-literal=a=1');
  type('kubectl create configmap two --from-literal=a=2');

  it.each([
    ['kubectl get cm | grep -i ONE | wc -l', '1'],
    ["kubectl get cm --no-headers | awk '{print $1}' | sort -r | head -1", 'two'],
    ['echo a && false || echo b; echo $?', 'a\nb\n0'],
    ['N=one; kubectl get cm $N -o name', 'configmap/one'],
    ['echo "$N  x" $(kubectl get cm -o name | tail -n 1)', 'one  x configmap/two'],
    ['alias kg="kubectl get"', ''],
    ['kg cm two -o name', 'configmap/two'],
    ['kubectl get cm one -o yaml | kubectl replace -f -', 'configmap/one replaced'],
    [
      'kubectl get cm -o name | grep -v kube | xargs -n 1 kubectl get -o name',
      'configmap/one\nconfigmap/two',
    ],
    [
      'kubectl apply -f - <<EOF\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: three}\nEOF',
      'configmap/three created',
    ],
    ['kubectl get cm -o name | xargs -I{} echo got {} | tail -1', 'got configmap/two'],
    ['kubectl get cm nope || echo "not there"', 'not there'],
  ])('%s', (line, printed) => {
    expect(type(line).out).toBe(printed);
  });

  it.each([
    ['kubectl get pods > pods.txt', "'>' is not simulated"],
    ['kubectl get pods &', "'&' is not simulated"],
    ['for i in 1 2; do echo $i; done', "'for' is not simulated"],
    ["echo 'a", "looking for matching `''"],
    ['kubectl get pods -w | grep x', 'cannot go through a pipe yet'],
    ['vim', 'vim: command not found'],
  ])('%s is refused', (line, error) => {
    const said = type(line);
    expect(said.err).toContain(error);
    expect(said.code).not.toBe('0');
  });

  it('watches until it is stopped', () => {
    const said = type('watch -n 1 kubectl get cm -o name', undefined, 3_000_000);
    expect(said.out).toContain('Every 1.0s: kubectl get cm -o name\n\nconfigmap/kube-root-ca.crt');
    expect(said.requests.length).toBeGreaterThan(1);
    expect(said.code).toBe('');
  });

  it('splits as a shell does', () => {
    expect(parseLine(`a 'b c' "d \\" e" f\\ g # h`)).toMatchObject([
      { commands: [{ words: [{}, {}, {}, {}] }] },
    ]);
    expect(parseLine('a | | b')).toContain('syntax error');
  });

  it('knows the programs that the page completes', () => {
    expect(SHELL_PROGRAMS).toEqual(SHELL_COMMANDS);
  });
});

describe('text filters', () => {
  it.each([
    ['grep', ['-A1', 'b'], 'a\nb\nc\nd\n', 'b\nc\n'],
    ['grep', ['-E', 'a|d'], 'a\nb\nd\n', 'a\nd\n'],
    ['grep', ['-c', 'x'], 'a\n', '0\n'],
    ['head', ['-n', '-1'], 'a\nb\n', 'a\n'],
    ['tail', ['-n', '+2'], 'a\nb\nc\n', 'b\nc\n'],
    ['sort', ['-k2', '-n'], 'a 10\nb 9\n', 'b 9\na 10\n'],
    ['uniq', ['-c'], 'a\na\nb\n', '      2 a\n      1 b\n'],
    ['cut', ['-d/', '-f2'], 'pod/web\n', 'web\n'],
    ['tr', ['a-z', 'A-Z'], 'abc', 'ABC'],
    ['tr', ['-d', '\\n'], 'a\nb\n', 'ab'],
    ['awk', ['NR>1 {print $2, $NF}'], 'x y z\na b c\n', 'b c\n'],
    ['base64', ['-d'], 'w7w=\n', 'ü'],
    ['base64', [], 'ü', 'w7w=\n'],
    ['wc', ['-w'], 'a b\nc\n', '3\n'],
    ['sed', ['s/a/<&>/'], 'aa\n', '<a>a\n'],
    ['sed', ['s/\\(x\\):.*$/\\1:v4/'], 'x:1\n', 'x:v4\n'],
    ['sed', ['-n', '2,$p'], 'a\nb\nc\n', 'b\nc\n'],
    ['sed', ['/b/d'], 'a\nb\n', 'a\n'],
  ])('%s %j', (name, args, input, out) => {
    expect(runProgram(name, args, input).out).toBe(out);
  });
  it('says which flag it does not know', () => {
    expect(runProgram('grep', ['-Z', 'a'], '')).toEqual({
      out: '',
      error: "grep: invalid option -- 'Z'",
      code: 2,
    });
  });
});
