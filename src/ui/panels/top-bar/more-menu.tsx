import {
  CircleHelp,
  Ellipsis,
  FlaskConical,
  LayoutGrid,
  ListVideo,
  Network,
  Presentation,
  Redo2,
  RotateCcw,
  Settings,
  Share2,
  Terminal,
  Undo2,
  Zap,
} from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { type Translate, useText } from '../../kit/i18n.ts';
import { Menu, type MenuEntry } from '../../kit/menu.tsx';
import { manualUrl, openSitePage } from '../../kit/site-pages.ts';
import { useFaults, useSession, useSessionState } from '../../session/hooks.ts';
import { openPanel } from '../../session/open-terminal.ts';
import { isClusterOnScreen } from '../../session/place.ts';
import { openSection, present } from '../../session/places/sections.ts';
import type { Session } from '../../session/session.ts';
import css from './top-bar.module.css';
import { useUndoState } from './use-undo-state.ts';

const item = (label: string, icon: typeof Zap, onSelect: () => void, disabled = false): MenuEntry => ({
  kind: 'item',
  id: label,
  label,
  icon,
  onSelect,
  disabled,
});

const sectionItems = (session: Session, t: Translate): readonly MenuEntry[] => [
  item(t('lessons.all'), LayoutGrid, () => openSection(session, 'learn')),
  item(t('shell.mode.playground'), Terminal, () => openSection(session, 'playground')),
  item(t('shell.view.architecture'), Network, () => openSection(session, 'architecture')),
  item(t('shell.mode.labs'), FlaskConical, () => openSection(session, 'labs')),
];

const settingsItem = (session: Session, t: Translate): MenuEntry =>
  item(t('shell.settings'), Settings, () => session.set({ overlay: 'settings' }));

function manualItems(t: Translate): readonly MenuEntry[] {
  const url = manualUrl(t.locale);
  return url === undefined ? [] : [item(t('shell.manual'), CircleHelp, () => openSitePage(url))];
}

/** The sections and the settings, for Labs on a phone. */
export function SectionMenu() {
  const t = useText();
  const session = useSession();
  const lines: readonly MenuEntry[] = [
    ...sectionItems(session, t),
    { kind: 'rule', id: 'options' },
    ...manualItems(t),
    settingsItem(session, t),
  ];
  return (
    <Menu label={t('shell.menu')} lines={lines} align="end">
      <Button look="quiet" icon={Ellipsis} aria-label={t('shell.menu')} />
    </Menu>
  );
}

/** What a phone's top bar has no room for. While faults are active, its button shows their icon. */
export function MoreMenu() {
  const t = useText();
  const session = useSession();
  const { canUndo, canRedo } = useUndoState();
  const hasCluster = useSessionState(isClusterOnScreen);
  const faults = useFaults().length * Number(hasCluster);
  const lines: readonly MenuEntry[] = [
    ...sectionItems(session, t),
    item(t('lessons.playlists'), ListVideo, () => session.set({ overlay: 'playlists' })),
    item(t('story.share'), Share2, () => session.set({ overlay: 'share' })),
    ...(faults > 0 ? [item(t('shell.faults', { n: faults }), Zap, () => openPanel(session, 'faults'))] : []),
    { kind: 'rule', id: 'history' },
    item(t('shell.undo'), Undo2, () => session.undo(), !canUndo || !hasCluster),
    item(t('shell.redo'), Redo2, () => session.redo(), !canRedo || !hasCluster),
    item(t('shell.reset'), RotateCcw, () => void session.reset(), !hasCluster),
    { kind: 'rule', id: 'options' },
    item(t('shell.present'), Presentation, () => present(session)),
    ...manualItems(t),
    settingsItem(session, t),
  ];
  return (
    <Menu label={t('shell.menu')} lines={lines} align="end">
      <Button
        look="quiet"
        icon={faults > 0 ? Zap : Ellipsis}
        className={faults > 0 ? css.faults : undefined}
        aria-label={t('shell.menu')}
      />
    </Menu>
  );
}
