/** Tells the host which files a run depends on. An observer only listens, so the run stays the same. */

export type ReadObserver = (path: string, text: string) => void;

let observer: ReadObserver | undefined;

export const noteRead: ReadObserver = (path, text) => observer?.(path, text);

export function observingReads<T>(listener: ReadObserver | undefined, work: () => T): T {
  const outer = observer;
  observer = listener;
  try {
    return work();
  } finally {
    observer = outer;
  }
}

/** For a read that no command has asked for. */
export const unobserved = <T>(read: () => T): T => observingReads(undefined, read);
