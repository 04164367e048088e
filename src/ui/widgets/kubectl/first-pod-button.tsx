import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { commandForCluster } from '../../trace/clusters/cluster-lens.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { FIRST_POD_COMMAND } from '../../session/session.ts';
import css from './command-button.module.css';
import { CommandButton } from './command-button.tsx';

/** What *Run an nginx Pod* stands for. Above several clusters it goes to the first of them, as `runFirstPod` does. */
export function useFirstPodCommand(): string {
  const below = useSessionState(({ cluster, clusters }) => (cluster === clusters[0] ? clusters[1] : ''));
  return commandForCluster(below ?? '', FIRST_POD_COMMAND);
}

export function FirstPodCommand() {
  return <CommandButton commands={[{ line: useFirstPodCommand() }]} />;
}

/** What a list offers while it is empty. */
export function FirstPodButton() {
  const t = useText();
  const session = useSession();
  return (
    <span className={css.pair}>
      <Button onClick={() => void session.runFirstPod()}>{t('shell.runPod')}</Button>
      <FirstPodCommand />
    </span>
  );
}
