/** Chooses the preset and the lesson that a seed of the hostile-input test works on. */
import { lessonFolders, readLessonFolder } from '../../../scripts/build/lesson-files.ts';
import { interpolateAction, toEngineAction } from '../../../src/lessons/format/lesson-action.ts';
import type { Action } from '../../../src/protocol/action.ts';
import { ADD_ONS } from '../../../src/protocol/presets.ts';

const PRESETS = [
  'standard+dns+prometheus',
  'ha',
  'kubeadm',
  'federation',
  'nodes-1',
  ...ADD_ONS.map((addOn) => (addOn === 'dns' ? 'standard+dns' : `standard+dns+${addOn}`)),
];

/** Odd seeds go through the presets, and even seeds use their lesson's own. */
export function planOf(seed: number): { readonly preset: string; readonly samples: readonly Action[] } {
  const folders = lessonFolders();
  const { lesson } = readLessonFolder(folders[(seed >> 1) % folders.length] as string);
  // A variable that is not set by the run stands for its own name.
  const variables = new Proxy({}, { get: (_, name) => name });
  const samples = lesson.steps.flatMap(({ acts }) =>
    acts.flatMap((act) =>
      act.kind === 'faults' ? [] : toEngineAction(interpolateAction(act, variables), []),
    ),
  );
  return {
    preset: seed % 2 === 0 ? lesson.world : (PRESETS[(seed >> 1) % PRESETS.length] as string),
    samples,
  };
}
