/** Shows and dismisses banners, and defines those of the session. */
import type { TranslatableText } from '../kit/i18n.ts';
import type { StorageNotice } from '../storage/journal.ts';
import type { Banner, SessionStore } from './state.ts';

const AUTO_DISMISS_BANNERS = new Set(['branch', 'search', 'pause', 'world']);
const AUTO_DISMISS_IN_MS = 8_000;

/** Replaces any banner with the same id. */
export function showBanner(store: SessionStore, banner: Banner): void {
  store.setState({ banners: [...store.getState().banners.filter(({ id }) => id !== banner.id), banner] });
  if (AUTO_DISMISS_BANNERS.has(banner.id))
    setTimeout(() => dismissBanner(store, banner.id), AUTO_DISMISS_IN_MS);
}

export function dismissBanner(store: SessionStore, id: string): void {
  const { banners } = store.getState();
  if (banners.some((banner) => banner.id === id))
    store.setState({ banners: banners.filter((banner) => banner.id !== id) });
}

export const commandRefusedBanner = (message: string): Banner => ({
  id: 'refused',
  tone: 'problem',
  text: { code: 'shell.banner.refused', params: { message } },
});

export const engineFailedBanner: Banner = {
  id: 'engine',
  tone: 'problem',
  text: { code: 'shell.banner.gaveUp' },
  action: { kind: 'reset' },
};

export const trafficStoppedBanner: Banner = { id: 'room', tone: 'problem', text: { code: 'traffic.noRoom' } };

/** A step forward searched `span` microseconds and found nothing to show. */
export const nothingFoundBanner = (span: number): Banner => ({
  id: 'search',
  tone: 'note',
  text: { code: 'shell.banner.nothingAhead', params: { span } },
  action: { kind: 'break' },
});

/** `left` is the previous branch, or undefined if it was deleted. */
export const branchSwitchedBanner = (name: string, left: string | undefined): Banner => ({
  id: 'branch',
  tone: 'note',
  text: { code: 'shell.banner.branch', params: { name } },
  ...(left === undefined ? {} : { action: { kind: 'compare', branch: left } }),
});

/** A banner with a button that leads back to a session. */
export interface RestoreSessionBanner extends Banner {
  readonly back: { readonly label: TranslatableText; readonly go: () => void };
}

/** `why` says what became of the other session: `storage.<why>`. */
export const restoreSessionBanner = (
  why: 'behind' | 'own' | 'world' | 'failed',
  go: () => void,
): RestoreSessionBanner => ({
  id: 'session',
  tone: 'note',
  text: { code: `storage.${why}` },
  back: { label: { code: 'storage.back' }, go },
});

/** A saved session exists, but storage has not returned it yet. */
export const storageWaitingBanner: Banner = {
  id: 'storage',
  tone: 'note',
  text: { code: 'storage.waiting' },
};

export const storageNoticeBanner = (news: StorageNotice): Banner => ({
  id: news === 'lost' || news === 'torn' ? 'found' : 'storage',
  tone: 'note',
  text: { code: `storage.${news}` },
});
