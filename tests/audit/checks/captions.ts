/** Each name and number in a caption occurs in what the step cites, or is a count or a duration of it. */
import type { Evidence } from '../../../src/protocol/evidence.ts';
import type { TraceEvent } from '../../../src/protocol/trace.ts';
import { append, leavesOf, sourcesOf } from './history.ts';
import type { Problem } from './input.ts';
import { type Check, occursIn, type Picture } from './picture.ts';

/** A duration may be given in minutes, seconds or milliseconds. */
const UNITS_IN_US = [60_000_000, 1_000_000, 1000];
/** Bounds the pairs of instants. */
const INSTANTS_MAX = 60;

interface Support {
  /** All cited things, as JSON. */
  readonly text: string;
  readonly counts: ReadonlySet<number>;
  readonly instantsUs: readonly number[];
  /** Of each group of requests, until their responses. */
  readonly meansInUs: readonly number[];
}

/** A request comes with its response, and with what kube-apiserver recorded while it handled it. */
function contextOf(event: TraceEvent, { history }: Picture): readonly TraceEvent[] {
  if (event.kind !== 'hop') return [event];
  const request = history.requestOf(event);
  const answer = history.answerOf(event);
  return [
    event,
    request,
    ...(answer ? [answer] : []),
    ...history.effectsOf(request).filter(({ kind }) => kind !== 'hop'),
  ];
}

function contentsOf(source: Evidence, picture: Picture): readonly unknown[] {
  const { history, frame } = picture;
  if (source.kind === 'observed')
    return history.eventsIn(source).flatMap((event) => contextOf(event, picture));
  if (source.kind === 'state')
    return [source.part, history.record.viewStateAt(source.part, source.atUs ?? frame.atUs)];
  if (source.kind !== 'object') return [source];
  // A caption may name the value that a write has replaced.
  const versions = history
    .lifeOf(source.uid)
    .filter(({ fromUs, toUs }) => fromUs <= frame.atUs && toUs >= frame.sinceUs);
  return [source.key, history.version(source)?.object, ...versions.map(({ object }) => object)];
}

/** How many things each citation has, and how many objects of each resource there are. */
function countsIn(all: readonly Evidence[], picture: Picture): ReadonlySet<number> {
  const sizeOf = (one: Evidence): readonly number[] => {
    if (one.kind === 'inferred') return one.from.flatMap(sizeOf);
    if ('of' in one) return [one.of.length, leavesOf(one).length, ...one.of.flatMap(sizeOf)];
    return one.kind === 'observed' ? [one.events.length] : [];
  };
  const keys = new Map<string, string[]>();
  for (const some of [all, picture.frame.captionEvidence ?? []])
    for (const source of some.flatMap(sourcesOf))
      if ('key' in source)
        for (const group of ['', source.key.split('/')[0]])
          append(keys, `${some === all} ${group}`, source.key);
  return new Set([1, ...all.flatMap(sizeOf), ...[...keys.values()].map((own) => new Set(own).size)]);
}

function meanLatencyInUsOf(source: Evidence, { history }: Picture): number {
  const latenciesInUs = history.eventsIn(source).flatMap((event) => {
    const answer = event.kind === 'hop' ? history.answerOf(event) : undefined;
    return answer ? answer.dueAtUs - event.atUs : [];
  });
  return latenciesInUs.reduce((sum, one) => sum + one, 0) / latenciesInUs.length;
}

