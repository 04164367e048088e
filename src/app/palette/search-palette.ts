/** Searches everything that the palette offers and merges the hits into one ranked list. */
import type { Chain } from '../../diagnosis/chain.ts';
import type { Resource } from '../../kube/kinds/kinds.ts';
import type { KeyedObject } from '../../kube/relations/object-index.ts';
import { translatorFor } from '../../ui/kit/i18n.ts';
import { startLesson } from '../../ui/lesson-state/lesson-lifecycle.ts';
import { isInLabs } from '../../ui/session/place.ts';
import type { Session } from '../../ui/session/session.ts';
import { type Hit, rank, type Results, scoreDocuments } from '../../ui/search/ranking.ts';
import { type DocumentType, type SearchDocument, SearchIndex } from '../../ui/search/search-index.ts';
import { tokensOf } from '../../ui/search/tokens.ts';
import { runTypedCommand } from '../../ui/panels/terminal/run-typed-command.ts';
import { type Entry, entryKey } from './entry.ts';
import { lessonAbout, nearestEntries } from './nearest-entries.ts';
import { problemEntry, searchObjects, searchProblemsByName } from './object-search.ts';
import { targetOfTerm } from './term-target.ts';

export interface PaletteSources {
  readonly knowledge: SearchIndex;
  /** Commands, components, tables and presets. */
  readonly page: SearchIndex<Entry>;
  readonly objects: readonly KeyedObject[];
  readonly listed: ReadonlyMap<string, Resource>;
  readonly chains: readonly Chain[];
  /** False inside a lab, which another one would replace. */
  readonly offersLabs: boolean;
  /** The faults that have every word of a query. */
  readonly findFaults: (query: string) => readonly Entry[];
}

/** One word usually names a component ("dns"), and several name a fault ("crash etcd-2"). */
const faultScore = (query: string) => (query.includes(' ') ? 1.2 : 0.72);
const MAX_PER_TYPE: Partial<Record<DocumentType, number>> = { object: 8, command: 6, fault: 6, component: 3 };
const MIN_TOKENS_IN_SENTENCE = 3;
const MAX_NEAREST = 6;

/** The kubectl command that a query stands for. `k` is the usual alias. */
function kubectlLineOf(query: string): string | undefined {
  if (query.startsWith('kubectl ')) return query;
  if (/^k \S/.test(query)) return `kubectl${query.slice(1)}`;
  return undefined;
}

/** Selects what the term means in this cluster, or else shows its definition and offers the lesson about it. */
function showTerm(session: Session, { id, title, keywords }: SearchDocument): void {
  const roster = [...session.state.roster, ...session.trace.dynamicComponents.presentAt(session.playhead.us)];
  const target = targetOfTerm(id, roster, session);
  if (target !== undefined) return session.select(target);
  const t = translatorFor(session.state.locale);
  const lesson = isInLabs(session.state) ? undefined : lessonAbout(title(t), keywords?.(t) ?? '');
  const back = lesson && {
    label: { code: 'search.termLesson', params: { title: lesson.title(t) } },
    go: () => {
      session.unsay('word');
      lesson.run(session);
    },
  };
  session.say({ id: 'word', tone: 'note', text: { code: `words.${id}` }, ...(back && { back }) });
}

function knowledgeEntry(document: SearchDocument): Entry {
  const { type, id } = document;
  return {
    ...document,
    run: (session) => (type === 'lesson' ? void startLesson(session, id) : showTerm(session, document)),
  };
}

function kubectlEntry(line: string): Entry {
  return {
    type: 'kubectl',
    id: line,
    title: (t) => t('search.run', { line }),
    run: (session) => runTypedCommand(session, line),
  };
}

function searchProblems(query: string, { chains, knowledge }: PaletteSources): readonly Hit<Entry>[] {
  const named = searchProblemsByName(query, chains);
  const keys = new Set(named.map(({ document }) => entryKey(document)));
  const others = chains.map(problemEntry).filter((entry) => !keys.has(entryKey(entry)));
  return [...named, ...scoreDocuments(query, new SearchIndex(others), knowledge)];
}

/** The words of a sentence are rarely all in one title, so its nearest texts come before the partial matches. */
function withNearest(
  query: string,
  { answers, related }: Results<Entry>,
  sources: PaletteSources,
): Results<Entry> {
  const isSentence = tokensOf(query).length >= MIN_TOKENS_IN_SENTENCE;
  if (!isSentence && answers.length > 0) return { answers, related };
  const { problems, texts } = nearestEntries(query, sources.chains, sources.offersLabs);
  const all = [...answers, ...problems, ...(isSentence ? [...texts, ...related] : [...related, ...texts])];
  const distinct = all.filter((entry, i) => all.findIndex((one) => entryKey(one) === entryKey(entry)) === i);
  return { answers, related: distinct.slice(answers.length, answers.length + MAX_NEAREST) };
}

export function searchPalette(query: string, sources: PaletteSources): Results<Entry> {
  const { knowledge, page, objects, listed, findFaults } = sources;
  const hits = [
    ...searchObjects(query, objects, listed),
    ...searchProblems(query, sources),
    ...scoreDocuments(query, knowledge, knowledge).map(({ document, score }) => ({
      document: knowledgeEntry(document),
      score,
    })),
    ...scoreDocuments(query, page, knowledge),
    ...findFaults(query).map((document) => ({ document, score: faultScore(query) })),
  ];
  const { answers, related } = rank(query, hits, (type) => MAX_PER_TYPE[type] ?? 3);
  const line = kubectlLineOf(query);
  // "kubectl says the certificate has expired" also starts like a command.
  if (line !== undefined)
    return withNearest(query, { answers: [kubectlEntry(line), ...answers], related: [] }, sources);
  // Enter runs the first row, and a partial match must not reset or break the cluster.
  const harmless = related.filter(({ type }) => type !== 'command' && type !== 'fault');
  return withNearest(query, { answers, related: harmless }, sources);
}
