/** Opens the address of a place in Labs, and keeps that address in step with the store. */
import type { PlaceOf } from '../../session/place.ts';
import type { Loader } from '../../session/places/loader.ts';
import { updatePlace } from '../../session/places/navigator.ts';
import type { Session } from '../../session/session.ts';
import { leaveRun, showError, showLabs, startLab, startRun } from '../state/actions.ts';
import { placeOfLabs } from '../state/labs-place.ts';
import { readSavedRun } from '../state/saved-runs.ts';
import { labsStore, OVERVIEW_PAGES } from '../state/store.ts';

const SHOWN_VALUE_LENGTH_MAX = 40;

/** Returns a function that stops following. */
export function followLabs(session: Session, kind: 'labs' | 'lab'): () => void {
  const follow = () => {
    const place = placeOfLabs(labsStore.getState());
    if (place.kind === kind) updatePlace(session, kind, place);
  };
  follow();
  return labsStore.subscribe(follow);
}

/** Without an address, Labs comes back as it was left. */
export async function prepareLabs(loader: Loader, { kind, search }: PlaceOf<'labs' | 'lab'>): Promise<void> {
  const { session } = loader;
  const shown = placeOfLabs(labsStore.getState());
  if (search === undefined && kind !== shown.kind) return showLabs(session);
  if (search === undefined || (search === shown.search && kind === shown.kind)) return;
  const params = new URLSearchParams(search);
  const [id, seed, key] = [params.get('lab'), params.get('seed'), params.get('run')];
  const fail = (code: string, value: string) =>
    showError(session, {
      text: { code, params: { value: value.slice(0, SHOWN_VALUE_LENGTH_MAX) } },
      problems: [],
    });
  if (id !== null) {
    if (seed !== null && !/^\d{1,10}$/.test(seed)) return fail('lab.error.seed', seed);
    const mode = params.get('mode') === 'exam' ? 'exam' : 'practice';
    return startLab(session, { id, seed: seed === null ? undefined : Number(seed) }, mode);
  }
  if (key === null) return leaveRun(OVERVIEW_PAGES.find((page) => page === params.get('page')) ?? 'index');
  const saved = await loader.wait(() => readSavedRun(key));
  return saved === undefined ? fail('lab.error.run', key) : startRun(session, saved.run);
}
