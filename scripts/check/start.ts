/** Runs `npm start` as the README does, fetches the page and its script from the printed URL, and stops the server. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { join } from 'node:path';

const ROOT = join(import.meta.dirname, '../..');
const IS_WINDOWS = process.platform === 'win32';

function printedUrl(server: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    let output = '';
    server.stdout?.on('data', (chunk: Buffer) => {
      process.stdout.write(chunk);
      output += chunk.toString();
      const url = /Kube Orrery is at (http\S+)\s/.exec(output)?.[1];
      if (url !== undefined) resolve(url);
    });
    server.on('error', reject);
    server.on('exit', (code) => reject(new Error(`npm start exited with ${code} before it printed a URL.`)));
  });
}

async function fetchText(url: URL, type: string): Promise<string> {
  const response = await fetch(url);
  const actual = response.headers.get('content-type') ?? '';
  if (!response.ok || !actual.includes(type))
    throw new Error(`${url.href} answered ${response.status} with "${actual}", not 200 with ${type}.`);
  return response.text();
}

/** npm, its shell and the server are separate processes, and all must end. */
function stop({ pid, exitCode }: ChildProcess): void {
  if (pid === undefined || exitCode !== null) return;
  if (IS_WINDOWS) spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']);
  else process.kill(-pid, 'SIGTERM');
}

// On Windows, npm is a .cmd file, which needs a shell.
const server = spawn('npm start', {
  cwd: ROOT,
  shell: true,
  detached: !IS_WINDOWS,
  stdio: ['ignore', 'pipe', 'inherit'],
});
try {
  const url = new URL(await printedUrl(server));
  const script = /"(\.?\/?assets\/[^"]+\.js)"/.exec(await fetchText(url, 'html'))?.[1];
  if (script === undefined) throw new Error(`The page at ${url.href} names no script.`);
  await fetchText(new URL(script, url), 'javascript');
  console.log(`npm start serves the page and ${script}.`);
} finally {
  stop(server);
}
