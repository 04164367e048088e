import { expect, test, vi } from 'vitest';

test('the sandbox runs no code while it is forbidden', async () => {
  // An earlier test may have started the sandbox.
  vi.resetModules();
  const { forbidSandbox, SandboxRefusal } = await import('./forbid-sandbox.ts');
  const { runInSandbox } = await import('../../engine/sandbox/sandbox.ts');
  const call = { source: 'export const n = 7;', driver: '({ n }) => n', input: null, nowInMs: 0, seed: 1 };
  const allow = forbidSandbox();
  try {
    expect(() => runInSandbox(call)).toThrow(SandboxRefusal);
  } finally {
    allow();
  }
  expect(runInSandbox(call)).toMatchObject({ value: 7 });
});
