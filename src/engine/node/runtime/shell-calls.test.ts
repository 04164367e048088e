import { describe, expect, it } from 'vitest';
import { streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { ProgramResult } from '../../wires/program.ts';
import { LINUX_TREE } from '../../os/files/linux-tree.ts';
import type { Files } from './files.ts';
import { interrupted, type Output, type ProgramCall, runShell, shellOf, withAnswer } from './shell.ts';
import type { ProcessEnv } from './shell-utilities.ts';

const around: ProcessEnv = {
  nowUs: 0,
  epochSeconds: 1_799_999_999,
  hostname: 'web',
  ip: '10.244.1.2',
  get: () => undefined,
  main: 'sh',
  has: (name) => name !== 'bash',
  canCall: true,
};

const missing = (name: string) => `cat: can't open '/${name}': No such file or directory\n`;

/** `wget ok1` prints its word, `wget bad1` complains as cat does of a file that is not there. */
function answerTo({ argv }: ProgramCall): ProgramResult {
  const word = argv.at(-1) ?? '';
  const isWell = word.startsWith('ok');
  return {
    out: isWell ? `${word}\n` : '',
    err: isWell ? '' : missing(word),
    status: isWell ? 0 : 1,
    files: [],
  };
}

const textOf = (output: readonly Output[], wanted: Output['stream']) =>
  output.map(({ stream, text }) => (stream === wanted ? text : '')).join('');

/** Plays a script to its end, with every program that it calls. */
function play(script: string) {
  const files: Files = { layer: SortedMap.empty(), disk: SortedMap.empty(), mounts: [], image: LINUX_TREE };
  const output: Output[] = [];
  const calls: string[] = [];
  let process = shellOf(script, new Map());
  let sleptInUs = 0;
  for (let n = 0; n < 500; n += 1) {
    const ran = runShell(process, files, around);
    output.push(...ran.output);
    process = ran.process;
    const { pause } = ran;
    if (pause.do === 'sleep') sleptInUs += pause.inUs;
    else if (pause.do === 'call') {
      sleptInUs += pause.call.afterInUs;
      calls.push(`${pause.call.argv.at(-1)} at ${sleptInUs / 1_000_000}`);
      process = withAnswer(process, answerTo(pause.call));
    } else {
      const [out, err] = [textOf(output, 'stdout'), textOf(output, 'stderr')];
      const code = pause.do === 'exit' ? pause.code : -1;
      return { out, err, code, sleptInUs, files: [...files.layer], calls };
    }
  }
  throw new Error(`this script does not end: ${script}`);
}

/** A script in which programs are called anywhere; `plain` has commands of the shell in their place. */
function draw(random: WordStream, depth: number): string {
  const word = () => `${random.pick(['ok', 'ok', 'bad'])}${random.between(1, 9)}`;
  const simple = () =>
    random.pick([
      () => `wget ${word()}`,
      () => `wget ${word()}`,
      () => 'echo "$X"',
      () => 'sleep 1',
      () => `X=$(wget ${word()})`,
      () => `wget ${word()} >> /tmp/f`,
      () => `wget ${word()} 2>&1 | wc -c`,
      () => 'cat /tmp/f',
    ])();
  if (depth === 0) return simple();
  const inner = () => draw(random, depth - 1);
  /** Quotes do not nest: what has some already stays as it is. */
  const inShell = (script: string, behind = '') =>
    script.includes("'") ? script : `sh -c '${script}'${behind}`;
  return random.pick([
    () => `${inner()}; ${inner()}`,
    () => `${inner()}\n${inner()}`,
    () => `if ${simple()}; then ${inner()}; else ${inner()}; fi`,
    () => `for i in 1 2; do ${inner()}; done`,
    () => `${simple()} && ${simple()} || ${simple()}`,
    () => `X=$(${inner().replaceAll('\n', '; ')})`,
    () => inShell(inner()),
    () => inShell(inner(), ' | cat'),
  ])();
}

const plain = (script: string) =>
  script.replace(/wget (ok\d)/g, 'echo $1').replace(/wget (bad\d)/g, 'cat /$1');

describe('a shell that calls programs which talk to others', () => {
  it('does what it would do if they answered at once, wherever they stand', () => {
    const random = new WordStream(Int32Array.from(streamSeed(11, 'shell')), 0);
    let count = 0;
    for (let n = 0; n < 200; n += 1) {
      const script = draw(random, random.between(0, 3));
      const { calls, ...played } = play(script);
      const { calls: none, ...wanted } = play(plain(script));
      expect(none).toEqual([]);
      expect({ script, ...played }).toEqual({ script, ...wanted });
      count += calls.length;
    }
    expect(count).toBeGreaterThan(200);
  });

  it('calls them at their time, once each', () => {
    const { calls, out, sleptInUs } = play(
      "wget ok1; x=$(sleep 2; wget ok2; sleep 1; wget ok3); echo $x; sh -c 'sleep 1; wget ok4'",
    );
    expect(calls).toEqual(['ok1 at 0', 'ok2 at 2', 'ok3 at 3', 'ok4 at 4']);
    expect([out, sleptInUs]).toEqual(['ok1\nok2 ok3\nok4\n', 4_000_000]);
  });

  it('keeps what a program leaves in files, and says where it cannot', () => {
    const files: Files = { layer: SortedMap.empty(), disk: SortedMap.empty(), mounts: [], image: LINUX_TREE };
    const first = runShell(shellOf('cd /tmp; wget web; cat page', new Map()), files, around);
    expect(first.pause).toMatchObject({ do: 'call', call: { argv: ['wget', 'web'], isShown: true } });
    const answer = { out: '', err: '', status: 0, files: [['page', 'hi\n']] } as const;
    expect(runShell(withAnswer(first.process, answer), files, around).output).toEqual([
      { stream: 'stdout', text: 'hi\n' },
    ]);
    const astray = { ...answer, files: [['/no/where', 'hi\n']] } as const;
    expect(textOf(runShell(withAnswer(first.process, astray), files, around).output, 'stderr')).toContain(
      "wget: can't open '/no/where': No such file or directory\n",
    );
  });

  it('does what it set for a signal between two commands, and goes on or ends', () => {
    const files: Files = { layer: SortedMap.empty(), disk: SortedMap.empty(), mounts: [], image: LINUX_TREE };
    const rest = (action: string) =>
      runShell(shellOf(`trap '${action}' TERM; sleep 5; echo after`, new Map()), files, around).process;
    const goesOn = runShell(interrupted(rest('echo bye')), files, around);
    expect([textOf(goesOn.output, 'stdout'), goesOn.pause]).toMatchObject([
      'bye\nafter\n',
      { do: 'exit', isEnd: true },
    ]);
    const ends = runShell(interrupted(rest('echo bye; exit 3')), files, around);
    expect([textOf(ends.output, 'stdout'), ends.pause]).toMatchObject(['bye\n', { do: 'exit', code: 3 }]);
  });
});
