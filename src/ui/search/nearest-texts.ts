/** Finds the lessons and labs whose full text is nearest to a sentence. Unlike `ranking.ts`, it needs only one shared word. */
import { TEXT_WEIGHTS } from './text-weights.ts';
import { tokensOf } from './tokens.ts';

type Posting = readonly [key: string, weight: number];

function readPostings(): ReadonlyMap<string, readonly Posting[]> {
  const postings = new Map<string, Posting[]>();
  for (const [key, groups] of Object.entries(TEXT_WEIGHTS))
    for (const group of groups) {
      const [weight, ...tokens] = group.split(' ');
      for (const token of tokens)
        postings.set(token, [...(postings.get(token) ?? []), [key, Number(weight)]]);
    }
  return postings;
}

let postings: ReturnType<typeof readPostings> | undefined;

/** "One of my Pods" and "5 replicas" say nothing about the topic, unlike "502" and "137". */
const SMALL_NUMBER = /^\d{1,2}$/;

/** Keys such as `lesson:first-pod`, nearest first. */
export function nearestTexts(sentence: string): readonly string[] {
  postings ??= readPostings();
  const scores = new Map<string, number>();
  for (const token of tokensOf(sentence).filter((one) => !SMALL_NUMBER.test(one)))
    for (const [key, weight] of postings.get(token) ?? []) scores.set(key, (scores.get(key) ?? 0) + weight);
  return [...scores].sort(([, a], [, b]) => b - a).map(([key]) => key);
}
