/** Converts between places and addresses. */
import { CANVAS_VIEWS } from '../../protocol/step-view.ts';
import type { Place } from '../../ui/session/place.ts';
import type { Banner } from '../../ui/session/state.ts';
import { RUN_FRAGMENT } from '../../ui/storage/link/repair-link.ts';

export interface Address {
  readonly search: string;
  readonly hash: string;
}

const VALUES = { mode: ['learn', 'playground'], view: CANVAS_VIEWS } as const;
const SHOWN_VALUE_LENGTH_MAX = 40;

/** These name a place, or are used up on arrival. All other parameters stay in the address. */
const OWN_PARAMETER = /^(?:$|(?:mode|view|lab|seed|page|run|lesson|playlist)(?:=|$))/;
const LABS_PARAMETER = /^(?:mode|lab|seed|page|run)(?:=|$)/;
const LABS_QUERY = /[?&](?:lab=|mode=labs(?:&|$))/;

/** Fragments that choose no place: none, the skip link's, and a playlist, which opens over the place. */
export const NEUTRAL_HASH = /^(?:#?$|#map$|#playlist=)/;
export const CLASS_HASH = /^#(?:assignment|hand-in)=/;
const INTRO_HASH = /^#intro(?:\/([1-9]\d?))?$/;

const pairsOf = (search: string): readonly string[] => search.replace(/^\?/, '').split('&');

const labsSearchOf = (search: string): string =>
  pairsOf(search)
    .filter((pair) => LABS_PARAMETER.test(pair))
    .join('&');

/** One for each parameter with an unknown value, which is ignored. */
export function noticesFor(search: string): readonly Banner[] {
  const params = new URLSearchParams(LABS_QUERY.test(search) ? '' : search);
  return Object.entries(VALUES).flatMap(([name, values]): Banner[] => {
    const value = params.get(name);
    if (value === null || values.some((one) => one === value)) return [];
    const choices = values.map((one) => `${name}=${one}`);
    const given = `${name}=${value.slice(0, SHOWN_VALUE_LENGTH_MAX)}`;
    const known = { first: choices.slice(0, -1).join(', '), second: choices.at(-1) ?? '' };
    return [
      { id: `url-${name}`, tone: 'problem', text: { code: 'shell.banner.url', params: { given, ...known } } },
    ];
  });
}

function placeOfQuery(search: string): Place {
  if (LABS_QUERY.test(search))
    return { kind: /[?&](?:lab|run)=/.test(search) ? 'lab' : 'labs', search: labsSearchOf(search) };
  const params = new URLSearchParams(search);
  const mode = VALUES.mode.find((value) => value === params.get('mode'));
  const view = VALUES.view.find((value) => value === params.get('view'));
  if (view === 'architecture')
    return { kind: 'architecture', cluster: mode === undefined ? 'sample' : 'own' };
  if (view !== undefined || mode === 'playground') return { kind: 'playground', view: view ?? 'cluster' };
  return { kind: mode ?? 'start' };
}

/** Whether the address holds something that has to be fetched or decoded first: a lesson, a moment or a code. */
export const isLink = ({ search, hash }: Address): boolean =>
  new URLSearchParams(search).has('lesson') ||
  ![NEUTRAL_HASH, CLASS_HASH, RUN_FRAGMENT, INTRO_HASH, /^#(?:snapshot$|lessons(?:\/|$))/].some((one) =>
    one.test(hash),
  );

/** A link and the bare address both give `start`. */
export function placeOfAddress(address: Address): Place {
  const { search, hash } = address;
  if (isLink(address)) return { kind: 'start' };
  if (CLASS_HASH.test(hash)) return { kind: 'labs' };
  if (RUN_FRAGMENT.test(hash)) return { kind: 'run', hash };
  const [intro, step] = INTRO_HASH.exec(hash) ?? [];
  if (intro !== undefined) return { kind: 'first-page', ...(step && { step: Number(step) }) };
  if (hash === '#snapshot') return { kind: 'snapshot' };
  if (hash.startsWith('#lessons'))
    return { kind: 'learn', selected: hash.slice('#lessons/'.length) || undefined };
  return placeOfQuery(search);
}

/** `current` is the address that is replaced, if any. */
function ownPartsOf(place: Place, current: Address | undefined): Address {
  const only = (parts: Partial<Address>): Address => ({ search: '', hash: '', ...parts });
  switch (place.kind) {
    case 'first-page':
      // A newcomer keeps the bare address, which is the one to pass on.
      return only({ hash: current !== undefined && isBare(current) ? '' : '#intro' });
    case 'learn':
      return only(
        place.selected === undefined ? { search: 'mode=learn' } : { hash: `#lessons/${place.selected}` },
      );
    case 'lesson':
      return only({ hash: `#${encodeURI(place.id)}:${place.step}` });
    case 'counterexample':
    case 'what-if':
      return ownPartsOf(place.returnTo, current);
    case 'architecture':
      return only({ search: `${place.cluster === 'own' ? 'mode=playground&' : ''}view=architecture` });
    case 'labs':
    case 'lab':
      return labsPartsOf(place.search, current);
    case 'snapshot':
      return only({ hash: '#snapshot' });
    case 'run':
      return only({ hash: place.hash });
    case 'playground':
      return only({ search: `mode=playground${place.view === 'objects' ? '&view=objects' : ''}` });
    default:
      return only({});
  }
}

const isBare = (address: Address): boolean => !isLink(address) && placeOfAddress(address).kind === 'start';

/** An assignment stays in the address until the student starts it, so that a reload does not lose it. */
function labsPartsOf(search: string | undefined, current: Address = { search: '', hash: '' }): Address {
  const known = LABS_QUERY.test(current.search) ? labsSearchOf(current.search) : 'mode=labs';
  return { search: search ?? known, hash: current.hash.startsWith('#assignment=') ? current.hash : '' };
}

/** The query and the fragment for a place. It keeps the parameters of `current` that do not name a place. */
export function addressOfPlace(place: Place, current: Address, isNewEntry: boolean): string {
  const { search, hash } = ownPartsOf(place, isNewEntry ? undefined : current);
  const pairs = [...pairsOf(current.search).filter((pair) => !OWN_PARAMETER.test(pair)), search].filter(
    Boolean,
  );
  return (pairs.length === 0 ? '' : `?${pairs.join('&')}`) + hash;
}
