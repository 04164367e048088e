/**
 * npm runs this after every `npm install` in a checkout, and before the package is packed or installed from git. Only a package needs the page and the
 * command built: a checkout builds when it is started, and gets the files that are made of installed packages. Plain JavaScript, since a checkout may be
 * installed without its tools.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { relative } from 'node:path';

const { npm_command: command = '', INIT_CWD: startedIn = '', npm_config_global: isGlobal } = process.env;
const isInside = !relative(process.cwd(), startedIn || '..').startsWith('..');
const isCheckout = ['install', 'ci', 'update', 'uninstall'].includes(command) && isInside && isGlobal !== 'true';

const tsx = 'node_modules/tsx/dist/cli.mjs';

if (!isCheckout || existsSync(tsx)) {
  const script = isCheckout ? 'scripts/generate/descriptions.ts' : 'scripts/build/package.ts';
  const { status } = spawnSync(process.execPath, [tsx, script], { stdio: 'inherit' });
  process.exitCode = status ?? 1;
}
