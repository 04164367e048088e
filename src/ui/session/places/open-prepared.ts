/** Opens a run that the build has computed, in place of simulating an entrance's setup. */
import type { Loader } from './loader.ts';

interface Opening {
  readonly step?: number | undefined;
  /** Of the new branch. */
  readonly name?: string;
}

/** Leaves the playhead paused at the run's step. Returns false, and changes nothing, if there is no such run. */
export async function openPrepared(
  loader: Loader,
  entrance: string,
  { step, name }: Opening,
): Promise<boolean> {
  const { session } = loader;
  const { prepared } = session;
  const run = prepared && (await loader.wait(() => prepared.runOf(entrance, step)));
  if (run === undefined || !session.canOpenRun(run)) return false;
  await loader.run(() => session.openRun(run, name));
  await loader.whenReady();
  return true;
}
