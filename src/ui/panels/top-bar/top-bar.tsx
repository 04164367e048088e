import {
  BookOpen,
  CircleHelp,
  FlaskConical,
  Languages,
  Network,
  Presentation,
  Redo2,
  Search,
  Settings,
  Share2,
  Terminal,
  Undo2,
} from 'lucide-react';
import { Button, IconButton } from '../../kit/button.tsx';
import { type Locale, useText } from '../../kit/i18n.ts';
import { Menu } from '../../kit/menu.tsx';
import { manualUrl, openSitePage } from '../../kit/site-pages.ts';
import { Slot } from '../../kit/slot.tsx';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { useIsPhone } from '../../kit/use-is-phone.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { isClusterOnScreen } from '../../session/place.ts';
import { openSection, present, type Section, sectionOf } from '../../session/places/sections.ts';
import { FaultCount } from '../faults/fault-count.tsx';
import { ClusterButton } from './cluster-button.tsx';
import { Logo } from './logo.tsx';
import { MoreMenu } from './more-menu.tsx';
import css from './top-bar.module.css';
import { useUndoState } from './use-undo-state.ts';

const LOCALES: readonly Locale[] = ['en', 'zh-CN'];

/** The cluster, the mode, undo and redo, search and language. Rarely used options are in the settings. */
export function TopBar() {
  const t = useText();
  const session = useSession();
  const isPhone = useIsPhone();
  const hasCluster = useSessionState(isClusterOnScreen);
  // Another cluster is also a way out of one that does not load.
  const offersClusters = useSessionState(({ place }) => place.kind === 'playground') || hasCluster;
  const isOnFirstPage = useSessionState((state) => state.place.kind === 'first-page');
  return (
    <header className={css.bar}>
      <div className={css.brand}>
        <Logo />
        <h1>{t('shell.title')}</h1>
        {isOnFirstPage && (
          <span className={css.page}>
            {t('lessons.number', { number: 1 })} · {t('shell.firstPage')}
          </span>
        )}
        {offersClusters && <ClusterButton />}
        <Slot name="title" className={css.lesson} />
      </div>
      <ModeSwitch />
      <div className={css.right}>
        {!isPhone && hasCluster && <UndoControls />}
        {!isPhone && hasCluster && <ShareButton />}
        <button
          type="button"
          className={css.search}
          title={t('shell.search')}
          aria-keyshortcuts="Control+K"
          onClick={() => session.set({ overlay: 'palette' })}
        >
          <Search size={16} strokeWidth={1.75} aria-hidden />
          <span className={css.label}>{t('shell.search')}</span>
          <kbd aria-hidden>Ctrl K</kbd>
        </button>
        <LanguageMenu />
        {isPhone ? (
          <MoreMenu />
        ) : (
          <>
            <PresentButton />
            <ManualButton />
            <SettingsButton />
          </>
        )}
      </div>
    </header>
  );
}

export function ModeSwitch() {
  const t = useText();
  const session = useSession();
  const section = useSessionState(({ place }) => sectionOf(place));
  const isPhone = useIsPhone();
  const options = [
    { id: 'learn', label: t('shell.mode.learn'), icon: BookOpen, keyName: 'S' },
    { id: 'playground', label: t('shell.mode.playground'), icon: Terminal, keyName: 'S' },
    { id: 'architecture', label: t('shell.view.architecture'), icon: Network },
    { id: 'labs', label: t('shell.mode.labs'), icon: FlaskConical },
  ] as const;
  // A phone has room for two, and the others are in its menu.
  const second = section === 'architecture' || section === 'labs' ? section : 'learn';
  return (
    <SegmentedControl<Section>
      label={t('shell.mode')}
      options={options.filter(({ id }) => !isPhone || id === 'playground' || id === second)}
      value={section}
      isManual
      onChange={(id) => openSection(session, id)}
    />
  );
}

export function ManualButton() {
  const t = useText();
  const url = manualUrl(t.locale);
  if (url === undefined) return null;
  return (
    <IconButton
      icon={CircleHelp}
      role="link"
      className={css.manual}
      label={t('shell.manual')}
      onClick={() => openSitePage(url)}
    />
  );
}

export function SettingsButton() {
  const t = useText();
  const session = useSession();
  return (
    <IconButton
      icon={Settings}
      label={t('shell.settings')}
      onClick={() => session.set({ overlay: 'settings' })}
    />
  );
}

/** It leads to the exports too. A lesson has this button in its player. */
function ShareButton() {
  const t = useText();
  const session = useSession();
  if (useSessionState(({ place }) => place.kind !== 'playground' && place.kind !== 'architecture'))
    return null;
  return (
    <IconButton icon={Share2} label={t('story.share')} onClick={() => session.set({ overlay: 'share' })} />
  );
}

/** Shown from the first action on, even if it was undone. */
function UndoControls() {
  const t = useText();
  const session = useSession();
  const isFresh = useSessionState((state) => !state.hasActed && state.branches.length < 2);
  const { canUndo, canRedo } = useUndoState();
  if (isFresh && !canUndo && !canRedo) return null;
  return (
    <>
      <FaultCount className={css.faults} />
      <IconButton
        icon={Undo2}
        label={t('shell.undo')}
        keyName="Ctrl Z"
        disabled={!canUndo}
        onClick={() => session.undo()}
      />
      <IconButton
        icon={Redo2}
        label={t('shell.redo')}
        keyName="Ctrl Y"
        className={css.redo}
        disabled={!canRedo}
        onClick={() => session.redo()}
      />
    </>
  );
}

export function LanguageMenu() {
  const t = useText();
  const session = useSession();
  const lines = LOCALES.map((locale) => ({
    kind: 'item' as const,
    id: locale,
    label: t(`shell.language.${locale}`),
    checked: t.locale === locale,
    onSelect: () => session.set({ locale }),
  }));
  return (
    <Menu label={t('shell.language')} lines={lines} align="end">
      <Button
        look="quiet"
        icon={Languages}
        className={css.language}
        aria-label={`${t('shell.language')}: ${t('shell.language.short')}`}
      >
        {t('shell.language.short')}
      </Button>
    </Menu>
  );
}

/** For a class: only the map and what is told, large. */
function PresentButton() {
  const t = useText();
  const session = useSession();
  const isOn = useSessionState((state) => state.presenting !== null);
  return (
    <Button
      look="quiet"
      icon={Presentation}
      className={isOn ? `${css.present} ${css.on}` : css.present}
      aria-pressed={isOn}
      aria-label={t('shell.present')}
      title={t('shell.present.hint')}
      onClick={() => present(session)}
    >
      <span>{t('shell.present')}</span>
    </Button>
  );
}
