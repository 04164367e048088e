/** Recreates the first page's cluster in the user's own, with commands that are saved and undone like any other. */
import { DEFAULT_WORLD } from '../../protocol/default-world.ts';
import { FIRST_POD } from '../../ui/scene/first-pod.ts';
import { runActionAt } from '../../ui/session/run-action-at.ts';
import type { Session } from '../../ui/session/session.ts';
import type { SessionState } from '../../ui/session/state.ts';
import { sampleAppsManifest } from './sample-apps.ts';
import { SAMPLE_APPS_FILE } from './visit.ts';

/** By then the Pods are running. */
const START_IN_US = 10_000_000;

function isUntouched({ world, lesson, guest, branches, branch }: SessionState): boolean {
  const { journal, canRedo } = branches.find(({ id }) => id === branch) ?? {};
  return world === DEFAULT_WORLD.preset && lesson === null && guest === '' && !journal?.length && !canRedo;
}

async function apply(page: Session, name: string, text: string): Promise<void> {
  const atUs = Math.floor(page.playhead.playedToUs);
  await runActionAt(page, atUs, {
    kind: 'kubectl',
    session: 't1',
    line: `kubectl apply -f ${name}`,
    files: { [name]: text },
  });
  await page.waitForFrontier(atUs + START_IN_US);
  page.playhead.seek(atUs + START_IN_US);
}

/** Returns false, and does nothing, if the user already has a cluster of their own. */
export async function copyCluster(page: Session, hasWeb: boolean): Promise<boolean> {
  if (!isUntouched(page.state)) return false;
  page.playhead.pause();
  await apply(page, SAMPLE_APPS_FILE, sampleAppsManifest());
  if (hasWeb) await apply(page, 'web.yaml', FIRST_POD.files['web.yaml']);
  return true;
}
