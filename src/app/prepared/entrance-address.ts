/** The built-in entrance that the page's address names. The script that starts the worker imports it. */
import { hasLessonPages } from '../../ui/kit/site-pages.ts';
import { ENTRANCES } from '../../ui/session/prepared.ts';
import { BUILD_INFO } from './build-info.ts';

export interface AddressedEntrance {
  readonly name: string;
  readonly step: number;
  /** Written with `@`, so that the number may differ from the one on screen. */
  readonly isPermanent?: true;
}

/** The static pages add the language to their links. */
export const withoutLanguage = (search: string): string => search.replace(/[?&]lang=[\w-]+$/, '');

/** These look like a lesson's ID, but name other places. */
const OTHER_PLACES = /^#(?:intro|lessons|map|snapshot)$/;

/** It knows the documented forms of each address. Any other opens as well, without a head start. */
export function entranceOf({ search, hash }: Pick<URL, 'search' | 'hash'>): AddressedEntrance | undefined {
  if (withoutLanguage(search) === '?view=architecture' && hash === '')
    return { name: ENTRANCES.map, step: 1 };
  const query = new URLSearchParams(search);
  if (query.has('lesson') || OTHER_PLACES.test(hash)) return undefined;
  const params = new URLSearchParams(hash.slice(1));
  const reference =
    query.get('embed') === '1' ? `#${params.get('lesson') ?? ''}:${params.get('step') ?? 1}` : hash;
  const [, name, sign, step = '1'] = /^#([a-z][a-z\d-]*)(?:([:@])(\d{1,3}))?$/.exec(reference) ?? [];
  return name === undefined
    ? undefined
    : { name, step: Number(step), ...(sign === '@' && { isPermanent: true }) };
}

/** Undefined on a reload, which continues where the user was. */
export const addressedEntrance: AddressedEntrance | undefined =
  BUILD_INFO !== undefined && history.state === null ? entranceOf(location) : undefined;

export const isFirstStep = ({ step, isPermanent }: AddressedEntrance): boolean => step === 1 && !isPermanent;

/** The posters of later steps are drawn with the lessons' static pages. */
export const expectsPoster =
  addressedEntrance !== undefined && (isFirstStep(addressedEntrance) || hasLessonPages());
