/** Opens files dropped on the page, and lessons named in the URL. */
import type { Session } from '../ui/session/session.ts';
import type { SharedMoment } from '../ui/storage/shared-moment.ts';
import { whenReady } from '../ui/session/when-ready.ts';

/** A dropped lesson or moment is opened, and other files go to the home directory. Editors take their own. */
export function listenForDroppedFiles(session: Session): void {
  window.addEventListener('dragover', (event) => {
    if (event.dataTransfer?.types.includes('Files') === true) event.preventDefault();
  });
  window.addEventListener(
    'drop',
    (event) => {
      const file = event.dataTransfer?.files[0];
      const isInEditor = event.target instanceof Element && event.target.closest('.cm-editor') !== null;
      if (file === undefined || (isInEditor && !/\.(?:lesson|lab)$/.test(file.name))) return;
      event.preventDefault();
      event.stopPropagation();
      // The items can be read only during the event.
      const items = [...(event.dataTransfer?.items ?? [])].flatMap(
        (item) => item.webkitGetAsEntry() ?? item.getAsFile() ?? [],
      );
      void import('./open-dropped.ts').then(({ openDropped }) => openDropped(session, items, file));
    },
    { capture: true },
  );
}

/** `#first-pod:5` or `#first-pod@5`, a lesson's step, or the letters of what was done. */
const SHORT = /^#(?:[^=&]+[@:]\d+|[\dA-Z]{4}(?:-[\dA-Z]{1,4}){2,})$/;

/** Fragments that other code handles: none, the skip link, the first page, a snapshot, a moment, a playlist, class work and the lesson index. */
const HANDLED_ELSEWHERE =
  /^$|^#(?:map$|intro$|snapshot$|v\d+\.|(?:playlist|assignment|hand-in)=|lessons(?:\/|$))/;

/**
 * `?lesson=my.lesson` begins the lesson that lies beside the page, `#first-pod@5` brings a late-comer to a lesson's step. With a moment in the address, the lesson of a file
 * is only learnt for it.
 */
export async function openNamedLesson(session: Session, shared: SharedMoment | null): Promise<void> {
  window.addEventListener('hashchange', () => void openShort(session));
  const address = new URL(location.href);
  const from = address.searchParams.get('lesson');
  const isShort = SHORT.test(location.hash);
  if (from === null && HANDLED_ELSEWHERE.test(location.hash)) return;
  // Before that, no other world can be opened.
  if (session.state.engine === 'starting') await whenReady(session.store);
  if (from !== null) {
    const { openLessonFromUrl } = await import('../ui/learn/editor/open-lesson.ts');
    await openLessonFromUrl(session, from, isShort ? '' : (shared?.view.lesson ?? null));
  }
  address.searchParams.delete('lesson');
  // A reload brings back the lesson as far as it has come, and not its beginning.
  history.replaceState(history.state, '', address.pathname + address.search + location.hash);
  await openShort(session);
}

/** Opens a lesson step or a short code, and reports a fragment that means nothing. */
async function openShort(session: Session): Promise<void> {
  const { hash } = location;
  if (HANDLED_ELSEWHERE.test(hash)) return;
  history.replaceState(history.state, '', location.pathname + location.search);
  const { openStateFromUrl } = await import('./share/open-from-url.ts');
  await openStateFromUrl(session, hash);
}

/** Opens `?playlist=architecture` or `#playlist=…`, now and whenever such a link is pasted into the address bar. */
export function openNamedPlaylist(session: Session): void {
  const open = async () => {
    const url = new URL(location.href);
    if (!url.searchParams.has('playlist') && !url.hash.startsWith('#playlist=')) return;
    // A reload must return to the place in the lecture, not to this link.
    const rest = new URL(url);
    rest.searchParams.delete('playlist');
    history.replaceState(history.state, '', rest.pathname + rest.search);
    const { openPlaylistFromUrl } = await import('../ui/lecture/playlist/open-playlist.ts');
    await openPlaylistFromUrl(session, url);
  };
  window.addEventListener('hashchange', () => void open());
  void open();
}

/** Opens `#assignment=…` or `#hand-in=…`, now and whenever such a link is pasted into the address bar. */
export function openClassLinks(session: Session): void {
  const open = async () => {
    const { hash } = location;
    if (!/^#(?:assignment|hand-in)=/.test(hash)) return;
    // Waits for Labs mode too, so that a `?mode=labs` in the same URL is handled first.
    const [{ openClassLink }] = await Promise.all([
      import('../ui/labs/assignments/open-inputs.ts'),
      import('./labs/labs-page.tsx'),
    ]);
    await openClassLink(session, hash);
  };
  window.addEventListener('hashchange', () => void open());
  void open();
}
