import type { TranslatableText } from '../kit/i18n.ts';
import type { StorageNotice } from '../storage/journal.ts';
import type { Banner } from './state.ts';

/** Banners that go by themselves. */
export const AUTO_DISMISS_BANNERS = new Set(['branch', 'search', 'pause', 'world']);
export const AUTO_DISMISS_IN_MS = 8_000;

export const engineFailedBanner: Banner = {
  id: 'engine',
  tone: 'problem',
  text: { code: 'shell.banner.gaveUp' },
  action: { kind: 'reset' },
};

/** People outside were stopped. */
export const trafficStoppedBanner: Banner = { id: 'room', tone: 'problem', text: { code: 'traffic.noRoom' } };

/** A search went through so much time and found nothing. */
export const nothingFoundBanner = (span: number): Banner => ({
  id: 'search',
  tone: 'note',
  text: { code: 'shell.banner.nothingAhead', params: { span } },
  action: { kind: 'break' },
});

/** Another branch is current; the one that was left may be gone. */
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

/** An earlier session is known to exist and is not here yet. */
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
