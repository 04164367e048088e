import { createRoot } from 'react-dom/client';
import { TextProvider } from '../../../kit/i18n.ts';
import { SessionProvider, useSessionState } from '../../../session/hooks.ts';
import type { PresenterController } from '../presenter-controller.ts';
import { listenToPresenterKeys } from '../presenter-keys.ts';
import { shareStyles } from './share-styles.ts';
import { SpeakerView } from './speaker-view.tsx';

/**
 * Draws the speaker's view into another window of this page. It is drawn from here, with the very session that the class looks at: nothing has to be told
 * from window to window, and it works without a network. Returns the way to close it.
 */
export function renderSpeakerWindow(opened: Window, controller: PresenterController): () => void {
  const paper = opened.document;
  // It may hold what a page before a reload has drawn.
  paper.head.replaceChildren();
  paper.title = 'Kube Orrery';
  const { documentElement: root } = paper;
  // Dark, whatever the class sees: it lies on a desk in a dim room.
  Object.assign(root.dataset, { theme: 'dark', text: 'normal', motion: 'reduced' });
  const place = paper.createElement('div');
  place.id = 'root';
  paper.body.replaceChildren(place);
  const page = createRoot(place);
  page.render(
    <SessionProvider session={controller.session}>
      <Spoken>
        <SpeakerView controller={controller} />
      </Spoken>
    </SessionProvider>,
  );
  const stops = [shareStyles(paper), listenToPresenterKeys(opened, controller), () => page.unmount()];
  const closed = () => controller.closeSpeaker();
  opened.addEventListener('pagehide', closed);
  return () => {
    opened.removeEventListener('pagehide', closed);
    for (const stop of stops) stop();
    opened.close();
  };
}

function Spoken({ children }: { readonly children: React.ReactNode }) {
  const locale = useSessionState((state) => state.locale);
  return <TextProvider locale={locale}>{children}</TextProvider>;
}
