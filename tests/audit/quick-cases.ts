/** The part of the audit that `npm test` runs: the first random cases that are quick to play. Their captions are pinned. */
import { expect, test } from 'vitest';
import { actionStory } from '../../src/ui/replay/action-story.ts';
import { stepPictures } from '../../scripts/screens/step-pictures.ts';
import { transcriptOf } from '../../src/ui/scene/testing/transcript.ts';
import { AUDITED, auditPictures, problemsOf } from './held-frames.ts';
import { type RandomCase, randomCase, USUAL_PRESET } from './random-cases.ts';
import { linePlayer } from './untidy-cluster.ts';

const SEEDS = Array.from({ length: 150 }, (_, i) => i + 1);
/** The number of `commands-N` test files. */
const SHARE_COUNT = 2;

/** The story of a lost node lasts minutes, and a large rollout has thousands of events. */
const SLOW = /^(?:power-off|disk-full)|(?:kubelet|containerd|kernel)\/|--replicas=(?:8|\d\d)/;

const isQuick = ({ preset, lines }: RandomCase): boolean =>
  preset === USUAL_PRESET && !lines.some((line) => SLOW.test(line));

/** Shares are counted from 1. */
export function testQuickCases(share: number): void {
  const play = linePlayer();
  const transcripts: string[] = [];
  const seeds = SEEDS.filter((seed) => isQuick(randomCase(seed))).filter(
    (_, i) => i % SHARE_COUNT === share - 1,
  );
  test.each(seeds)('the pictures of seed %i pass the audit', (seed) => {
    const { preset, lines } = randomCase(seed);
    const problems = play(preset, lines, (run, action, line) => {
      const steps = actionStory(run.trace, action, AUDITED.t);
      transcripts.push(`${transcriptOf(line, steps, AUDITED.t)}[seed ${seed}, ${steps.at(-1)?.ending}]\n`);
      const report = auditPictures(run.trace, stepPictures(run, steps, AUDITED));
      return problemsOf(report).map((problem) => `${line}: ${problem}`);
    });
    expect(problems.flat()).toEqual([]);
  });
  test('their captions match the pin', async () => {
    await expect(transcripts.join('\n')).toMatchFileSnapshot(`captions/commands-${share}.txt`);
  });
}
