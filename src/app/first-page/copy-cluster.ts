/** Recreates the first page's cluster in the user's own, with commands that are saved and undone like any other. */
import { FIRST_POD } from '../../ui/scene/first-pod.ts';
import type { Loader } from '../../ui/session/places/loader.ts';
import { openPrepared } from '../../ui/session/places/open-prepared.ts';
import { ENTRANCES } from '../../ui/session/prepared.ts';
import { runActionAt } from '../../ui/session/run-action-at.ts';
import { SAMPLE_APPS_FILE } from '../../ui/session/sample-apps-file.ts';

/** By then the Pods are running. */
const START_IN_US = 10_000_000;

async function apply({ session: page, run }: Loader, name: string, text: string): Promise<void> {
  const atUs = Math.floor(page.playhead.playedToUs);
  await runActionAt(
    page,
    atUs,
    {
      kind: 'kubectl',
      session: 't1',
      line: `kubectl apply -f ${name}`,
      files: { [name]: text },
    },
    run,
  );
  await run(() => page.waitForFrontier(atUs + START_IN_US));
  page.playhead.seek(atUs + START_IN_US);
}

export async function copyCluster(loader: Loader, hasWeb: boolean): Promise<void> {
  // A prepared run would get a branch of its own in a session that has others.
  const isFirst = loader.session.state.branches.length <= 1;
  if (isFirst && (await openPrepared(loader, ENTRANCES.sampleApps, { step: hasWeb ? 2 : 1 }))) return;
  loader.report('setup');
  const { sampleAppsManifest } = await loader.wait(() => import('./sample-apps.ts'));
  await apply(loader, SAMPLE_APPS_FILE, sampleAppsManifest());
  loader.report('setup', 0.5);
  if (hasWeb) await apply(loader, 'web.yaml', FIRST_POD.files['web.yaml']);
}
