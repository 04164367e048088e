/**
 * Records the real kubectl's flags, and its results for the test cases of Go templates. To add a case, append its
 * `template` to the file and run `npm run kubectl-recordings`.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { devNull } from 'node:os';
import { join } from 'node:path';
import { findKubectl } from '../check/kubectl.ts';

const FOLDER = join(import.meta.dirname, '../../src/engine/cli/kubectl');
const KUBECTL = findKubectl();
/** Deprecated flags are missing from the help, so each command is asked whether it takes them. */
const HIDDEN = ['record', 'cpu-percent=', 'short', 'export', 'include-uninitialized', 'delete-local-data'];

function kubectl(args: readonly string[], input = '') {
  const env = { ...process.env, KUBECONFIG: devNull, LANG: 'C' };
  return spawnSync(KUBECTL, args, { encoding: 'utf8', env, input });
}

/** `output/o=` has a shorthand and needs a value. Switches have no `=`. */
function flagsIn(help: string): string[] {
  return [...help.matchAll(/^ {4}(?:-(\w), )?--([\w-]+)=(.*):$/gm)].map(([, short, name = '', value]) => {
    const isOptional =
      value === 'true' || value === 'false' || ['dry-run', 'validate', 'cascade'].includes(name);
    return `${name}${short ? `/${short}` : ''}${isOptional ? '' : '='}`;
  });
}

function* commandsBelow(words: readonly string[]): Generator<[string, string]> {
  const help = kubectl([...words, '--help']).stdout;
  const shown = flagsIn(words.length === 0 ? kubectl(['options']).stdout : help);
  const hidden = HIDDEN.filter(
    (flag) =>
      !shown.includes(flag) && kubectl([...words, `--${flag.replace('=', '=1')}`, '--help']).status === 0,
  );
  yield [words.join(' '), [...shown, ...hidden].join(' ')];
  for (const [, list = ''] of help.matchAll(/^\w.*Commands.*:\n((?: {2}\w.*\n)+)/gm))
    for (const [, name = ''] of list.matchAll(/^ {2}(\S+)/gm)) yield* commandsBelow([...words, name]);
}

const save = (name: string, value: unknown) =>
  writeFileSync(join(FOLDER, name), `${JSON.stringify(value, null, 2)}\n`);

save('real-flags.json', Object.fromEntries(commandsBelow([])));

const CASES = 'testing/template-cases.json';
const { object, cases } = JSON.parse(readFileSync(join(FOLDER, CASES), 'utf8')) as {
  object: unknown;
  cases: { template: string }[];
};
const withoutDump = (text: string) => text.replace(/ Printing more information[^]*/, '');
save(CASES, {
  object,
  cases: cases.map(({ template }) => {
    const args = ['patch', '--local', '-f', '-', '--type=merge', '-p', '{}', '--template', template];
    const { stdout, stderr } = kubectl(args, JSON.stringify(object));
    return { template, stdout: withoutDump(stdout), stderr: stderr.trimEnd() };
  }),
});
