/** The pins that should exist, and those that do. A pin's name is its path in this folder, without `.txt`. */
import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { counterexampleFolders, lessonFolders, readLessonFolder } from '../../scripts/build/lesson-files.ts';
import type { SceneDial } from '../../src/lessons/format/lesson.ts';
import { MAP_LAYERS } from '../../src/protocol/step-view.ts';
import { CASES } from '../../src/ui/scene/testing/cases.ts';
import { SCENE_EXAMPLES } from '../../src/ui/scene/testing/examples.ts';

export const sceneDials = (): (readonly [name: string, dial: SceneDial, world: string])[] =>
  lessonFolders().flatMap((folder) => {
    const { id, dial, world } = readLessonFolder(folder).lesson;
    return dial && 'subjects' in dial ? [[`dials/${id}`, dial, world] as const] : [];
  });

export const expectedPins = (): readonly string[] =>
  [
    ...[...lessonFolders(), ...counterexampleFolders()].map((folder) => `lessons/${basename(folder)}`),
    ...sceneDials().map(([name]) => name),
    ...[...Object.keys(CASES), 'helm-release'].flatMap((name) => [`replays/${name}`, `transcripts/${name}`]),
    ...Object.keys(SCENE_EXAMPLES).map((name) => `pod-paths/${name}`),
    ...[...MAP_LAYERS, 'tour', 'stopped'].map((name) => `architecture/${name}`),
    'forms/usage',
    'forms/autoscaler',
    'forms/balancer',
    'live/playground',
  ].sort();

export const storedPins = (): readonly string[] =>
  readdirSync(import.meta.dirname, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.txt'))
    .map((path) => path.replaceAll('\\', '/').slice(0, -'.txt'.length))
    .sort();
