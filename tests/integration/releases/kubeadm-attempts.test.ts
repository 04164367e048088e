/** Attempts of commit 43624241 that rely on what kubeadm clusters then did wrong, such as a bare `kubectl drain`. */
import { expect, test } from 'vitest';
import { gradeOf, labAtRevision, regradeRequest } from '../../../src/labs/attempt.ts';
import { loadLabSource } from '../../../src/labs/catalog.ts';
import type { LabSource } from '../../../src/labs/format/lab.ts';
import { variantOf } from '../../../src/ui/labs/assignments/load-assignment.ts';
import { ReplayWorker } from '../../../src/ui/labs/grading/replay-worker.ts';
import { realEngine } from '../../../src/ui/session/testing/real-engine.ts';
import { releasedData } from './released-data.ts';

const ATTEMPTS = releasedData('43624241', 'kubeadm-attempts') as readonly {
  readonly id: string;
  readonly seed: number;
  readonly endUs: number;
  readonly actions: readonly (readonly [atUs: number, line: string])[];
  readonly score: number;
}[];

test.each(ATTEMPTS)('$id still scores $score', async ({ score, ...old }) => {
  const actions = old.actions.map(([atUs, line]) => ({
    atUs,
    action: { kind: 'kubectl', session: 't1', line } as const,
  }));
  const attempt = { ...old, actions, hints: 0, spentInSeconds: 0, isSubmitted: true };
  const lab = labAtRevision(variantOf((await loadLabSource(old.id)) as LabSource, old.seed), {});
  const worker = new ReplayWorker(() => ({ ...realEngine(), end: () => undefined }));
  const replay = await worker.replay(regradeRequest(lab, attempt), 110);
  worker.end();
  expect(replay !== null && 'results' in replay ? gradeOf(lab, replay.results, 0).score : replay).toBe(score);
});