function supportOf(picture: Picture): Support {
  const { history, frame } = picture;
  const all = [...(frame.captionEvidence ?? []), ...picture.citations.map(([, evidence]) => evidence)];
  const sources = [...new Map(all.flatMap(sourcesOf).map((one) => [JSON.stringify(one), one])).values()];
  const keys = new Set(sources.flatMap((source) => ('key' in source ? source.key : [])));
  const reasons = history.record.events
    .flatMap((event) => event.reasons ?? [])
    .filter(({ reason }) => keys.has(reason.subject));
  const events = sources.flatMap((source) => history.eventsIn(source)).slice(0, INSTANTS_MAX);
  const faults = [frame.sinceUs - 1, frame.atUs].map((us) => history.record.faultsAt(us));
  const isNoise = (key: string) =>
    /^(?:id|cause|exchange|of|atUs|dueAtUs|sizeInBytes|uid|resourceVersion|generation|observedGeneration)$|Time(?:stamp)?$/.test(
      key,
    );
  return {
    text: JSON.stringify(
      [reasons, faults, sources.map((source) => contentsOf(source, picture))],
      (key, value: unknown) => (isNoise(key) ? undefined : value),
    ),
    counts: countsIn(all, picture),
    meansInUs: sources.map((source) => meanLatencyInUsOf(source, picture)),
    instantsUs: [
      frame.atUs,
      frame.sinceUs,
      ...events.flatMap((event) =>
        contextOf(event, picture)
          .slice(0, 3)
          .map(({ atUs }) => atUs),
      ),
    ],
  };
}

function isDuration(text: string, { instantsUs, meansInUs }: Support): boolean {
  const value = Number(text);
  const precision = 10 ** -(text.split('.')[1]?.length ?? 0);
  // A number of microseconds is rounded to seconds, tenths of a second or milliseconds.
  const stepInUs = [1_000_000, 100_000, 1000].find((step) => value % step === 0) ?? 1;
  const isClose = (us: number) =>
    UNITS_IN_US.some((unit) => Math.abs(us / unit - value) <= precision) ||
    (value >= 1000 && Math.abs(us - value) <= stepInUs * 0.6);
  return (
    meansInUs.some((us) => isClose(us) || Math.abs(us - value) <= us / 50) ||
    instantsUs.some((a) => instantsUs.some((b) => a > b && isClose(a - b)))
  );
}

function supportsNumber(text: string, support: Support): boolean {
  const { text: contents, counts } = support;
  const value = Number(text);
  // CPUs are stored in thousandths, durations in microseconds, and percentages as shares.
  const stored = [value, value / 100, value * 1000, value * 1_000_000].map((one) =>
    String(Math.round(one * 1000) / 1000),
  );
  if (
    counts.has(value) ||
    stored.some((one) => new RegExp(`(?<![\\w.-])${one.replace('.', '\\.')}(?![\\d.])`).test(contents))
  )
    return true;
  return isDuration(text, support);
}

/** A sentence is translated prose, of which only the words with digits are data. */
const dataIn = (value: string): readonly string[] =>
  value
    .split(/[\s,;()`"']+/)
    .map((word) => word.replace(/[.:]$/, ''))
    .filter((word, _, words) => /\d/.test(word) || (words.length === 1 && /^[a-z…]/.test(word)));

/** A lesson's author names objects of the run. Its numbers are checked as its answers. */
function lessonSupportOf({ history }: Picture): (word: string) => boolean {
  const names = history.allVersions.map(({ key }) => key);
  return (word) => !/-[a-z\d]{5}$/.test(word) || names.some((name) => occursIn(word, name));
}

export const checkCaptions: Check = (picture) => {
  const { captions, captionEvidence } = picture.frame;
  const variables = captions.flatMap(({ code, params = {} }) =>
    Object.entries(params).flatMap(([name, value]) =>
      dataIn(String(value)).map((word) => ({ code, name, word })),
    ),
  );
  if (variables.length === 0) return [];
  const support = captionEvidence && supportOf(picture);
  const isSupported = support
    ? (word: string) =>
        /^\d+(?:\.\d+)?$/.test(word)
          ? supportsNumber(word, support)
          : word.split(/[=/:]|\.(?!\d)/).every((piece) => occursIn(piece, support.text))
    : lessonSupportOf(picture);
  return variables
    .filter(({ word }) => !isSupported(word))
    .map(
      ({ code, name, word }): Problem => [`${code} {${name}}`, `nothing that the step cites has "${word}"`],
    );
};
