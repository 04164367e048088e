/** The place of a `#run=` link. The page's own session waits meanwhile. */
import { type ReactNode, Suspense, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { useText } from '../../ui/kit/i18n.ts';
import { PlaygroundLink } from '../../ui/panels/caption/playground-link.tsx';
import { ClusterPicture, preloadClusterPicture } from '../../ui/scene/cluster-picture.tsx';
import { decisionPodOf } from '../../ui/session/canvas.ts';
import { SessionProvider, useSessionState, useTimeAttribute } from '../../ui/session/hooks.ts';
import type { PlaceOf } from '../../ui/session/place.ts';
import type { PlaceDefinition } from '../../ui/session/places/navigator.ts';
import type { Session } from '../../ui/session/session.ts';
import { UnreadableLinkError } from '../../ui/storage/link/unreadable-link-error.ts';
import { DecisionView } from '../decision-view.tsx';
import { ErrorBoundary } from '../error-boundary.tsx';
import { PictureWithEvidence } from '../evidence-panel.tsx';
import shell from '../shell.module.css';
import { CommandBar } from './command-bar.tsx';
import { LinkRun, readRunLink } from './link-run.ts';
import { MistakeCover, RunCover } from './run-cover.tsx';
import css from './run-link.module.css';
import { RunPlayer } from './run-player.tsx';
import { runSessionStore } from './run-session-store.ts';

/** What the link on screen has led to. */
const openedStore = createStore<LinkRun | UnreadableLinkError | null>(() => null);

function Scene() {
  const t = useText();
  const pod = useSessionState(decisionPodOf);
  const box = useRef<HTMLElement>(null);
  useTimeAttribute(box);
  return (
    <main ref={box} id="map" className={css.scene} aria-label={t('shell.map')} tabIndex={-1} data-run>
      <ErrorBoundary resetKey={pod ?? 'map'}>
        <Suspense fallback={null}>
          {pod === null ? <ClusterPicture isFixed /> : <DecisionView pod={pod} />}
        </Suspense>
      </ErrorBoundary>
    </main>
  );
}

function Run({ run, wayOn }: { readonly run: LinkRun; readonly wayOn: ReactNode }) {
  const status = useStore(run.status);
  const session = status.kind === 'ready' ? status.session : null;
  useEffect(() => {
    runSessionStore.setState(session, true);
    return () => runSessionStore.setState(null, true);
  }, [session]);
  if (status.kind !== 'ready') return <RunCover {...{ run, status }}>{wayOn}</RunCover>;
  return (
    <SessionProvider session={status.session}>
      <div className={`${shell.left} ${css.replay}`}>
        <CommandBar run={run.link} notice={status.notice} />
        <PictureWithEvidence className={shell.stage}>
          <Scene />
        </PictureWithEvidence>
        <RunPlayer>{wayOn}</RunPlayer>
      </div>
    </SessionProvider>
  );
}

function View() {
  const t = useText();
  const opened = useStore(openedStore);
  const wayOn = <PlaygroundLink label={t('runLink.playground')} className={css.wayOn} />;
  if (opened instanceof UnreadableLinkError) return <MistakeCover text={opened.text}>{wayOn}</MistakeCover>;
  return opened && <Run run={opened} wayOn={wayOn} />;
}

export const runPlace = (
  page: Session,
): PlaceDefinition<PlaceOf<'run'>> & { readonly View: typeof View } => ({
  View,
  prepare: async (loader, { hash }) => {
    void preloadClusterPicture();
    const link = await loader.wait(() => readRunLink(hash));
    if (link instanceof UnreadableLinkError) return openedStore.setState(link, true);
    page.isLending = true;
    page.set({ locale: link.locale ?? page.state.locale });
    page.isLending = false;
    openedStore.setState(new LinkRun(link, { page }), true);
  },
  activate: () => {
    const opened = openedStore.getState();
    if (opened instanceof LinkRun) opened.start();
    return () => {
      openedStore.setState(null, true);
      if (opened instanceof LinkRun) opened.stop();
    };
  },
});
