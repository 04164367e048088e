/** What a real shell cannot check: time, calls, signals and the interface for hosts. See also tests/shell. */
import { describe, expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import type { ShellOptions } from './host.ts';
import {
  cwdOf,
  isIncomplete,
  isWokenBy,
  runShell,
  type Shell,
  statusOf,
  withCallOutput,
  withCallResult,
  withCommand,
  withInterrupt,
  withScript,
  withSignal,
} from './shell.ts';
import { play, testHost, testShell, textOf } from './testing/play.ts';

/** A shell that keeps its state and its files from one turn to the next. */
function session(options: Partial<ShellOptions> = {}) {
  const host = testHost('bash');
  let shell = testShell('bash', options);
  const run = (change: (before: Shell) => Shell = (same) => same, seconds = 0) => {
    const turn = runShell(structuredClone(change(shell)), { ...host, nowUs: seconds * 1e6 });
    shell = turn.shell;
    return { ...turn, text: textOf(turn.output) };
  };
  return { run, type: (line: string) => run((before) => withScript(before, line)), files: host.files };
}

describe('time', () => {
  test.each([
    ['for i in 1 2; do remote $i; sleep 1; done', ['0s call remote 1', '0s 1', '1s call remote 2', '1s 2']],
    ['f() { echo a; sleep 2; echo b; }; f | tr ab AB', ['0s A', '2s B']],
    ['x=$(sleep 2; remote a; sleep 1); echo $x', ['2s call remote a', '3s a']],
    ['(sleep 3; echo job) & sleep 1; echo main; wait; echo end', ['1s main', '3s job', '3s end']],
    ['timeout 2.5 sh -c "while :; do echo t; sleep 1; done"; echo $?', ['0s t', '1s t', '2s t', '2.5s 124']],
    ["echo a b | xargs -n 1 sh -c 'sleep 1; echo $0'", ['1s a', '2s b']],
    ['sleep 5 | { read -t 2 x; echo $? $SECONDS; }', ['2s 142 2']],
    ['echo a > f; (sleep 1.5; echo b >> f) & timeout 4 tail -f f | grep -m 1 b', ['2s b']],
    ['(sleep 0.5; echo a > f) & timeout 3 tail -F f 2> /dev/null', ['1s a']],
  ])('%s', (script, events) => {
    expect(play(script).events).toEqual(events);
  });

  test('tail -f /dev/null sets no timer', () => {
    expect(session().type('tail -f /dev/null').pause).toEqual({
      kind: 'wait',
      wakeAtUs: Number.POSITIVE_INFINITY,
    });
  });
});

describe('calls', () => {
  function draw(random: WordStream, depth: number): string {
    const call = () => `remote w${random.between(1, 9)}`;
    const inner = () => draw(random, depth - 1);
    const simple = [
      call,
      () => 'echo "$x" $((n += 1))',
      () => 'sleep 1',
      () => `x=$((n += 1))$(${call()})$(${call()})`,
      () => `${call()} >> f`,
      () => `cat f; : > "$(${call()})"`,
      () => `find . -name 'w*' -exec rm {} \\; -exec remote {} \\;`,
    ];
    const compound = [
      () => `${inner()}; ${inner()}`,
      () => `for i in $(${call()}) 2; do ${inner()}; done`,
      () => `x=$( ${inner()} )`,
      () => `{ ${inner()}; } | tr w W`,
      () => `case $(${call()}) in w[1-4]) ${inner()};; esac`,
    ];
    return random.pick(depth === 0 ? simple : compound)();
  }

  test('a script does the same whether a command ends at once or later', () => {
    const random = new WordStream(Int32Array.from(streamSeed(11, 'shell')), 0);
    let calls = 0;
    for (let n = 0; n < 200; n += 1) {
      const script = `: > f; ${draw(random, random.between(0, 3))}; ls; cat f; echo $n`;
      const { events, ...played } = play(script);
      const { events: _, ...wanted } = play(script.replaceAll('remote', 'echo'));
      expect({ script, ...played }).toEqual({ script, ...wanted });
      calls += events.filter((event) => event.includes('call')).length;
    }
    expect(calls).toBeGreaterThan(200);
  });

  test('a call describes its command', () => {
    const { calls } = session().type('cd /tmp; echo in | A=1 remote - 2> /dev/null; echo next');
    expect(calls).toMatchObject([
      {
        argv: ['remote', '-'],
        stdin: 'in\n',
        cwd: '/tmp',
        isStdoutDirect: true,
        isStderrDirect: false,
        isLastCommand: false,
      },
    ]);
    expect(calls[0]?.env.get('A')).toBe('1');
  });

  test.each([
    ['true && remote', true, true],
    ['exec remote; echo no', true, true],
    ['sh -c "env A=1 remote > f"', true, true],
    ['trap : TERM; remote', false, true],
    ['remote | cat', false, true],
    ['remote || true', false, false],
  ])('%s: replaces the shell %s, is last %s', (script, replacesShell, isLastCommand) => {
    expect(session().type(script).calls).toMatchObject([{ replacesShell, isLastCommand }]);
  });

  test('a program that does not read its input leaves it to the loop', () => {
    expect(play("printf 'a\\nb\\n' | while read x; do remote $x; done").stdout).toBe('a\nb\n');
  });

  test('output streams through filters, and a closed pipe cancels the call', () => {
    const { run, type } = session();
    const id = type('remote | grep web | head -n 2').calls[0]?.id ?? 0;
    const say = (text: string) => run((shell) => withCallOutput(shell, id, { stream: 'stdout', text }));
    expect([say('db\nweb-1\nwe').text, say('b-2\n').text]).toEqual(['web-1\n', 'web-2\n']);
    say('web-3\n');
    expect(say('web-4\n')).toMatchObject({ cancelledCalls: [id], pause: { kind: 'exit', code: 0 } });
  });

  test('a command runs without expansion', () => {
    expect(session().run((shell) => withCommand(shell, ['echo', '$HOME'])).text).toBe('$HOME\n');
  });
});

describe('an interactive shell', () => {
  test('keeps its state between lines, and survives errors', () => {
    const { type } = session({ isInteractive: true, aliases: new Map([['k', 'echo kubectl']]) });
    type('x=1; f() { echo f$x; }; cd /tmp; alias kg="k get"');
    expect(type('echo ${y?}; echo no').text).toBe('bash: y: parameter not set\n');
    expect(type('fi').text).toBe("bash: syntax error near unexpected token `fi'\n");
    const { text, shell, pause } = type('f; kg pods; nosuch');
    expect(text).toBe('f1\nkubectl get pods\nbash: nosuch: command not found\n');
    expect([cwdOf(shell), statusOf(shell), pause.kind]).toEqual(['/tmp', 127, 'prompt']);
    expect(type('exit 3').pause).toMatchObject({ kind: 'exit', code: 3 });
  });

  test('Ctrl-C ends the foreground command, undoes its redirections and spares jobs', () => {
    const { run, type } = session({ isInteractive: true });
    const [job, foreground] = [type('remote job &'), type('while :; do remote | cat; done > f')].map(
      ({ calls }) => calls[0]?.id ?? 0,
    );
    expect(run(withInterrupt)).toMatchObject({ cancelledCalls: [foreground], pause: { kind: 'prompt' } });
    expect(type('echo $?').text).toBe('130\n');
    expect(
      run((shell) => withCallResult(shell, job ?? 0, { stdout: 'late\n', stderr: '', exitCode: 0 })).text,
    ).toBe('late\n');
  });

  test.each([
    'echo "a',
    "echo 'a",
    'cat <<EOF\na',
    'cat <<EOF',
    'for i in 1; do',
    'a |',
    'a &&',
    'echo $(a',
    'a \\',
    'f() {',
    'case a in',
  ])('%j needs another line', (source) => expect(isIncomplete(source, 'bash')).toBe(true));

  test.each(['', 'echo a', 'cat <<EOF\na\nEOF', 'a &', 'done', 'echo a >', "echo a # it's"])(
    '%j is complete',
    (source) => expect(isIncomplete(source, 'bash')).toBe(false),
  );
});

describe('signals to PID 1', () => {
  const terminate = (shell: Shell) => withSignal(shell, 'TERM');

  test('a trap waits for the foreground command', () => {
    const { run, type } = session({ pid: 1 });
    expect(isWokenBy(type("trap 'echo bye' TERM; sleep 5; echo after").shell, 'TERM')).toBe(false);
    expect(run(terminate, 1).text).toBe('');
    expect(run(undefined, 5)).toMatchObject({ text: 'bye\nafter\n', pause: { kind: 'exit', code: 0 } });
  });

  test('a trap interrupts wait', () => {
    const { run, type } = session({ pid: 1 });
    expect(isWokenBy(type("trap 'kill $!; wait $!; exit $?' TERM; sleep 99 & wait").shell, 'TERM')).toBe(
      true,
    );
    expect(run(terminate, 1).pause).toMatchObject({ kind: 'exit', code: 143 });
  });

  test('without a trap they are ignored', () => {
    expect(session({ pid: 1 }).type('kill 1; kill -9 1; echo alive').text).toBe('alive\n');
  });
});

test.each([
  'select x in a; do :; done',
  'echo a > >(cat)',
  'exec 3<> f',
  'echo > /dev/tcp/db/5432',
  'shopt -s extglob',
  'fg',
  'declare -n r=x',
])('%s fails and says that it is not simulated', (script) => {
  const { stderr, exitCode } = play(script);
  expect(stderr).toContain('not simulated');
  expect(exitCode).toBeGreaterThan(0);
});
