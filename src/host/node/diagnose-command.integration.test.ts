import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { node, pod, tainted } from '../../scheduling/testing/objects.ts';
import { listText } from '../../snapshot/sample.ts';
import { runDiagnose } from './diagnose-command.ts';

async function diagnose(name: string, content: string, ...flags: readonly string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'diagnose-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, name), content);
  const spies = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockReturnValue(true),
  );
  try {
    await runDiagnose([join(folder, name), ...flags], 'diagnose');
    const [stdout = '', stderr = ''] = spies.map(({ mock }) =>
      mock.calls.map(([text]) => String(text)).join(''),
    );
    return { stdout, stderr, exitCode: process.exitCode ?? 0 };
  } finally {
    for (const spy of spies) spy.mockRestore();
    process.exitCode = undefined;
  }
}

test('an empty YAML file may be a failed dump or a scenario', async () => {
  expect(await diagnose('cluster.yaml', '\n')).toMatchObject({
    exitCode: 2,
    stderr: expect.stringMatching(/cluster\.yaml:1: error: .*kubectl succeeded.*scenario/),
  });
});

test('--shell chooses how the commands are written', async () => {
  const dump = listText([node('a'), pod('web', '9')]);
  expect((await diagnose('cluster.json', dump, '--shell', 'powershell')).stdout).toContain(
    'if ($?) { kubectl replace',
  );
});

test('JSON output escapes the characters that control a terminal, and keeps their values', async () => {
  const key = 'gpu\u009b2J\u202e\u{e0041}';
  const dump = listText([node('a', tainted(key)), pod('web', '1')]);
  const { stdout } = await diagnose('cluster.json', dump, '--format', 'json');
  expect(stdout).not.toMatch(/[\u009b\u202e\u{e0041}]/u);
  expect(JSON.stringify(JSON.parse(stdout))).toContain(key);
});
