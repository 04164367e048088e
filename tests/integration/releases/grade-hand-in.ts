/** Grades a hand-in with one lab, as the teacher's page does. */
import { expect } from 'vitest';
import { RELEASE } from '../../../src/protocol/release.ts';
import { inputsInText } from '../../../src/ui/labs/assignments/read-inputs.ts';
import { Gradebook } from '../../../src/ui/labs/grading/gradebook.ts';
import type { Outcome } from '../../../src/ui/labs/grading/grading-state.ts';
import { resultTables } from '../../../src/ui/labs/grading/results.ts';
import type { Text } from '../../../src/protocol/text.ts';
import { realEngine } from '../../../src/ui/session/testing/real-engine.ts';

interface GradedRow {
  readonly graded: Extract<Outcome, { kind: 'graded' }>;
  readonly flags: readonly Text[];
}

export async function gradeHandIn(assignment: string, handIn: string): Promise<GradedRow> {
  const book = new Gradebook(() => ({ ...realEngine(), end: () => undefined }), 1);
  for (const text of [assignment, handIn]) await book.add(await inputsInText('input', text));
  await expect.poll(() => book.store.getState().isRunning, { timeout: 110_000 }).toBe(false);
  const [row] = resultTables(book.store.getState(), RELEASE)[0]?.rows ?? [];
  const graded = row?.cells[0];
  if (graded?.kind !== 'graded') throw new Error(`not graded: ${JSON.stringify(graded)}`);
  return { graded, flags: row?.flags ?? [] };
}
