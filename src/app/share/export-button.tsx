/** The button in the share sheet that opens the export sheet. */
import { Package } from 'lucide-react';
import { Button } from '../../ui/kit/button.tsx';
import { useText } from '../../ui/kit/i18n.ts';
import { useSession } from '../../ui/session/hooks.ts';

/** Leads from sharing a moment to taking home what can be kept without this page. */
export function ExportButton() {
  const t = useText();
  const session = useSession();
  return (
    <Button look="quiet" icon={Package} onClick={() => session.set({ overlay: 'take-home' })}>
      {t('shell.takeHome')}
    </Button>
  );
}
