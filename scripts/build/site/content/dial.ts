/** Runs every value of a lesson's dial, and draws the results. */
import { runExperiment } from '../../../../src/host/experiment/experiment.ts';
import {
  DIAL_TEXT,
  dialTextId,
  experimentOf,
  figureOf,
  totalsOf,
} from '../../../../src/lessons/format/dial.ts';
import type { Lesson, PlotDial, SceneDial } from '../../../../src/lessons/format/lesson.ts';
import type { Translate } from '../../../../src/ui/kit/i18n.ts';
import { figureText } from '../../../../src/ui/learn/dial/figure-text.ts';
import { runDialValue } from '../../../../src/ui/learn/dial/run-dial-value.ts';
import { localEngine } from '../../../../src/ui/learn/player/testing/run-lesson.ts';
import { parseSubjects } from '../../../../src/ui/lesson-state/parse-subjects.ts';
import { stillFrameOf } from '../../../../src/ui/pictures/cluster/still-frame.ts';
import type { PageDial, Picture } from './page-step.ts';
import { pictureOf } from './picture.ts';
import { plotFrameOf } from './plot-frame.ts';
import { captionOf } from './question.ts';

type Draw = (t: Translate) => Picture;

async function sceneRuns({ world }: Lesson, dial: SceneDial): Promise<readonly Draw[]> {
  const direction = parseSubjects(dial.subjects, false);
  const runs = await Promise.all(dial.values.map((value) => runDialValue(localEngine(), dial, world, value)));
  return runs.map((run) => (t) => pictureOf((canvas) => stillFrameOf(run, direction, canvas, t)));
}

function plotRuns(lesson: Lesson, dial: PlotDial): readonly Draw[] {
  const runs = dial.values.map((value) => runExperiment(experimentOf(dial, lesson.world, value)));
  const top = Math.max(1, ...runs.flatMap(totalsOf));
  return runs.map((samples) => (t) => {
    const nameOf = (text: string) => t.say(captionOf(lesson, dialTextId(text)).what);
    const headline = `${figureText(t, dial, figureOf(dial, samples))} ${nameOf('figure')}`;
    return pictureOf((canvas) => plotFrameOf({ dial, samples, top, headline, nameOf }, canvas, t));
  });
}

export async function runDial(lesson: Lesson): Promise<((t: Translate) => PageDial) | undefined> {
  const { dial } = lesson;
  if (dial === undefined) return undefined;
  const runs = 'plot' in dial ? plotRuns(lesson, dial) : await sceneRuns(lesson, dial);
  return (t) => ({
    caption: captionOf(lesson, DIAL_TEXT),
    setting: captionOf(lesson, dialTextId('setting')).what,
    start: dial.start,
    runs: runs.map((draw, i) => ({ value: dial.values[i] ?? '', picture: draw(t) })),
  });
}
