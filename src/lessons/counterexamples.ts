/** Loads counterexamples: the short runs that correct a misconception. */
import type { Lesson } from './format/lesson.ts';

const scenes = import.meta.glob<Lesson>('./content/misconceptions/*/scene.yaml', { import: 'default' });

/** Fetches the short run that answers a misconception, such as M12; undefined if it has none. */
export async function openCounterexample(misconception: string): Promise<Lesson | undefined> {
  return scenes[`./content/misconceptions/${misconception.toLowerCase()}/scene.yaml`]?.();
}
