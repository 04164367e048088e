import { Languages, Presentation, Redo2, RotateCcw, Search, Settings, Undo2 } from 'lucide-react';
import { Button, IconButton } from '../../kit/button.tsx';
import { type Locale, useText } from '../../kit/i18n.ts';
import { useKeyName } from '../../kit/key-names.ts';
import { Menu } from '../../kit/menu.tsx';
import { Slot } from '../../kit/slot.tsx';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { containsMove } from '../../storage/card-arrangement.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import type { Depth } from '../../narration/depth.ts';
import { FaultCount } from '../faults/fault-count.tsx';
import { togglePresenting } from '../../session/presenting.ts';
import { Logo } from './logo.tsx';
import css from './top-bar.module.css';

const DEPTHS = ['1', '2', '3'] as const;
const LOCALES: readonly Locale[] = ['en', 'zh-CN'];

/** Name, depth, the ways back (undo, redo, reset, heal), search, language, text size; what is rarely used is in the settings. */
export function TopBar() {
  const t = useText();
  const session = useSession();
  const depth = useSessionState((state) => state.depth);
  const inForce = useKeyName();
  const options = DEPTHS.map((id) => ({ id, label: t(`shell.depth.${id}`), hint: inForce(id) }));
  return (
    <header className={css.bar}>
      <div className={css.brand}>
        <Logo />
        <h1>{t('shell.title')}</h1>
        <Slot name="title" className={css.lesson} />
        <Tagline />
      </div>
      <SegmentedControl
        label={t('shell.depth')}
        options={options}
        value={String(depth) as (typeof DEPTHS)[number]}
        onChange={(id) => session.set({ depth: Number(id) as Depth })}
      />
      <div className={css.right}>
        <UndoControls />
        <button
          type="button"
          className={css.search}
          aria-label={t('shell.search')}
          aria-keyshortcuts="Control+K"
          onClick={() => session.set({ overlay: 'palette' })}
        >
          <Search size={16} strokeWidth={1.75} aria-hidden />
          <span>{t('shell.search')}</span>
          <kbd aria-hidden>Ctrl K</kbd>
        </button>
        <LanguageMenu />
        <PresentButton />
        <IconButton
          icon={Settings}
          label={t('shell.settings')}
          onClick={() => session.set({ overlay: 'settings' })}
        />
      </div>
    </header>
  );
}

/** What the product is, until something was done; then there are more useful things to say. */
function Tagline() {
  const t = useText();
  const hasActed = useSessionState((state) => state.hasActed || state.lesson !== null);
  return hasActed ? null : <span className={css.tagline}>{t('shell.tagline')}</span>;
}

/** From the first act on, also when it was taken back. */
function UndoControls() {
  const t = useText();
  const session = useSession();
  const branch = useSessionState((state) => state.branches.find((entry) => entry.id === state.branch));
  const isFresh = useSessionState((state) => !state.hasActed && state.branches.length < 2);
  const canUndo =
    useSessionState((state) => containsMove(state.arrangement.done)) || branch?.canUndo === true;
  const canRedo =
    useSessionState((state) => containsMove(state.arrangement.undone)) || branch?.canRedo === true;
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
        disabled={!canRedo}
        onClick={() => session.redo()}
      />
      <IconButton icon={RotateCcw} label={t('shell.reset')} onClick={() => void session.reset()} />
    </>
  );
}

function LanguageMenu() {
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
        aria-label={`${t('shell.language')}: ${t(`shell.language.${t.locale}`)}`}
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
      onClick={() => togglePresenting(session)}
    >
      <span>{t('shell.present')}</span>
    </Button>
  );
}
