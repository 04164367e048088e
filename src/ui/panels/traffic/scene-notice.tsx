/** The one notice below the scene: a component that is not installed, or else the cluster's problems. */
import { PackageOpen, X } from 'lucide-react';
import { useMemo, useState } from 'react';
import { useIsBesideTerminal } from '../../kit/beside-terminal.ts';
import { Button, IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState, useThrottledAtPlayhead } from '../../session/hooks.ts';
import { replayInWorld } from '../../session/replay-in-world.ts';
import { ProblemsButton, reserveHeight } from '../../widgets/diagnosis/problems-button.tsx';
import { createMissingPartFinder } from './missing-part.ts';
import css from './traffic.module.css';

interface SceneNoticeProps {
  readonly canInstall: boolean;
  readonly showsProblems: boolean;
}

export function SceneNotice({ canInstall, showsProblems }: SceneNoticeProps) {
  const t = useText();
  const session = useSession();
  const isBeside = useIsBesideTerminal();
  const find = useMemo(() => createMissingPartFinder(), []);
  const missing = useThrottledAtPlayhead(find);
  const here = useSessionState(({ world }) => world);
  const [dismissed, setDismissed] = useState('');
  const id = `${missing?.kind} ${missing?.name}`;
  if (missing === null || !canInstall || dismissed === id)
    return showsProblems && <ProblemsButton look={isBeside ? 'bar' : 'corner'} />;
  const { kind, name, world } = missing;
  return (
    <>
      {showsProblems && !isBeside && <ProblemsButton look="corner" />}
      <section ref={reserveHeight} className={css.missing} aria-label={t('traffic.missing')}>
        {showsProblems && isBeside && <ProblemsButton look="inline" />}
        <p title={t(`traffic.missing.${kind}.why`)}>{t(`traffic.missing.${kind}`, { name })}</p>
        {here !== world && (
          <Button icon={PackageOpen} onClick={() => void replayInWorld(session, world)}>
            {t(`traffic.missing.${kind}.world`)}
          </Button>
        )}
        <IconButton icon={X} label={t('shell.close')} onClick={() => setDismissed(id)} />
      </section>
    </>
  );
}
