import { expect, test } from 'vitest';
import { shortCommand } from './short-command.ts';

test.each([
  ['kubectl run web --image=nginx:1.27', 'kubectl run web --image=nginx:1.27'],
  ['kubectl scale deployment shop --replicas=4', 'kubectl scale deployment shop …'],
  ['x'.repeat(50), `${'x'.repeat(35)} …`],
])('%s is shown as %s', (line, shown) => {
  expect(shortCommand(line)).toBe(shown);
});
