import { describe, expect, test } from 'vitest';
import type { StoryStep, Chapter, Ending } from '../../narration/story-step.ts';
import { createsPods, actionRunAt, milestonesOf } from './milestones.ts';
import { groupDecisionStages } from './decision-stages.ts';

function storyStep(atUs: number, chapter: Chapter, ending?: Ending, code = 'x'): StoryStep {
  const said = { what: { code }, why: { code } };
  const end = ending === undefined ? {} : { ending };
  return {
    kind: 'narrated',
    root: 0,
    atUs,
    standUs: atUs + 1,
    ...said,
    event: atUs,
    lights: [],
    chapter,
    subject: '',
    ...end,
  };
}

const FIRST_POD = [
  storyStep(100, 'ask'),
  storyStep(110, 'ask'),
  storyStep(120, 'store'),
  storyStep(130, 'store'),
  storyStep(140, 'choose'),
  storyStep(150, 'choose'),
  storyStep(160, 'start'),
  storyStep(170, 'start'),
  storyStep(180, 'end', 'done'),
];
/** Acts that nobody has told of yet: their event is no beat's. */
const acts = (...instants: readonly number[]) => instants.map((atUs) => ({ atUs, event: -atUs }));
const shown = (storySteps: readonly StoryStep[], us: number, makes = true) =>
  milestonesOf(storySteps, us, makes).map(
    ({ name, state, isDone }) => `${name} ${state}${isDone ? ' done' : ''}`,
  );

describe('the strip', () => {
  test('says what was reached, where one stands and what comes', () => {
    expect(shown(FIRST_POD, 125)).toEqual(['ask past done', 'store now', 'choose later', 'end later']);
    expect(shown(FIRST_POD, 165)).toEqual([
      'ask past done',
      'store past done',
      'choose now done',
      'end later',
    ]);
    expect(shown(FIRST_POD, 180).at(-1)).toBe('end now done');
  });

  test('an act right at an ending begins a run of its own', () => {
    const storySteps = [...FIRST_POD, storyStep(181, 'ask'), storyStep(190, 'store')];
    expect(actionRunAt(storySteps, acts(100, 180), 180).storySteps.map(({ atUs }) => atUs)).toEqual([
      181, 190,
    ]);
    expect(actionRunAt(storySteps, acts(100, 180), 179).storySteps).toEqual(FIRST_POD);
  });

  test('a fault that is told in one sentence is a run of its own, and leaves nothing to come', () => {
    const storySteps = [...FIRST_POD, storyStep(300, 'end', 'done')];
    const fault = [...acts(100), { atUs: 300, event: 300 }];
    expect(actionRunAt(storySteps, fault, 300)).toMatchObject({
      storySteps: [storySteps.at(-1)],
      before: 1,
      beforeUs: 100,
    });
    expect(actionRunAt(storySteps, fault, 299).storySteps).toEqual(FIRST_POD);
    expect(shown(storySteps.slice(-1), 300, false)).toEqual(['ask now done']);
  });

  test('promises what is not computed yet, but only after an act that makes something', () => {
    expect(shown(FIRST_POD.slice(0, 1), 100)).toEqual([
      'ask now done',
      'store later',
      'choose later',
      'end later',
    ]);
    expect(shown(FIRST_POD.slice(0, 1), 100, false)).toEqual(['ask now done', 'end later']);
    expect(milestonesOf([], 0, false)).toEqual([]);
  });

  test('leads to the last word of a chapter and says when that was', () => {
    const [ask, store, , end] = milestonesOf(FIRST_POD, 180, true);
    expect(ask?.goal?.atUs).toBe(100);
    expect([store?.goal?.atUs, store?.afterUs]).toEqual([130, 31]);
    expect([end?.goal?.atUs, end?.ending]).toEqual([180, 'done']);
  });

  test('has each chapter once, however long the run is', () => {
    const long = Array.from({ length: 5_000 }, (_, i) =>
      storyStep(i * 10, (['ask', 'store', 'control', 'choose', 'start'] as const)[i % 5] ?? 'ask'),
    );
    expect(milestonesOf(long, 40_000, true)).toHaveLength(5);
  });

  test('an early end is the last mark', () => {
    const refused = [storyStep(100, 'ask'), storyStep(110, 'end', 'refused')];
    expect(shown(refused, 110)).toEqual(['ask past done', 'end now done']);
  });
});

describe('a run', () => {
  const storySteps = [
    ...FIRST_POD,
    storyStep(300, 'ask'),
    storyStep(310, 'end', 'done'),
    storyStep(500, 'ask'),
  ];

  test('is what came of one act; the others are counted', () => {
    const run = actionRunAt(storySteps, acts(100, 300, 500), 305);
    expect(run.storySteps.map(({ atUs }) => atUs)).toEqual([300, 310]);
    expect(run).toMatchObject({ before: 1, behind: 1, beforeUs: 100, behindUs: 500 });
  });

  test('is not begun by an act of which nothing is told', () => {
    expect(actionRunAt(storySteps, acts(100, 300, 400, 450, 500), 305)).toMatchObject({
      before: 1,
      behind: 1,
    });
  });

  test('is everything where nobody did anything', () => {
    expect(actionRunAt(FIRST_POD, acts(), 110).storySteps).toHaveLength(FIRST_POD.length);
    expect(actionRunAt([], acts(), 0).storySteps).toEqual([]);
  });
});

test.each([
  ['kubectl run web --image=nginx', true],
  ['apply -f web.yaml', true],
  ['kubectl create deployment shop --image=nginx', true],
  ['kubectl get pods', false],
  ['kubectl delete pod web', false],
  ['', false],
])('%s makes Pods: %s', (line, makes) => {
  expect(createsPods(line)).toBe(makes);
});

test('a Pod’s path has its stages in order, and a wait belongs to the stage that it interrupts', () => {
  const codes = ['submit.send', 'schedule.filter', 'schedule.score', 'run.pull', 'wait.pull', 'run.start'];
  const steps = codes.map((code, i) => storyStep(i, 'choose', undefined, `scene.${code}`));
  expect(groupDecisionStages(steps, 48).map(({ name, marks }) => [name, marks.length])).toEqual([
    ['submit', 1],
    ['schedule', 2],
    ['run', 3],
  ]);
  const many = Array.from({ length: 2_000 }, (_, i) => storyStep(i, 'choose', undefined, 'scene.run.x'));
  expect(groupDecisionStages(many, 48)[0]?.marks.length).toBeLessThanOrEqual(48);
});
