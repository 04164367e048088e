/** Installs VitePress on first use. As a dependency, it would slow down every `npm ci` and Git install. */
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../../generate/docs-markdown.ts';

const MANIFESTS = join(ROOT, 'scripts/build/manual/generator');
/** Written last. */
const COMPLETE = 'installed.txt';

/** Output goes to stderr, so that the output of `npm pack --json` stays valid. */
export async function run(program: string, args: readonly string[], cwd: string): Promise<void> {
  // On Windows, npm is a batch file.
  const shell = program === 'npm' && process.platform === 'win32';
  const [code] = (await once(spawn(program, args, { cwd, shell, stdio: ['ignore', 2, 2] }), 'exit')) as [
    number | null,
  ];
  if (code !== 0) throw new Error(`The manual could not be built: "${program} ${args.join(' ')}" failed.`);
}

/** Returns the folder that has its node_modules. */
export async function installGenerator(): Promise<string> {
  const lock = readFileSync(join(MANIFESTS, 'package-lock.json'));
  const folder = join(ROOT, '.cache/manual', createHash('sha256').update(lock).digest('hex').slice(0, 10));
  if (existsSync(join(folder, COMPLETE))) return folder;
  cpSync(MANIFESTS, folder, { recursive: true });
  // These override the settings that a calling npm, such as `npm publish --dry-run`, passes down.
  const local = [
    '--global=false',
    '--location=project',
    '--prefix=.',
    '--dry-run=false',
    '--json=false',
    '--include=optional',
  ];
  const quiet = ['--ignore-scripts', '--prefer-offline', '--no-audit', '--no-fund'];
  await run('npm', ['ci', ...local, ...quiet], folder);
  writeFileSync(join(folder, COMPLETE), '');
  return folder;
}
