/** Shows and dismisses banners, and defines those of the session. */
import { isUncertain, type JournalEntry } from '../../protocol/action.ts';
import { RELEASE } from '../../protocol/release.ts';
import type { TranslatableText } from '../kit/i18n.ts';
import type { StorageNotice } from '../storage/journal.ts';
import type { UpdateOf } from './engine-port.ts';
import type { Banner, SessionState, SessionStore } from './state.ts';

const AUTO_DISMISS_BANNERS = new Set(['branch', 'search', 'pause', 'world', 'uploaded', 'discarded']);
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

export const commandRefusedBanner = ({ message, text }: UpdateOf<'refused'>): Banner => ({
  id: 'refused',
  tone: 'problem',
  text: text ?? { code: 'shell.banner.refused', params: { message } },
});

/** `startup`: the engine never ran, so none of the user's actions is the cause. */
export type EngineFailure = 'hang' | 'broken' | 'startup';
/** `stopped`: the page has given up restarting. `putBack`: undoing the previous suspect did not help. */
export type RecoveryStage = 'restarting' | 'restarted' | 'stopped' | 'undoing' | 'putBack';

/** `suspect` is the action that most likely caused the failure. */
export function engineBanner(stage: RecoveryStage, reason: EngineFailure, suspect?: JournalEntry): Banner {
  if (reason === 'startup')
    return { id: 'engine', tone: 'problem', text: { code: 'storage.engine.noStart' } };
  const params = { isHang: Number(reason === 'hang'), suspects: Number(suspect !== undefined) };
  const banner = {
    id: 'engine',
    tone: 'problem',
    text: { code: `storage.engine.${stage}`, params },
  } as const;
  if (suspect === undefined)
    return stage === 'stopped' || stage === 'putBack' ? { ...banner, action: { kind: 'reset' } } : banner;
  return {
    ...banner,
    entries: [suspect],
    ...(stage === 'undoing' ? {} : { action: { kind: 'undo-failed' } }),
  };
}

export const slowStartBanner: Banner = {
  id: 'slow-start',
  tone: 'problem',
  text: { code: 'storage.engine.slowStart' },
};

export const actionUndoneBanner = (entry: JournalEntry): Banner => ({
  id: 'engine',
  tone: 'note',
  text: { code: 'storage.engine.undone' },
  entries: [entry],
});

export const runDiffersBanner = (source: 'saved' | 'shared', release: string): Banner => ({
  id: 'moment',
  tone: 'note',
  text: {
    code: source === 'saved' ? 'storage.differs' : 'share.differs',
    params: { release, isOther: Number(release !== RELEASE) },
  },
});

export const earlierVersionBanner: Banner = { id: 'moment', tone: 'note', text: { code: 'storage.earlier' } };

export const retargetedBanner = (entries: readonly JournalEntry[]): Banner => ({
  id: 'retargeted',
  tone: entries.some(({ action }) => isUncertain(action)) ? 'problem' : 'note',
  text: { code: 'storage.retargeted', params: { n: entries.length } },
  entries,
});

/** A step forward searched `span` microseconds and found nothing to show. */
export const nothingFoundBanner = (span: number): Banner => ({
  id: 'search',
  tone: 'note',
  text: { code: 'shell.banner.nothingAhead', params: { span } },
  action: { kind: 'break' },
});

type Branches = Pick<SessionState, 'branch' | 'branches'>;

const isListed = ({ branches }: Branches, branch: string): boolean =>
  branches.some(({ id, isUnlisted }) => id === branch && !isUnlisted);

/** Whether the branch changed to another one of the same menu. After a deletion, only the earlier menu has both. */
export const isSwitchInMenu = (before: Branches, after: SessionState): boolean =>
  before.branch !== after.branch &&
  after.place.kind !== 'lesson' &&
  (isListed(after, before.branch) || isListed(before, after.branch));

/** `left` is the previous branch, or undefined if it was deleted. */
export const branchSwitchedBanner = (name: string, left: string | undefined, canCompare = true): Banner => ({
  id: 'branch',
  tone: 'note',
  text: { code: left === undefined ? 'shell.banner.branch.only' : 'shell.banner.branch', params: { name } },
  ...(left === undefined || !canCompare ? {} : { action: { kind: 'compare', branch: left } }),
});

export const worldChangedBanner = (isRestored: boolean): Banner => ({
  id: 'world',
  tone: 'note',
  text: { code: isRestored ? 'shell.banner.worldAgain' : 'shell.banner.world' },
});

/** A banner with a button that leads back to a session. */
export interface RestoreSessionBanner extends Banner {
  readonly back: { readonly label: TranslatableText; readonly go: () => void };
}

/** `why` says what became of the other session: `storage.<why>`. */
export const restoreSessionBanner = (
  why: 'behind' | 'own' | 'world' | 'failed' | 'legacy',
  go: () => void,
): RestoreSessionBanner => ({
  id: 'session',
  tone: 'note',
  text: { code: `storage.${why}` },
  back: { label: { code: 'storage.back' }, go },
});

export const otherTabBanner = (go: () => void): Banner => ({
  id: 'other-tab',
  tone: 'note',
  text: { code: 'storage.otherTab' },
  back: { label: { code: 'storage.otherTab.switch' }, go },
});

export const ownChangesBanner = (go: () => void): Banner => ({
  id: 'changes',
  tone: 'note',
  text: { code: 'storage.changes' },
  back: { label: { code: 'storage.changes.go' }, go },
});

export const discardedInputBanner: Banner = {
  id: 'discarded',
  tone: 'note',
  text: { code: 'place.discarded' },
};

/** A saved session exists, but storage has not returned it yet. */
export const storageWaitingBanner: Banner = {
  id: 'storage',
  tone: 'note',
  text: { code: 'storage.waiting' },
};

/** What was found in storage stays on screen, while the state of saving replaces its previous state. */
export function showStorageNotice(store: SessionStore, { kind, ...params }: StorageNotice): void {
  if (kind === 'resumed') return dismissBanner(store, 'storage');
  showBanner(store, {
    id: kind === 'lost' || kind === 'torn' ? 'found' : 'storage',
    // Presenter mode hides notes, but a speaker must know that nothing is saved.
    tone: kind === 'stopped' || kind === 'stalled' ? 'problem' : 'note',
    text: { code: `storage.${kind}`, params },
  });
}
