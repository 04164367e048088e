import { expect, test } from 'vitest';
import { lessonFolders, readLessonFolder } from '../../../scripts/build/lesson-files.ts';
import { experimentOf, figureOf } from '../../lessons/format/dial.ts';
import type { PlotDial } from '../../lessons/format/lesson.ts';
import { readLesson } from '../../lessons/format/read-lesson.ts';
import type { Experiment } from '../../protocol/experiment.ts';
import type { Update } from '../../protocol/update.ts';
import { SessionHost } from '../worker/session-host.ts';
import { runExperiment } from './experiment.ts';

const LESSONS = lessonFolders().map((folder) => readLessonFolder(folder).lesson);

type Claim = (figureAt: (value: string) => number) => void;

const vanishes =
  (from: string, to: string): Claim =>
  (at) =>
    expect([at(from) > 0, at(to)]).toEqual([true, 0]);

/** What each dial's text says about its figure. "Never" counts as infinity. */
const CLAIMS: Readonly<Record<string, Claim>> = {
  'two-probes': vanishes('1', '6'),
};

test.each(LESSONS.flatMap(({ id, world, dial }) => (dial && 'plot' in dial ? [{ id, world, dial }] : [])))(
  'the dial of $id does what its text says',
  ({ id, world, dial }) => {
    expect(CLAIMS).toHaveProperty([id]);
    CLAIMS[id]?.((value) => {
      expect(dial.values).toContain(value);
      return figureOf(dial, runExperiment(experimentOf(dial, world, value))) ?? Number.POSITIVE_INFINITY;
    });
  },
);

test('a dial can set the number of etcd members', () => {
  const { lesson } = readLesson({
    id: 'members',
    en: '# Title\n\nSubtitle',
    chinese: '# Title\n\nSubtitle',
    yaml: `minutes: 1
terms: [term-quorum]
goal: [{ object: nodes/node-1 }]
steps: [{ question: intro }, { end: summary }]
dial:
  values: [4, 5]
  sets-control-planes: true
  run: [{ stop: etcd-1 }, { stop: etcd-2 }, { wait: 10s }]
  every: 5s
  plot: [{ text: leader, color: ready, count: { members: leader } }]
  figure: { measure: last, count: { members: leader } }`,
  });
  const dial = lesson.dial as PlotDial;
  const leadersOf = (value: string) => figureOf(dial, runExperiment(experimentOf(dial, 'standard', value)));
  expect(['4', '5'].map(leadersOf)).toEqual([0, 1]);
});

test('a setup that fails is refused with its output', () => {
  const experiment: Experiment = {
    preset: 'standard',
    setup: [{ kind: 'run', line: 'kubectl get pod missing', files: {}, mayFail: false }],
    run: [],
    intervalInUs: 1_000_000,
    counters: [],
  };
  const updates: Update[] = [];
  new SessionHost((update) => updates.push(update)).handle({ kind: 'experiment', id: 7, experiment });
  expect(updates).toEqual([
    { kind: 'refused', id: 7, message: expect.stringContaining('"missing" not found') },
  ]);
});
