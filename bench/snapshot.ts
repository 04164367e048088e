/** Explaining a snapshot. The goals are 3 s for 300 nodes, and 30 s and 2 GB for 3,000 on the command line. */
import { spawnSync } from 'node:child_process';
import { rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { openPageHarness } from '../scripts/browser/page.ts';
import { bundle, OUT, ROOT } from './bundled.ts';
import { writeSnapshot } from './snapshot-file.ts';

const PRINT_PEAK =
  'data:text/javascript,process.on("exit",()=>console.error(process.resourceUsage().maxRSS))';

const print = (row: object) => process.stdout.write(`${JSON.stringify({ bench: 'snapshot', ...row })}\n`);

function onCommandLine(command: string, path: string): object {
  const startInMs = performance.now();
  // A direct child would inherit this process's peak memory.
  const { status, stderr } = spawnSync(
    'sh',
    ['-c', '"$@"; exit', 'sh', process.execPath, '--import', PRINT_PEAK, command, path],
    {
      encoding: 'utf8',
    },
  );
  if (status !== 0) throw new Error(stderr);
  return { ms: Math.round(performance.now() - startInMs), peak_mb: Math.round(Number(stderr) / 1000) };
}

/** From choosing the file to the first Pod's remedies. */
async function onPage(path: string): Promise<object> {
  const harness = await openPageHarness();
  const page = await harness.open({}, undefined, '/#snapshot');
  const input = page.locator('[data-takes-snapshot] input');
  await input.waitFor({ state: 'attached' });
  await page.waitForTimeout(3000);
  const tasks = await page.evaluateHandle(() => {
    const durations = [0];
    new PerformanceObserver((list) =>
      durations.push(...list.getEntries().map(({ duration }) => duration)),
    ).observe({ type: 'longtask' });
    return durations;
  });
  const startInMs = performance.now();
  await input.setInputFiles(path);
  await page.waitForFunction(() => document.body.textContent.includes('Tested remedies'));
  const row = {
    ms: Math.round(performance.now() - startInMs),
    longest_task_ms: Math.max(...(await tasks.jsonValue())),
  };
  await harness.close();
  return row;
}

export async function run(): Promise<void> {
  const command = await bundle(join(ROOT, 'src/host/node/diagnose.ts'), 'snapshot');
  for (const [nodes, format] of [
    [300, 'json'],
    [300, 'yaml'],
    [3000, 'json'],
  ] as const) {
    const path = join(OUT, `cluster.${format}`);
    writeSnapshot(path, nodes);
    const input = { nodes, format, file_mb: Math.round(statSync(path).size / 1e6) };
    print({ ...input, where: 'command line', ...onCommandLine(command, path) });
    if (nodes === 300 && format === 'json') print({ ...input, where: 'page', ...(await onPage(path)) });
    rmSync(path);
  }
}
