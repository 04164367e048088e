import { useSyncExternalStore } from 'react';
import { useAtPlayhead, useSession } from '../../session/hooks.ts';
import { checkOf, type DecisionProgress } from './story-model.ts';

/** What the reader guessed, by branch, Pod and try. Gone with the page: a guess is for this telling, not for the session. */
const guesses = new Map<string, string>();
const listeners = new Set<() => void>();

export function guessKey(branch: string, pod: string, attempt: number): string {
  return `${branch} ${pod} ${attempt}`;
}

export function setGuess(key: string, node: string): void {
  guesses.set(key, node);
  for (const listen of listeners) listen();
}

function subscribe(listen: () => void): () => void {
  listeners.add(listen);
  return () => listeners.delete(listen);
}

/** The node that was guessed, or empty. */
export function useGuess(key: string): string {
  return useSyncExternalStore(subscribe, () => guesses.get(key) ?? '');
}

/** Whether the table asks for a guess. It does not if a lesson step opened the decision: lessons ask their own. */
export function useIsGuessing(shown: DecisionProgress): boolean {
  const session = useSession();
  const check = checkOf(shown);
  return useAtPlayhead(
    () =>
      (check?.kind === 'ask' || check?.kind === 'skip') &&
      !session.storySteps.some(({ position, event }) => position !== undefined && event === check.event),
  );
}
