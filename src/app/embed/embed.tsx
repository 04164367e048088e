import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { preloadClusterPicture } from '../../ui/scene/cluster-picture.tsx';
import { EmbedBar } from './embed-bar.tsx';
import './texts.ts';
import { openEmbedContent } from './open-embed-content.ts';
import { type EmbedContent, resolveEmbedContent } from './embed-content.ts';
import { EmbedMap } from './embed-map.tsx';
import { applySettings, connectToParent, renderEmbed } from './embed-page.tsx';
import { SessionProvider } from '../../ui/session/hooks.ts';
import { memoryJournal } from '../../ui/storage/journal.ts';
import { isRunLink } from '../../ui/storage/link/run-query.ts';
import type { EnginePort } from '../../ui/session/engine-port.ts';
import type { Place } from '../../ui/session/place.ts';
import type { PreparedRun } from '../../ui/session/prepared.ts';
import type { SharedMoment } from '../../ui/storage/shared-moment.ts';
import { whenReady } from '../../ui/session/when-ready.ts';
import { loadPodScene } from '../load-pod-scene.ts';
import { makeSession } from '../make-session.ts';
import { handOverPoster, removePoster } from '../prepared/show-poster.ts';
import css from './embed.module.css';

/** True until the session is at the place that the address names. The way there is not shown. */
const isLoadingStore = createStore(() => true);

/** Starts the page that other pages show. It keeps nothing: a visit to it is no session of the reader's. */
export async function bootEmbedded(engine: EnginePort): Promise<void> {
  // A view that suspends shows its fallback for 300 ms.
  const picture = preloadClusterPicture().catch(() => undefined);
  if (await isRunLink(location.hash)) return (await import('./embedded-run.tsx')).bootEmbeddedRun();
  const shown = await resolveEmbedContent(location.hash);
  const { moment, lesson, place, problems } = shown;
  const settings = await applySettings(moment?.view.locale ?? place.lang);
  // The scene supplies the steps, which the host may ask for as soon as the frame is ready.
  if (moment?.view.inside) await loadPodScene().catch(() => undefined);
  await picture;
  const session = makeSession(engine, {
    journal: memoryJournal(),
    settings: { ...settings, place: placeOf(shown) },
    // Published embeds refer to steps of the first Pod's story in this cluster.
    preset: lesson?.world ?? 'ha',
  });
  // The poster would cover the message.
  session.store.subscribe(({ engine: status }) => status === 'broken' && removePoster());
  const [problem] = problems;
  if (problem !== undefined) session.say({ id: 'address', tone: 'problem', text: problem });
  renderEmbed(
    settings.locale,
    <SessionProvider session={session}>
      <Embedded />
    </SessionProvider>,
  );
  const run = lesson && moment === null ? await session.prepared?.runOf(lesson.id) : undefined;
  const ready = whenReady(session.store);
  void session.start(run ? momentOf(run) : moment, run?.name);
  await ready;
  await openEmbedContent(session, shown).finally(() => {
    isLoadingStore.setState(false, true);
    void handOverPoster(session, () => session.player.step(1));
  });
  connectToParent(session);
}

/** A run without steps of its own is played as in the Playground. */
function placeOf({ lesson, moment }: EmbedContent): Place {
  const hasOwnSteps = lesson !== null || moment?.replay !== undefined || Boolean(moment?.view.inside);
  return { kind: hasOwnSteps ? 'standalone' : 'playground' };
}

const momentOf = ({ steps, preset, seed, atUs }: PreparedRun): SharedMoment => ({
  saved: { steps, place: { preset, seed, playheadUs: atUs, playedTo: {}, bookmarks: [] } },
  view: {},
});

function Embedded() {
  const isLoading = useStore(isLoadingStore);
  return (
    <div className={css.page} data-loading={isLoading}>
      <EmbedMap />
      <EmbedBar isLoading={isLoading} />
    </div>
  );
}
