import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { IconButton } from '../ui/kit/button.tsx';
import { useText } from '../ui/kit/i18n.ts';
import type { MenuEntry } from '../ui/kit/menu.tsx';
import { Tabs } from '../ui/kit/tabs.tsx';
import { useSession } from '../ui/session/hooks.ts';
import { openPanel } from '../ui/session/open-terminal.ts';
import type { BottomTab } from '../ui/session/state.ts';
import { OpenTabMenu, PanelMenu } from './panel-menus.tsx';
import type { TabOffer } from './panel-tabs.ts';
import css from './panels.module.css';
import { Pane, paneOf } from './panes.tsx';
import { useCounts, usePaneTabs } from './use-panel-tabs.ts';

interface PanelGroupProps {
  readonly offer: TabOffer;
  readonly isOpen: boolean;
  readonly isSplittable: boolean;
  /** Further entries of the panels' menu. */
  readonly entries?: readonly MenuEntry[];
  /** Shown instead of the content of every tab but the terminal. */
  readonly placeholder?: ReactNode;
  /** Buttons at the end of the tab row. */
  readonly children?: ReactNode;
}

/** The terminal and the other tabs, in one or two panes. The Playground, Learn and Labs each give it a place. */
export function PanelGroup({
  offer,
  isOpen,
  isSplittable,
  entries = [],
  placeholder,
  children,
}: PanelGroupProps) {
  const t = useText();
  const session = useSession();
  const { tabs, shown, second } = usePaneTabs(offer, isSplittable);
  return (
    <>
      <TabbedPane
        id="panel"
        {...{ tabs, isOpen, shown, placeholder }}
        afterTabs={<OpenTabMenu tabs={offer.optional} />}
      >
        {children}
        <PanelMenu
          shown={shown}
          canClose={offer.optional.includes(shown)}
          canSplit={isOpen && isSplittable && second === null}
          entries={entries}
        />
      </TabbedPane>
      {second !== null && isOpen && (
        <TabbedPane id="second-panel" tabs={[second]} shown={second} isOpen placeholder={placeholder}>
          <IconButton
            icon={X}
            label={t('shell.panel.unsplit')}
            onClick={() => session.set({ splitTab: null })}
          />
        </TabbedPane>
      )}
    </>
  );
}

interface TabbedPaneProps extends Pick<PanelGroupProps, 'isOpen' | 'placeholder' | 'children'> {
  readonly id: string;
  readonly tabs: readonly BottomTab[];
  readonly shown: BottomTab;
  readonly afterTabs?: ReactNode;
}

function TabbedPane({ id, tabs, shown, isOpen, placeholder, afterTabs, children }: TabbedPaneProps) {
  const t = useText();
  const session = useSession();
  const counts = useCounts();
  return (
    <div className={css.pane}>
      <div className={css.tabRow}>
        <Tabs
          label={t(id === 'panel' ? 'shell.panels' : 'shell.panel.second')}
          panelId={id}
          tabs={tabs.map((tab) => ({ id: tab, label: t(paneOf(tab).label), count: counts[tab] }))}
          value={isOpen ? shown : null}
          onChange={(tab) => openPanel(session, tab)}
        >
          {afterTabs}
        </Tabs>
        <div className={css.controls}>{children}</div>
      </div>
      {isOpen && (
        <div
          className={css.content}
          id={id}
          role="tabpanel"
          aria-labelledby={`${id}-${shown}`}
          tabIndex={-1}
          data-fits-keyboard
        >
          {(shown === 'terminal' ? undefined : placeholder) ?? <Pane tab={shown} />}
        </div>
      )}
    </div>
  );
}
