/** A hook for asynchronous work that starts again when its function changes. */
import { useEffect, useState } from 'react';

type Work<T> = (signal: AbortSignal) => Promise<T>;

export interface Result<T> {
  readonly value?: T;
  readonly error?: string;
  readonly isPending: boolean;
}

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** `work` must be memoized. The result of earlier work is never returned. */
export function useResult<T>(work: Work<T>): Result<T> {
  const [known, setKnown] = useState<Result<T> & { readonly work: Work<T> }>();
  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    work(signal).then(
      (value) => signal.aborted || setKnown({ work, value, isPending: false }),
      (error: unknown) => signal.aborted || setKnown({ work, error: messageOf(error), isPending: false }),
    );
    return () => controller.abort();
  }, [work]);
  return known?.work === work ? known : { isPending: true };
}
