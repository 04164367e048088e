/** The words on an arrow describe the messages that it cites. */
import { isInferred } from '../../../src/protocol/evidence.ts';
import type { HopEvent } from '../../../src/protocol/trace.ts';
import { type History, isApiServer } from './history.ts';
import type { Problem } from './input.ts';
import { type Check, type CitedItem, isCard, type Picture } from './picture.ts';

type RequestTest = (request: HopEvent) => boolean;

const pathOf = ({ label }: HopEvent): string => label.split('?')[0] ?? '';
const isWatch: RequestTest = ({ label }) => /[?&]watch=(?:true|1)/.test(label);
const uses =
  (...methods: readonly string[]): RequestTest =>
  ({ verb }) =>
    methods.includes(verb);
const writesTo =
  (pattern: RegExp): RequestTest =>
  (request) =>
    request.verb !== 'GET' && pattern.test(pathOf(request));
const isRead: RequestTest = (request) => request.verb === 'GET' && !isWatch(request);

const API_VERBS: ReadonlyMap<string, RequestTest> = new Map([
  ['create', (request) => uses('POST', 'PATCH')(request) && !/\/(?:binding|eviction)$/.test(pathOf(request))],
  ['bind', writesTo(/\/bindings?$/)],
  ['evict', writesTo(/\/eviction$/)],
  ['status', writesTo(/\/status$/)],
  ['update', uses('PUT', 'PATCH')],
  ['patch', uses('PATCH')],
  ['apply', uses('PATCH', 'POST')],
  ['delete', uses('DELETE')],
  ['write', uses('POST', 'PUT', 'PATCH', 'DELETE')],
  ['get', isRead],
  // A watch may begin with the objects that exist.
  ['list', uses('GET')],
  ['watch', isWatch],
  ...['GET', 'POST', 'PUT', 'PATCH', 'DELETE'].map((method) => [method, uses(method)] as const),
]);

/** A tunnel's frame carries a request or a response of its own. */
const verbOf = ({ verb, label }: HopEvent): string => (verb === 'DATA' ? (label.split(' ')[0] ?? '') : verb);

function wordProblem(word: string, hops: readonly HopEvent[], history: History): string | undefined {
  const requests = hops.map((hop) => history.requestOf(hop));
  const toApi = requests.filter(({ wire, to }) => wire === 'http' && isApiServer(to));
  const isCarried = hops.some((hop) => hop.verb === 'DATA' && verbOf(hop) === word);
  const wrong = isCarried ? undefined : toApi.find((request) => API_VERBS.get(word)?.(request) === false);
  if (wrong) return `"${word}" cites ${wrong.verb} ${pathOf(wrong)}`;
  const verbs = [...hops, ...requests, ...hops.flatMap((hop) => history.answerOf(hop) ?? [])].map(verbOf);
  const isCode = /^[1-5]\d\d$/.test(word) && verbs.some((verb) => /^\d{3}$/.test(verb));
  const isNamed = isCode || history.calls.has(word) || /^(?:ADDED|MODIFIED|DELETED)$/.test(word);
  return isNamed && !verbs.includes(word) ? `"${word}" cites ${[...new Set(verbs)].join(', ')}` : undefined;
}

function labelProblems(label: CitedItem, picture: Picture): readonly string[] {
  const { history } = picture;
  const events = history.eventsIn(label.evidence);
  const hops = events.filter((event) => event.kind === 'hop');
  // The first text of a numbered label is its number.
  const texts = picture.wordsOf(label).filter((text, i) => i > 0 || !/^\d\d?$/.test(text));
  const [text = ''] = texts;
  // Bare text that also cites a count, such as "no Pod ×30", is the difference from what a request wanted.
  const isDifference = label.paint?.kind === 'text' && label.evidence.kind === 'all';
  if (hops.length === 0 || texts.length !== 1 || isDifference) return [];
  const times = Number(/×(\d+)$/.exec(text)?.[1] ?? 0);
  const { evidence } = label;
  // "rows ×6" counts the objects in one response.
  const count = 'of' in evidence ? evidence.of.find(({ kind }) => kind === 'count') : undefined;
  const cited = count && 'of' in count ? count.of.length : events.length;
  const problem = wordProblem(text.split(/[\s:]/)[0] ?? '', hops, history);
  return [
    ...(problem ? [problem] : []),
    ...(times === 0 || times === cited ? [] : [`"${text}" cites ${cited}`]),
  ];
}

export const checkVerbs: Check = (picture) =>
  picture.cited
    .filter((item) => !isCard(item) && !isInferred(item.evidence))
    .flatMap((label) => labelProblems(label, picture).map((problem): Problem => [label.id, problem]));
