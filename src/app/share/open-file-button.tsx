/** The button that opens a saved moment or a lesson file. */
import { FileButton } from '../../ui/kit/file-button.tsx';
import { useText } from '../../ui/kit/i18n.ts';
import { useSession } from '../../ui/session/hooks.ts';
import { linkErrorOf } from '../../ui/session/open-moment.ts';
import { openFile } from './open-file.ts';

/** Opens a moment that was saved as a file, or a lesson. */
export function OpenFileButton({ onProblem }: { readonly onProblem: () => void }) {
  const t = useText();
  const session = useSession();
  const open = async (file: File) => {
    await openFile(session, file);
    if (linkErrorOf(session) !== null) onProblem();
  };
  return (
    <FileButton
      label={t('share.open')}
      accept=".json,.lesson,application/json"
      onFile={(file) => void open(file)}
    />
  );
}
