/** Runs the command and the npm scripts as a user would. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { IS_FULL_RUN } from '../../src/base/testing/test-size.ts';
import { type CommandSpec, ROOT_COMMAND } from '../../src/host/node/cli-commands.ts';
import { diagnoseScenario } from '../../src/host/node/diagnose-scenario.ts';
import { listText, sampleObjects } from '../../src/snapshot/sample.ts';

const ROOT = join(import.meta.dirname, '../..');
const manifest = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
  readonly version: string;
  readonly scripts: Readonly<Record<string, string>>;
};

/** Loads the engine from the cache that the other tests have filled. */
const CACHED_LOADER = './scripts/check/strip-types.mjs';

function run(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
  loader = CACHED_LOADER,
  input = '',
) {
  return spawnSync(process.execPath, ['--import', loader, ...args], {
    cwd: ROOT,
    input,
    env: { ...process.env, ...env },
    encoding: 'utf8',
    timeout: 100_000,
  });
}

test('npm test refuses an unknown stage and lists the stages', () => {
  const { status, stderr } = run(['scripts/check/test.ts', 'static', 'lesons']);
  expect(stderr).toContain('There is no stage "lesons". The stages are conformance, labs, static,');
  expect(status).toBe(2);
});

describe('kube-orrery', () => {
  const entry = 'scripts/cli/command.ts';

  test.each<CommandSpec>([ROOT_COMMAND, ...ROOT_COMMAND.subcommands])(
    '$name --help lists every flag',
    (command) => {
      const { status, stdout, stderr } = run([
        entry,
        ...command.name.split(' ').slice(1),
        '--typo',
        '--help',
      ]);
      expect([status, stderr]).toEqual([0, '']);
      expect(stdout).toContain(`Usage: ${command.name} [options]`);
      const text = stdout.replaceAll(/\s+/g, ' ');
      for (const { name, value, description } of command.flags)
        expect(text).toContain(`--${name} ${value === undefined ? '' : `${value} `}${description}`);
      for (const { name } of command.subcommands ?? []) expect(text).toContain(name);
    },
  );

  test('diagnose prints one root cause for a fault and none once it is healed, and exits with 0', () => {
    const file = 'src/engine/world/scenarios/scheduler-stopped.yaml';
    const broken = run([entry, 'diagnose', file, '--until', '11s']);
    expect(broken.status).toBe(0);
    expect(broken.stdout.match(/^Root cause:.*/gm)).toEqual([expect.stringContaining('kube-scheduler/cp-1')]);
    expect(diagnoseScenario(join(ROOT, file), { seed: '42', until: undefined })).toBe('No problems found.\n');
  });

  test('diagnose explains a snapshot from a file, a folder or standard input', () => {
    const text = listText(sampleObjects());
    const folder = mkdtempSync(join(tmpdir(), 'snapshot-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, 'cluster.json'), text, 'utf16le');
    writeFileSync(join(folder, 'cut.txt'), text.slice(0, 5000));
    const piped = run([entry, 'diagnose', '-'], {}, CACHED_LOADER, text);
    expect(piped).toMatchObject({ status: 0, stdout: expect.stringContaining('84 Insufficient cpu') });
    expect(run([entry, 'diagnose', folder]).stdout).toBe(piped.stdout);
    const pod = /^Pod (ml\/.*)/m.exec(piped.stdout)?.[1] ?? '';
    const { stdout } = run([entry, 'diagnose', join(folder, 'cluster.json'), '--format=json', '--pod', pod]);
    expect(JSON.parse(stdout)).toMatchObject({ pending: [{ namespace: 'ml', result: 'unschedulable' }] });
    expect(run([entry, 'diagnose', join(folder, 'cut.txt')])).toMatchObject({
      status: 2,
      stdout: '',
      stderr: expect.stringMatching(/cut.txt:\d+: error: The data is truncated/),
    });
  });

  // Each loads the engine. releases/command-line checks `sim` and `diagnose` without a new process.
  test.each([['serve', '--scenario'], ...(IS_FULL_RUN ? [['sim'], ['diagnose']] : [])])(
    '%s names the line of a bad scenario',
    (...args) => {
      const { status, stdout, stderr } = run([entry, ...args, 'package.json']);
      expect([status, stdout]).toEqual([2, '']);
      expect(stderr).toMatch(/^package\.json:2: error: unknown key "name"/);
    },
  );

  test('--version prints the version', () => {
    expect(run([entry, '--version'])).toMatchObject({ status: 0, stdout: `${manifest.version}\n` });
  });

  test.each([
    [['--prot', '1'], {}, "Unknown option '--prot'"],
    [['simulate'], {}, "Unexpected argument 'simulate'"],
    [[], { PORT: 'eighty' }, 'not "eighty"'],
    [['--port', '70000'], { PORT: 'eighty' }, 'not "70000"'],
  ])('%j with %j exits with 2 and points to --help', (args, env, message) => {
    const { status, stderr } = run([entry, ...args], env);
    expect(status).toBe(2);
    expect(stderr).toContain(message);
    expect(stderr).toContain('kube-orrery --help');
  });
});

const QUICK_SCRIPTS = ['start', 'diagnose'];
/** Each takes seconds to load, so only the full run starts them. */
const SLOW_SCRIPTS = [
  'sim',
  'serve',
  'lessons',
  'captions',
  'manual',
  'offline',
  'hashes',
  'browsers',
  'conformance',
  'vectors',
  'bench',
  'pictures',
  'site',
  'site:check',
];

test.each([...QUICK_SCRIPTS, ...(IS_FULL_RUN ? SLOW_SCRIPTS : [])])('npm run %s answers --help', (name) => {
  const [loader, ...args] = (manifest.scripts[name] ?? '').split(' ');
  const { status, stdout } = run([...args, '--help'], {}, loader);
  expect(stdout).toContain(`Usage: npm ${name === 'start' ? name : `run ${name}`} -- [options]`);
  expect(status).toBe(0);
});
