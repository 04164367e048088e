/**
 * Records what the `vim` on the PATH does with each case of the editor's ex commands. To add a case, append its
 * `text` and `commands` to the file and run `npm run vim-cases`.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

interface Case {
  readonly text: string;
  readonly commands: readonly string[];
}

const TARGET = join(import.meta.dirname, '../../src/ui/panels/terminal/editor/ex/testing/vim-cases.jsonl');
/** The editor's own defaults, and its first cursor position. */
const SETUP = ['set encoding=utf-8 expandtab tabstop=2 shiftwidth=2', 'call cursor(1, 1)'];
/** The first error. E749 only says that Ex mode cannot print the current line of an empty file. */
const ERROR = String.raw`matchstr(execute('messages'), 'E\(749\)\@!\d\+')`;
const REPORT = `call writefile([json_encode([getline(1, '$'), line('.'), ${ERROR}])], 'out')`;

function record({ text, commands }: Case, cwd: string): object {
  writeFileSync(join(cwd, 'in'), `${text}\n`);
  const input = [...SETUP, ...commands, REPORT, 'qall!', ''].join('\n');
  const { error: failure } = spawnSync('vim', ['-u', 'NONE', '-i', 'NONE', '-n', '-N', '-es', '-V1', 'in'], {
    cwd,
    input,
    env: { ...process.env, LC_ALL: 'C.UTF-8' },
  });
  if (failure !== undefined) throw failure;
  const [lines, line, error] = JSON.parse(readFileSync(join(cwd, 'out'), 'utf8')) as [
    string[],
    number,
    string,
  ];
  rmSync(join(cwd, 'out'));
  return { commands, text, result: lines.join('\n'), line, ...(error !== '' && { error }) };
}

const folder = mkdtempSync(join(tmpdir(), 'vim-cases-'));
try {
  const cases = readFileSync(TARGET, 'utf8').trim().split('\n');
  writeFileSync(
    TARGET,
    cases.map((line) => `${JSON.stringify(record(JSON.parse(line), folder))}\n`).join(''),
  );
} finally {
  rmSync(folder, { recursive: true });
}
