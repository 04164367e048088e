import { Terminal } from 'lucide-react';
import { Button } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { useSession, useSessionState } from '../session/hooks.ts';
import { openTerminal, usesDrawer } from '../session/open-terminal.ts';
import { permits } from '../session/permissions.ts';

/** Opens the terminal drawer. It shows only in Learn while the drawer is closed; elsewhere there is a tab. */
export function TerminalButton({ className }: { readonly className?: string }) {
  const t = useText();
  const session = useSession();
  const isClosed = useSessionState(
    (state) => permits(state, 'story') && usesDrawer(state) && !state.drawerOpen,
  );
  if (!isClosed) return null;
  return (
    <Button
      look="quiet"
      icon={Terminal}
      keyName="T"
      title={t('shell.tab.terminal')}
      className={className}
      onClick={() => openTerminal(session)}
    >
      {t('shell.tab.terminal')}
    </Button>
  );
}
