/** The place for what Labs shows: `?lab=ID&seed=N&mode=exam`, or `?mode=labs` with `page` or `run`. */
import type { PlaceOf } from '../../session/place.ts';
import { isSingleLab, type LabMode, runKeyOf } from './run.ts';
import { currentTask, type LabsPage, type LabsState } from './store.ts';

export const searchOfPage = (page: LabsPage): string =>
  page === 'index' ? 'mode=labs' : `mode=labs&page=${page}`;

export const searchOfLab = (id: string, seed: number, mode: LabMode): string =>
  new URLSearchParams({ lab: id, seed: String(seed), ...(mode === 'exam' && { mode }) }).toString();

function searchOf({ page, run, review }: LabsState): string {
  if (run === null || review !== null) return searchOfPage(review?.returnTo ?? page);
  const [lab] = run.labs;
  if (lab === undefined || lab.source !== undefined || !isSingleLab(run) || run.title !== '')
    return new URLSearchParams({ mode: 'labs', run: runKeyOf(run) }).toString();
  return searchOfLab(lab.id, lab.seed, run.mode);
}

export function placeOfLabs(state: LabsState): PlaceOf<'labs' | 'lab'> {
  const [search, title] = [searchOf(state), currentTask(state)?.lab.title];
  return state.run === null ? { kind: 'labs', search } : { kind: 'lab', search, ...(title && { title }) };
}
