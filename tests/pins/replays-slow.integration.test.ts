import { test } from 'vitest';
import { CASES, playCase } from '../../src/ui/scene/testing/cases.ts';
import { checkReplay, SLOW_CASES } from './replay-checks.ts';

test.each(SLOW_CASES)('replays/%s is true and legible, and matches its pin and its transcript', (name) => {
  checkReplay(name, playCase(CASES[name]));
});
