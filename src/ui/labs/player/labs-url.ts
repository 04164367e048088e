/** Keeps the URL in step with Labs mode: `?lab=ID&seed=N&mode=exam`, or `?mode=labs` with `page` or `run`. */
import type { Session } from '../../session/session.ts';
import { openLabsPage, showError, startLab, startRun } from '../state/actions.ts';
import { isSingleLab, runKeyOf } from '../state/run.ts';
import { readSavedRun } from '../state/saved-runs.ts';
import { type LabsState, labsStore, OVERVIEW_PAGES } from '../state/store.ts';

const OWN_PARAMETERS = ['lab', 'seed', 'mode', 'view', 'page', 'run'];
const SHOWN_VALUE_LENGTH_MAX = 40;

function parametersOf({ page, run, review }: LabsState): Record<string, string> {
  if (run === null || review !== null) {
    const shown = review?.returnTo ?? page;
    return { mode: 'labs', ...(shown !== 'index' && { page: shown }) };
  }
  const [lab] = run.labs;
  if (lab === undefined || lab.source !== undefined || !isSingleLab(run) || run.title !== '')
    return { mode: 'labs', run: runKeyOf(run) };
  return { lab: lab.id, seed: String(lab.seed), ...(run.mode === 'exam' && { mode: 'exam' }) };
}

/** Keeps the parameters that are not those of Labs mode. */
export function searchWithLabs(search: string, state: LabsState): string {
  const params = new URLSearchParams(search);
  for (const name of OWN_PARAMETERS) params.delete(name);
  for (const [name, value] of Object.entries(parametersOf(state))) params.set(name, value);
  return params.size === 0 ? '' : `?${params.toString()}`;
}

/** Returns a function that stops following. */
export function followLabsUrl(): () => void {
  const write = (state: LabsState) => {
    if (state.page === 'loading') return;
    const search = searchWithLabs(location.search, state);
    history.replaceState(history.state, '', location.pathname + search + location.hash);
  };
  write(labsStore.getState());
  return labsStore.subscribe((state, before) => {
    if (state.page !== before.page || state.run !== before.run) write(state);
  });
}

/** Runs when the page loads. */
export async function openLabsFromUrl(session: Session, search: string): Promise<void> {
  const params = new URLSearchParams(search);
  const [id, seed, key] = [params.get('lab'), params.get('seed'), params.get('run')];
  const fail = (code: string, value: string) =>
    showError(session, {
      text: { code, params: { value: value.slice(0, SHOWN_VALUE_LENGTH_MAX) } },
      problems: [],
    });
  labsStore.setState({ page: 'loading' });
  if (id !== null) {
    if (seed !== null && !/^\d{1,10}$/.test(seed)) return fail('lab.error.seed', seed);
    const mode = params.get('mode') === 'exam' ? 'exam' : 'practice';
    return startLab(session, { id, seed: seed === null ? undefined : Number(seed) }, mode);
  }
  if (key === null)
    return openLabsPage(session, OVERVIEW_PAGES.find((page) => page === params.get('page')) ?? 'index');
  const saved = await readSavedRun(key);
  return saved === undefined ? fail('lab.error.run', key) : startRun(session, saved.run);
}
