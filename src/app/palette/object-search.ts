/** Finds API objects and their problems. Names are matched as they are typed, without stems or typos. */
import type { Chain } from '../../diagnosis/chain.ts';
import type { KubeObject } from '../../kube/json/value.ts';
import type { Resource } from '../../kube/kinds/kinds.ts';
import { isSystemObject } from '../../kube/relations/app.ts';
import { type KeyedObject, resourceOfKey } from '../../kube/relations/object-index.ts';
import { clusterOf, localName } from '../../protocol/cluster-id.ts';
import { viewOf } from '../../ui/session/canvas.ts';
import { setView } from '../../ui/session/change-canvas.ts';
import { objectSelection } from '../../ui/session/inspection.ts';
import type { Session } from '../../ui/session/session.ts';
import { objectStatus } from '../../ui/widgets/objects/object-status.ts';
import type { Hit } from '../../ui/search/ranking.ts';
import { isChinese, isQuestion, normalize, PROBLEM_TOKEN, tokensOf } from '../../ui/search/tokens.ts';
import type { Entry } from './entry.ts';

interface Word {
  /** Empty for a translated word, which is never part of a name. */
  readonly text: string;
  readonly tokens: readonly string[];
}

const WORDS = /\p{Script=Han}+|[a-z\d](?:[a-z\d.:'-]*[a-z\d])?/gu;
const MAX_OBJECTS = 8;
const SCORES = { name: 1.45, namePrefix: 1.1, namePart: 0.95, kindOnly: 1.15, mentioned: 0.7, problem: 1.4 };
/** System objects rank below the user's, and a few are enough: hundreds of roles share their names. */
const SYSTEM_SCORES = { named: 0.92, other: 0.75 };
const MAX_SYSTEM_OBJECTS = 3;
/** "Why is my app broken" asks for every problem. */
const VAGUE_TOKENS = new Set([PROBLEM_TOKEN, ...tokensOf('app cluster pod current list')]);
/** Among objects with the same name, these come first. */
const KIND_ORDER = ['Deployment', 'StatefulSet', 'DaemonSet', 'CronJob', 'Service', 'Ingress', 'Pod'];

/** The words that can describe an object. Stop words stay only at the end, where they may be a name. */
function wordsOf(query: string): readonly Word[] {
  const wanted = tokensOf(query).filter((token) => token !== PROBLEM_TOKEN);
  const texts = normalize(query).match(WORDS) ?? [];
  const written = texts
    .map((text) => ({ text, tokens: tokensOf(text).filter((token) => wanted.includes(token)) }))
    .filter(({ text, tokens }, i) => !isChinese(text) && (tokens.length > 0 || i === texts.length - 1));
  // Chinese words and phrases such as "service account" are known only by their tokens.
  const others = wanted.filter((token) => !written.some(({ tokens }) => tokens.includes(token)));
  return [...written, ...others.map((token) => ({ text: '', tokens: [token] }))];
}

const isKind = ({ text, tokens }: Word, resource: Resource | undefined, kindToken: string | undefined) =>
  (tokens.length === 1 && tokens[0] === kindToken) ||
  text === resource?.plural ||
  (resource?.shortNames?.includes(text) ?? false);

function nameScore(name: string, { text, tokens }: Word): number {
  if (name === text) return SCORES.name;
  if (text === '' || tokens.length === 0) return 0;
  if (name.startsWith(text)) return SCORES.namePrefix;
  return text.length > 2 && name.includes(text) ? SCORES.namePart : 0;
}

/** Every word must be the object's kind, namespace or status, or part of its name. */
function objectScore(object: KubeObject, words: readonly Word[], kindWord: Word | undefined): number {
  const { name = '' } = object.metadata;
  let score = kindWord === undefined ? 0 : SCORES.kindOnly;
  let isComplete = true;
  for (const word of words) {
    if (word === kindWord) continue;
    const inName = nameScore(name, word);
    const isDescribed = inName === 0 && isNamespaceOrStatus(object, word);
    score = Math.max(score, isDescribed ? SCORES.kindOnly : inName);
    if (inName === 0 && !isDescribed && word.tokens.length > 0) isComplete = false;
  }
  if (score === 0 || (!isComplete && score < SCORES.name)) return 0;
  if (!isSystem(object)) return isComplete ? score : SCORES.mentioned;
  return isComplete ? systemScore(score, kindWord !== undefined, words.length) : 0;
}

function systemScore(score: number, hasKind: boolean, wordCount: number): number {
  if (!hasKind) return score < SCORES.namePrefix ? 0 : SYSTEM_SCORES.named;
  return wordCount > 1 ? SYSTEM_SCORES.named : SYSTEM_SCORES.other;
}

/** Nodes are system objects, but people look for them as for their own. */
const isSystem = (object: KubeObject) => object.kind !== 'Node' && isSystemObject(object);

const isNamespaceOrStatus = (object: KubeObject, { text }: Word) =>
  text === object.metadata.namespace ||
  (object.kind === 'Pod' && objectStatus(object)?.word.toLowerCase() === text);

export function searchObjects(
  query: string,
  objects: readonly KeyedObject[],
  listed: ReadonlyMap<string, Resource>,
): readonly Hit<Entry>[] {
  const words = wordsOf(query);
  // "What is a Pod" is not a search for Pods.
  const isAboutKind = words.filter(({ tokens }) => tokens.length > 0).length === 1 && isQuestion(query);
  const kindWords = new Map<string, Word | undefined>();
  const found = objects.flatMap((keyed) => {
    const { kind } = keyed.object;
    if (kind === 'Event') return [];
    if (!kindWords.has(kind)) {
      const [resource, [token]] = [listed.get(resourceOfKey(localName(keyed.key))), tokensOf(kind)];
      kindWords.set(
        kind,
        words.find((word) => isKind(word, resource, token)),
      );
    }
    if (isAboutKind && kindWords.get(kind) !== undefined) return [];
    const score = objectScore(keyed.object, words, kindWords.get(kind));
    return score > 0 ? [{ keyed, score, order: KIND_ORDER.indexOf(kind) + 1 || KIND_ORDER.length + 1 }] : [];
  });
  return found
    .sort((a, b) => b.score - a.score || a.order - b.order)
    .slice(0, MAX_OBJECTS)
    .filter(({ keyed }, i) => i < MAX_SYSTEM_OBJECTS || !isSystem(keyed.object))
    .map(({ keyed, score }) => ({ document: objectEntry(keyed), score }));
}

function objectEntry({ key, object }: KeyedObject): Entry {
  const { name = '', namespace } = object.metadata;
  const cluster = clusterOf(key);
  return {
    type: 'object',
    id: key,
    icon: object.kind,
    status: objectStatus(object),
    title: () => name,
    detail: (t) =>
      [
        object.kind,
        namespace && t('search.namespace', { name: namespace }),
        cluster,
        isSystem(object) && t('search.system'),
      ]
        .filter(Boolean)
        .join(' · '),
    run: (session) => {
      if (cluster !== '') session.lookInto(cluster);
      if (isSystem(object) && object.kind === 'Pod') session.set({ showSystem: true });
      reveal(session, localName(key));
    },
  };
}

/** The Cluster view draws every Pod and node. Other kinds need the Objects view. */
function reveal(session: Session, key: string): void {
  const view = key.startsWith('nodes/')
    ? 'cluster'
    : key.startsWith('pods/')
      ? viewOf(session.state)
      : 'objects';
  setView(session, view);
  session.select(objectSelection(key));
}

const withoutCodeMarks = (text: string) => text.replaceAll('`', '');

export function problemEntry(chain: Chain): Entry {
  const subject = chain.links[0]?.subject ?? chain.rootCause.subject;
  return {
    type: 'problem',
    id: `${subject} ${chain.rootCause.subject}`,
    title: (t) => withoutCodeMarks(t.say(chain.rootCause.text)),
    keywords: (t) => [t('search.problem.also'), ...chain.links.map((link) => t.say(link.claim))].join(' '),
    run: (session) => {
      if (session.trace.objectAt(subject, session.playhead.us) !== undefined) reveal(session, subject);
      else session.select({ kind: subject.includes('/') ? 'object' : 'part', id: subject });
      session.set({ inspectorTab: 'diagnosis', followedChain: { subject, chain } });
    },
  };
}

/** The problems of the objects that the query names, whatever else it says about them. */
export function searchProblemsByName(query: string, chains: readonly Chain[]): readonly Hit<Entry>[] {
  const tokens = tokensOf(query);
  const isAboutProblem = tokens.includes(PROBLEM_TOKEN);
  const wantsAll = isAboutProblem && tokens.every((token) => VAGUE_TOKENS.has(token));
  const names = new Set(wordsOf(query).map(({ text }) => text));
  const isNamed = (subject: string) => wantsAll || names.has(subject.slice(subject.lastIndexOf('/') + 1));
  const score = SCORES.problem + (isAboutProblem ? 0.3 : -0.1);
  return chains
    .filter(({ affected, links }) => affected.some(isNamed) || links.some(({ subject }) => isNamed(subject)))
    .map((chain) => ({ document: problemEntry(chain), score }));
}
