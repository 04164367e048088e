/** Covers a link's lesson or map with its poster, until the page draws that picture itself. */
import { loadCatalog } from '../../ui/kit/catalog.ts';
import { pageCommands } from '../../ui/panels/commands/commands.ts';
import type { Place } from '../../ui/session/place.ts';
import { ENTRANCES } from '../../ui/session/prepared.ts';
import type { Session } from '../../ui/session/session.ts';
import { releaseAfterPaint } from '../first-paint.ts';
import { addressedEntrance, expectsPoster } from './entrance-address.ts';
import { fetchPoster } from './fetch-poster.ts';
import type { MountedPoster } from './mounted-poster.tsx';
import type { PosterSettings } from './poster.tsx';

let isWanted = expectsPoster;
let mounted: MountedPoster | undefined;

export const isPosterShown = (): boolean => mounted?.isShown === true;

const hideCovered = (isHidden: boolean): void =>
  void document.documentElement.toggleAttribute('data-has-poster', isHidden);

export async function showPoster(settings: PosterSettings): Promise<void> {
  if (!isWanted || addressedEntrance === undefined) return;
  // The progress card would only flash.
  hideCovered(true);
  try {
    const [poster, code] = await Promise.all([
      fetchPoster(addressedEntrance, settings.locale),
      import('./mounted-poster.tsx'),
      loadCatalog(settings.locale),
    ]);
    if (isWanted && poster !== undefined) mounted = new code.MountedPoster(poster, settings);
  } catch {
    // The place reports a network that has failed.
  }
  if (mounted === undefined) hideCovered(false);
  releaseAfterPaint('poster');
}

export function removePoster(): void {
  isWanted = false;
  hideCovered(false);
  mounted?.remove();
}

/** Call it once the session shows the entrance. `next` takes a step. */
export async function handOverPoster(session: Session, next: () => void): Promise<void> {
  isWanted = false;
  hideCovered(false);
  await mounted?.handOver(session, next);
}

function isAddressed(place: Place): boolean {
  const name = place.kind === 'lesson' ? place.id : place.kind === 'architecture' ? ENTRANCES.map : undefined;
  return place.kind === 'start' || name === addressedEntrance?.name;
}

/** Call it once the page has opened its address. */
export function keepPosterWhileLoading(session: Session): void {
  const stepForward = () => pageCommands.find(({ id }) => id === 'step-forward')?.run(session);
  const stop = session.store.subscribe(({ place, placeStatus }) => {
    if (!isAddressed(place) || placeStatus.kind === 'failed') {
      stop();
      removePoster();
    } else if (isWanted && placeStatus.kind === 'ready') void handOverPoster(session, stepForward).then(stop);
  });
}
