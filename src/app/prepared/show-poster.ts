/** Covers a link's lesson or map with its poster, until the page draws that picture itself. */
import { type Locale, loadCatalog } from '../../ui/kit/catalog.ts';
import { pageCommands } from '../../ui/panels/commands/commands.ts';
import type { Place } from '../../ui/session/place.ts';
import { ENTRANCES } from '../../ui/session/prepared.ts';
import type { Session } from '../../ui/session/session.ts';
import { releaseAfterPaint } from '../first-paint.ts';
import { addressedEntrance, expectsPoster } from './entrance-address.ts';
import { posterFileOf } from './file-names.ts';
import type { Poster } from './poster-file.ts';
import { fetchPrepared } from './prepared-build.ts';

let isWanted = expectsPoster;
let isNextPressed = false;
let unmount: (() => void) | undefined;

export const isPosterShown = (): boolean => unmount !== undefined;

export async function showPoster(locale: Locale, isEmbedded: boolean): Promise<void> {
  if (!isWanted || addressedEntrance === undefined) return;
  try {
    const [poster, { mountPoster }] = await Promise.all([
      fetchPrepared<Poster>(posterFileOf(addressedEntrance.name, locale)),
      import('./poster.tsx'),
      loadCatalog(locale),
    ]);
    const onNext = () => void (isNextPressed = true);
    if (isWanted && poster !== undefined) unmount = mountPoster({ poster, locale, isEmbedded, onNext });
  } catch {
    // The place reports a network that has failed.
  }
  releaseAfterPaint('poster');
}

/** Calls `next` if the user has pressed Next meanwhile. */
export function removePoster(next?: () => void): void {
  isWanted = false;
  const remove = () => {
    unmount?.();
    unmount = undefined;
    if (isNextPressed) next?.();
    isNextPressed = false;
  };
  // The canvas is measured in one frame, and drawn in the next.
  if (next === undefined || document.hidden) remove();
  else requestAnimationFrame(() => requestAnimationFrame(remove));
}

function isAddressed(place: Place): boolean {
  const name = place.kind === 'lesson' ? place.id : place.kind === 'architecture' ? ENTRANCES.map : undefined;
  return place.kind === 'start' || name === addressedEntrance?.name;
}

/** Call it once the page has opened its address. */
export function keepPosterWhileLoading(session: Session): void {
  const stepForward = () => pageCommands.find(({ id }) => id === 'step-forward')?.run(session);
  const stop = session.store.subscribe(({ place, placeStatus }) => {
    if (placeStatus.kind === 'loading' && isAddressed(place)) return;
    stop();
    removePoster(placeStatus.kind === 'ready' && isAddressed(place) ? stepForward : undefined);
  });
}
