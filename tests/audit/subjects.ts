/** Everything that can be audited, as reports with titles. */
import { basename } from 'node:path';
import { citedText } from '../../src/protocol/cited-text.ts';
import { counterexampleFolders, lessonFolders, readLessonFolder } from '../../scripts/build/lesson-files.ts';
import { architectureClips, playedPictures, stepPictures } from '../../scripts/screens/step-pictures.ts';
import { type PlayedLesson, runLesson } from '../../src/ui/learn/player/testing/run-lesson.ts';
import { CASES } from '../../src/ui/scene/testing/cases.ts';
import { SCENE_EXAMPLES } from '../../src/ui/scene/testing/examples.ts';
import { formCasesOf } from '../../src/ui/scene/testing/form-cases.ts';
import { playScene } from '../../src/ui/scene/testing/scene-harness.ts';
import { casePlayer } from '../pins/case-player.ts';
import { auditClips } from './architecture.ts';
import type { Report } from './checks/audit.ts';
import { AUDITED, auditFrames, auditPictures, auditStory, earliestUsOf, heldFrameOf } from './held-frames.ts';
import { randomCase } from './random-cases.ts';
import { linePlayer } from './untidy-cluster.ts';

export interface Audited {
  readonly title: string;
  /** Reports are counted by it. */
  readonly kind: string;
  readonly report: Report;
}

export interface Choice {
  readonly names: readonly string[];
  readonly seeds: readonly number[];
  readonly preset: string;
}

type Subject = (choice: Choice) => Iterable<Audited> | AsyncIterable<Audited>;

const isChosen = (name: string, names: readonly string[]): boolean =>
  names.length === 0 || names.some((one) => name.includes(one));

/** One step, or all that the lesson has reached. */
export function auditLesson(played: PlayedLesson, index?: number): Report {
  const { session } = played;
  const isOverview = session.state.clusters.length > 0;
  return auditPictures(
    isOverview ? session.wholeTrace : session.trace,
    playedPictures(played, AUDITED, index),
  );
}

async function* lessons({ names }: Choice): AsyncIterable<Audited> {
  for (const folder of [...lessonFolders(), ...counterexampleFolders()]) {
    const title = basename(folder);
    if (!isChosen(title, names)) continue;
    const played = await runLesson(readLessonFolder(folder).lesson, 'step');
    yield { title, kind: 'lesson', report: auditLesson(played) };
  }
}

function* replays({ names }: Choice): Iterable<Audited> {
  const chosen = Object.entries(CASES).filter(([name]) => isChosen(name, names));
  const { play } = casePlayer(chosen.map(([, example]) => example));
  for (const [title, example] of chosen) {
    const played = play(example);
    yield { title, kind: 'replay', report: auditStory(played, played.action) };
  }
}

function* paths({ names }: Choice): Iterable<Audited> {
  for (const [title, example] of Object.entries(SCENE_EXAMPLES)) {
    if (!isChosen(title, names)) continue;
    const scene = playScene(example);
    const report = auditPictures(scene.trace, stepPictures(scene, scene.stepsIn(AUDITED.t), AUDITED));
    yield { title, kind: 'path', report };
  }
}

function* forms({ names, seeds }: Choice): Iterable<Audited> {
  for (const seed of seeds)
    for (const { title, name, run, draw } of formCasesOf(seed, AUDITED.t, names)) {
      const { frame } = draw(AUDITED.area);
      const sinceUs = earliestUsOf(frame, run.trace, run.sinceUs);
      const held = heldFrameOf({ frame }, { atUs: run.us, sinceUs }, [citedText(title)]);
      yield { title: `${title} (seed ${seed})`, kind: name, report: auditFrames(run.trace, [held]) };
    }
}

async function* architecture({ names }: Choice): AsyncIterable<Audited> {
  for (const [title, clipsIn] of await architectureClips()) {
    if (!isChosen(title, names)) continue;
    for (const report of auditClips(clipsIn(AUDITED.t))) yield { title, kind: title, report };
  }
}

/** Names choose the kinds of case, or words in their lines. */
function* random({ names, seeds }: Choice): Iterable<Audited> {
  const play = linePlayer();
  for (const seed of seeds) {
    const { kind, preset, lines } = randomCase(seed);
    if (!isChosen(`${kind} ${lines.join(' ')}`, names)) continue;
    yield* play(preset, lines, (run, action, line) => ({
      title: `seed ${seed}: ${line}`,
      kind,
      report: auditStory(run, action),
    }));
  }
}

const lines: Subject = ({ names, preset }) =>
  linePlayer()(preset, names, (run, action, title) => ({
    title,
    kind: 'line',
    report: auditStory(run, action),
  }));

export const SUBJECTS: ReadonlyMap<string, Subject> = new Map(
  Object.entries({ lessons, replays, paths, forms, architecture, random, lines }),
);
