/** What the palette offers for a symptom described in a sentence: the nearest lessons and labs, and matching problems. */
import type { Chain } from '../../diagnosis/chain.ts';
import { labCards } from '../../labs/catalog.ts';
import { RANDOM_INCIDENT } from '../../labs/exams.ts';
import { lessonCards } from '../../lessons/catalog.ts';
import { translatorFor } from '../../ui/kit/i18n.ts';
import { startLesson } from '../../ui/lesson-state/lesson-lifecycle.ts';
import { nearestTexts } from '../../ui/search/nearest-texts.ts';
import { type Entry, entryKey } from './entry.ts';
import { problemEntry } from './object-search.ts';

const MAX_TEXTS = 3;
const MAX_PROBLEMS = 2;

const lessons = lessonCards.map(
  ({ id, title, line }): Entry => ({
    type: 'lesson',
    id,
    title: (t) => title[t.locale],
    detail: (t) => line[t.locale],
    run: (session) => void startLesson(session, id),
  }),
);

const labs = labCards
  .filter(({ id }) => id !== RANDOM_INCIDENT)
  .map(
    ({ id, title, summary }): Entry => ({
      type: 'lab',
      id,
      title: (t) => title[t.locale],
      detail: (t) => summary[t.locale],
      run: (session) =>
        void import('../../ui/labs/state/actions.ts').then(({ startLab }) => startLab(session, { id })),
    }),
  );

const entries = new Map([...lessons, ...labs].map((entry) => [entryKey(entry), entry]));

const nearestTo = (sentence: string): readonly Entry[] =>
  nearestTexts(sentence).flatMap((key) => entries.get(key) ?? []);

/** The lesson that says most about a glossary term. There is none if no lesson makes much of its name. */
export function lessonAbout(name: string, keywords: string): Entry | undefined {
  const naming = new Set(nearestTo(name));
  return nearestTo(`${name} ${keywords}`).find((entry) => entry.type === 'lesson' && naming.has(entry));
}

const english = translatorFor('en');

/** What a chain is about. Names are left out, or a Pod called `ingress` would change the topic. */
function topicsOf({ links, rootCause }: Chain): readonly Entry[] {
  const texts = [...links.map(({ claim }) => claim), rootCause.text];
  const words = texts.map((text) => english.say(text).replaceAll(/`[^`]*`/g, ' '));
  return nearestTo(words.join(' ')).slice(0, MAX_TEXTS);
}

/** A problem matches a sentence if the same lesson or lab is among the nearest to both. */
export function nearestEntries(
  sentence: string,
  chains: readonly Chain[],
  offersLabs: boolean,
): { readonly problems: readonly Entry[]; readonly texts: readonly Entry[] } {
  const nearest = nearestTo(sentence);
  const topics = nearest.slice(0, MAX_TEXTS);
  const matching = chains.filter((chain) => topicsOf(chain).some((topic) => topics.includes(topic)));
  return {
    problems: matching.slice(0, MAX_PROBLEMS).map(problemEntry),
    texts: nearest.filter(({ type }) => offersLabs || type !== 'lab').slice(0, MAX_TEXTS),
  };
}
