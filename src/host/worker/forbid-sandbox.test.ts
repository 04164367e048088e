import { expect, test } from 'vitest';
import type * as Sandbox from '../../engine/sandbox/sandbox.ts';
import { forbidSandbox, SandboxRefusal } from './forbid-sandbox.ts';

/** Test files share their modules, and another may have started the sandbox. The query loads a new copy. */
const UNSTARTED = '../../engine/sandbox/sandbox.ts?unstarted';

test('the sandbox runs no code while it is forbidden', async () => {
  const { runInSandbox } = (await import(UNSTARTED)) as typeof Sandbox;
  const call = { source: 'export const n = 7;', driver: '({ n }) => n', input: null, nowInMs: 0, seed: 1 };
  const allow = forbidSandbox();
  try {
    expect(() => runInSandbox(call)).toThrow(SandboxRefusal);
  } finally {
    allow();
  }
  expect(runInSandbox(call)).toMatchObject({ value: 7 });
});
