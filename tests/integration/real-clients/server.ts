/** Starts the project's servers as a user would, and runs the real kubectl against them. */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findKubectl } from '../../../scripts/check/kubectl.ts';
import { NODE_FLAGS } from '../../../scripts/check/node-flags.ts';
import { requirePosix } from '../../../scripts/check/posix-programs.ts';

const ROOT = join(import.meta.dirname, '../../..');

export interface Running {
  /** Everything that it printed, once it has exited. */
  readonly end: Promise<string>;
  readonly hasEnded: () => boolean;
  /** Waits until its output matches. Rejects if it exits first. */
  readonly printed: (pattern: RegExp) => Promise<string>;
  readonly type: (text: string) => void;
  readonly stop: () => void;
}

export interface KubectlServer {
  /** The printed command that sets KUBECONFIG. */
  readonly line: string;
  /** The page's URL, if there is one. */
  readonly address: string;
  /** The home and working directory of the commands. */
  readonly home: string;
  /** Runs a script in a shell where `line` was pasted. */
  readonly sh: (script: string) => Running;
  readonly kubectl: (words: string) => Running;
  readonly stop: () => void;
}

function watch(child: ChildProcess): Running {
  let output = '';
  let hasEnded = false;
  child.stdout?.on('data', (piece: Buffer) => (output += String(piece)));
  const end = new Promise<string>((resolve) => {
    child.on('close', () => {
      hasEnded = true;
      resolve(output);
    });
  });
  const printed = (pattern: RegExp) =>
    new Promise<string>((resolve, reject) => {
      const look = () => {
        const match = pattern.exec(output);
        if (match !== null) resolve(match[0]);
      };
      look();
      child.stdout?.on('data', look);
      void end.then(() => reject(new Error(`Exited without printing ${pattern}:\n${output}`)));
    });
  return {
    end,
    hasEnded: () => hasEnded,
    printed,
    type: (text) => void child.stdin?.write(text),
    stop: () => void child.kill(),
  };
}

/** `script` is the file behind `npm start` or `npm run serve`. */
export async function startServer(script: string, ...args: readonly string[]): Promise<KubectlServer> {
  requirePosix('The test with a real kubectl', 'sh');
  const words = [...NODE_FLAGS, join(ROOT, script), '--port', '0', ...args];
  const server = watch(spawn(process.execPath, words, { stdio: ['ignore', 'pipe', 'inherit'] }));
  const line = await server.printed(/^export KUBECONFIG=.+(?=\n)/m);
  const home = mkdtempSync(join(tmpdir(), 'orrery-home-'));
  const started = [server];
  const sh = (text: string) => {
    const env = { ...process.env, HOME: home, KUBECTL: findKubectl() };
    const preamble = `exec 2>&1\n${line}\nkubectl() { "$KUBECTL" "$@"; }\n`;
    const shell = watch(spawn('sh', ['-c', preamble + text], { cwd: home, env }));
    started.push(shell);
    return shell;
  };
  return {
    line,
    address: await server.printed(/http:\S+|$/),
    home,
    sh,
    // With `exec`, stopping the shell stops kubectl.
    kubectl: (text) => sh(`exec "$KUBECTL" ${text}`),
    stop: () => {
      for (const running of started) running.stop();
      rmSync(home, { recursive: true, force: true });
    },
  };
}
