/** The built-in entrance that the page's address names. The script that starts the worker imports it. */
import { ENTRANCES } from '../../ui/session/prepared.ts';
import { BUILD_INFO } from './build-info.ts';

export interface AddressedEntrance {
  readonly name: string;
  readonly step: number;
}

/** The static pages add the language to their links. */
export const withoutLanguage = (search: string): string => search.replace(/[?&]lang=[\w-]+$/, '');

/** It knows only the usual forms of each address. Any other opens as well, without a head start. */
export function entranceOf(address: Pick<URL, 'search' | 'hash'>): AddressedEntrance | undefined {
  const [search, hash] = [withoutLanguage(address.search), address.hash];
  if (search === '?view=architecture' && hash === '') return { name: ENTRANCES.map, step: 1 };
  const params = new URLSearchParams(hash.slice(1));
  const embedded = `#${params.get('lesson') ?? ''}:${params.get('step') ?? 1}`;
  const reference = search === '?embed=1' ? embedded : search === '' ? hash : '';
  const [, name, step] = /^#([a-z][a-z\d-]*):(\d{1,3})$/.exec(reference) ?? [];
  return name === undefined ? undefined : { name, step: Number(step) };
}

/** Undefined on a reload, which continues where the user was. */
export const addressedEntrance: AddressedEntrance | undefined =
  BUILD_INFO !== undefined && history.state === null ? entranceOf(location) : undefined;

/** The build draws only first steps. */
export const expectsPoster = addressedEntrance?.step === 1;
