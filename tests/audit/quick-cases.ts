/** The part of the audit that `npm test` runs. The captions and the words of its pictures are pinned. */
import { expect, test } from 'vitest';
import { type StepPicture, stepPictures } from '../../scripts/screens/step-pictures.ts';
import { textsOf } from '../../src/ui/diagram/testing/frame-problems.ts';
import { actionStory } from '../../src/ui/replay/action-story.ts';
import { transcriptOf } from '../../src/ui/scene/testing/transcript.ts';
import { AUDITED, auditPictures, problemsOf } from './held-frames.ts';
import { randomCase } from './random-cases.ts';
import { linePlayer } from './untidy-cluster.ts';

/**
 * One list for each `commands-N` file. After two seeds of each kind of long story, each seed added the most new caption
 * keys for its CPU time. Only the second list needs a highly available cluster, which takes seconds to set up.
 */
const SEEDS = [
  [
    1457, 1461, 1503, 1523, 1540, 1554, 1585, 1628, 1637, 1660, 1661, 1669, 1678, 1680, 1687, 1766, 1810,
    1824, 1844, 1845, 1854, 1859, 1860, 1882, 1889, 1936, 1940, 1944, 1983, 2013, 2043, 2058, 2061, 2062,
    2071, 2072, 2074, 2085, 2101, 2150, 2170, 2195, 2219, 2222, 2242, 2244, 2251, 2258, 2275, 2319, 2341,
    2345, 2364, 2396, 2418, 2425, 2435, 2446, 2448, 2517, 2608, 2620, 2641, 2681, 2684,
  ],
  [
    1413, 1521, 1592, 1682, 1684, 1722, 1726, 1829, 1930, 1939, 1984, 2330, 2346, 2508, 2564, 2698, 2729,
    2742, 2749, 2769, 2773, 2780, 2790, 2791, 2810, 2818, 2820, 2830, 2833, 2846, 2866, 2869, 2886, 2919,
    2936, 2948, 2963, 2977, 2994, 2997, 3007, 3021, 3049, 3054, 3059, 3078, 3081, 3101, 3106, 3128, 3137,
    3145, 3167, 3232, 3263, 3280, 3290, 4286, 100880,
  ],
];

/** For each step, the texts that the step before it lacks. */
function drawnTextsOf(pictures: readonly StepPicture[]): string {
  const texts = pictures.map(({ frame }) => new Set(textsOf(frame)));
  return texts
    .map((own, i) =>
      `  ${i + 1}: ${[...own].filter((text) => !texts[i - 1]?.has(text)).join(' | ')}`.trimEnd(),
    )
    .join('\n');
}

/** Shares are counted from 1. */
export function testQuickCases(share: number): void {
  const play = linePlayer();
  const transcripts: string[] = [];
  test.each(SEEDS[share - 1] ?? [])('the pictures of seed %i pass the audit', (seed) => {
    const { preset, lines } = randomCase(seed);
    const problems = play(preset, lines, (run, action, line) => {
      const steps = actionStory(run.trace, action, AUDITED.t);
      const pictures = stepPictures(run, steps, AUDITED);
      const ending = `[seed ${seed}, ${steps.at(-1)?.ending}]`;
      transcripts.push(`${transcriptOf(line, steps, AUDITED.t)}${drawnTextsOf(pictures)}\n${ending}\n`);
      return problemsOf(auditPictures(run.trace, pictures)).map((problem) => `${line}: ${problem}`);
    });
    expect(problems.flat()).toEqual([]);
  });
  test('their captions and words match the pin', async () => {
    await expect(transcripts.join('\n')).toMatchFileSnapshot(`captions/commands-${share}.txt`);
  });
}
