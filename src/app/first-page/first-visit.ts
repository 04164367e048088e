/** What is known about a visit before the page's code has loaded. The script that starts the worker imports it. */
import { hasCanary } from '../../ui/storage/pending-writes.ts';

/** In sessionStorage, so that a reload does not lead back to the first page. */
const LEFT_KEY = 'kube-orrery.left-first-page';

export interface Visit {
  readonly search: string;
  readonly hash: string;
  /** The user has already left the first page in this tab. */
  readonly hasLeft: boolean;
}

/** Storage may be blocked. */
function withStorage<T>(work: (storage: Storage) => T): T | undefined {
  try {
    return work(sessionStorage);
  } catch {
    return undefined;
  }
}

export const rememberLeaving = (): void => withStorage((storage) => storage.setItem(LEFT_KEY, 'true'));

export function currentVisit(): Visit {
  const hasLeft = withStorage((storage) => storage.getItem(LEFT_KEY) !== null) ?? false;
  return { search: location.search, hash: location.hash, hasLeft };
}

export const leadsToFirstPage = ({ search, hash, hasLeft }: Visit): boolean =>
  hash === '' && !/[?&](?:(?:mode|view|lab|lesson|sample)\b|embed=1\b)/.test(search) && !hasLeft;

/** A hidden tab paints nothing, so it does not count. */
export const isFirstVisit = (): boolean =>
  !document.hidden && !hasCanary() && leadsToFirstPage(currentVisit());
