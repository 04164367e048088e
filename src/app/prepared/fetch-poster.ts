import type { Locale } from '../../ui/kit/i18n.ts';
import { type AddressedEntrance, isFirstStep } from './entrance-address.ts';
import { posterFileOf, stepPostersFileOf } from './file-names.ts';
import type { Poster, StepPosters } from './poster-file.ts';
import { fetchPrepared } from './prepared-build.ts';

/** Undefined if the build has none for this step. */
export async function fetchPoster(entrance: AddressedEntrance, locale: Locale): Promise<Poster | undefined> {
  const { name, step, isPermanent } = entrance;
  if (isFirstStep(entrance)) return fetchPrepared<Poster>(posterFileOf(name, locale));
  const all = await fetchPrepared<StepPosters>(stepPostersFileOf(name, locale), 'gzip');
  const number = isPermanent ? all?.numbersOnScreen[step - 1] : step;
  return all?.posters[(number ?? 0) - 1] ?? undefined;
}
