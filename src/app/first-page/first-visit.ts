/** What is known about a visit before the page's code has loaded. The script that starts the worker imports it. */
import { hasCanary } from '../../ui/storage/pending-writes.ts';

const isBareAddress = (): boolean =>
  location.hash === '' && !/[?&](?:(?:mode|view|lab|lesson|sample)\b|embed=1\b)/.test(location.search);

export const isFirstVisit = (): boolean => !hasCanary() && isBareAddress();
