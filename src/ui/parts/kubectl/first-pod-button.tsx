import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { lineFor } from '../../session/clusters/lens.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { FIRST_POD_LINE } from '../../session/session.ts';
import css from './command-button.module.css';
import { CommandButton } from './command-button.tsx';

/** What *Run your first Pod* stands for. Above several clusters it goes to the first of them, as `runFirstPod` does. */
export function useFirstPodLine(): string {
  const below = useSessionState(({ cluster, clusters }) => (cluster === clusters[0] ? clusters[1] : ''));
  return lineFor(below ?? '', FIRST_POD_LINE);
}

export function FirstPodCommand() {
  return <CommandButton commands={[{ line: useFirstPodLine() }]} />;
}

/** What a list offers while it is empty. */
export function FirstPodButton() {
  const t = useText();
  const session = useSession();
  return (
    <span className={css.pair}>
      <Button onClick={() => void session.runFirstPod()}>{t('shell.runFirstPod')}</Button>
      <FirstPodCommand />
    </span>
  );
}
