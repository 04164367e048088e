import { X } from 'lucide-react';
import { Button, IconButton } from '../ui/kit/button.tsx';
import { useText } from '../ui/kit/i18n.ts';
import { useIsPhone } from '../ui/kit/use-is-phone.ts';
import { useSession, useSessionState } from '../ui/session/hooks.ts';
import { isClusterOnScreen } from '../ui/session/place.ts';
import type { Banner, BannerAction } from '../ui/session/state.ts';
import { ANY_TARGET } from '../ui/session/any-target.ts';
import { ReplayProgressBar } from '../ui/widgets/replay-progress.tsx';
import { BannerActions, WaitingInputBanner } from './banner-actions.tsx';
import css from './shell.module.css';
import { useClearOfFocus } from './use-clear-of-focus.ts';

/** On a phone, notes about having switched the branch or the cluster would cover the map. */
const DESKTOP_ONLY: ReadonlySet<string> = new Set(['branch', 'world']);

/** Notices about the engine, storage and branches. With `inCorner`, they stay clear of the map. */
export function Banners({ inCorner }: { readonly inCorner: boolean }) {
  const t = useText();
  const session = useSession();
  const banners = useSessionState((state) => state.banners);
  const isPhone = useIsPhone();
  const busy = useSessionState((state) => state.engine === 'busy');
  // The map does not show the session yet, so the progress bar may cover it.
  const isLoading = useSessionState((state) => state.engine === 'starting' && state.progress !== null);
  const isOnScreen = useSessionState(isClusterOnScreen);
  const ref = useClearOfFocus();
  return (
    <div ref={ref} className={css.banners} role="status" data-corner={inCorner && !isLoading}>
      {busy && (
        <div className={css.banner}>
          <p>{t('shell.banner.busy')}</p>
        </div>
      )}
      {isOnScreen && <ReplayProgressBar className={css.banner} />}
      {banners
        .filter(({ id }) => !(isPhone && DESKTOP_ONLY.has(id)))
        .map((banner) => (
          <div
            key={banner.id}
            className={css.banner}
            data-tone={banner.tone}
            data-for-presenter={banner.isForPresenter}
            data-list={banner.entries !== undefined}
          >
            <p>
              {t.say(banner.text)}
              {banner.details && (
                <span className={css.bannerDetails}>{banner.details.map(t.say).join('\n')}</span>
              )}
            </p>
            {banner.entries !== undefined && <BannerActions actions={banner.entries} />}
            {banner.action !== undefined && <Action banner={banner} action={banner.action} />}
            {banner.back !== undefined && (
              <Button size="small" onClick={banner.back.go}>
                {t.say(banner.back.label)}
              </Button>
            )}
            <IconButton
              icon={X}
              size="small"
              label={t('shell.close')}
              onClick={() => session.unsay(banner.id)}
            />
          </div>
        ))}
      <WaitingInputBanner />
    </div>
  );
}

const LABELS = {
  reset: 'shell.reset',
  break: 'shell.breakSomething',
  'undo-failed': 'storage.engine.undo',
} as const;

/** The banner's button. Clicking it also dismisses the banner. */
function Action({ banner, action }: { readonly banner: Banner; readonly action: BannerAction }) {
  const t = useText();
  const session = useSession();
  const other = useSessionState((state) =>
    action.kind === 'compare' ? state.branches.find(({ id }) => id === action.branch)?.name : '',
  );
  if (other === undefined) return null;
  const label =
    action.kind === 'compare' ? t('transport.branch.compare', { name: other }) : t(LABELS[action.kind]);
  const run = () => {
    session.unsay(banner.id);
    if (action.kind === 'reset') void session.reset();
    else if (action.kind === 'undo-failed') void session.undoFailedAction();
    else if (action.kind === 'compare') session.compare(action.branch);
    else session.openFaultMenu(ANY_TARGET, window.innerWidth / 3, 96);
  };
  return (
    <Button size="small" onClick={run}>
      {label}
    </Button>
  );
}
