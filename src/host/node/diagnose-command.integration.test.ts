import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { node, pod } from '../../scheduling/testing/objects.ts';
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
