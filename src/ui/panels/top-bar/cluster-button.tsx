import { ChevronDown, Server } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState, useThrottledAtPlayhead } from '../../session/hooks.ts';
import { clusterName } from '../presets/cluster-name.ts';
import css from './top-bar.module.css';

/** Names the current cluster, and opens the sheet with presets and add-ons. */
export function ClusterButton() {
  const t = useText();
  const session = useSession();
  const world = useSessionState((state) => state.world);
  const roster = useSessionState((state) => state.roster);
  const isBooted = useSessionState((state) => state.engine === 'ready' || state.engine === 'busy');
  const name = useThrottledAtPlayhead((trace, us) =>
    clusterName(t, world, isBooted ? { roster, has: (key) => trace.objectAt(key, us) !== undefined } : null),
  );
  return (
    <Button
      look="quiet"
      icon={Server}
      className={css.cluster}
      aria-haspopup="dialog"
      aria-label={t('shell.cluster.label', { name })}
      title={t('shell.cluster.label', { name })}
      onClick={() => session.set({ overlay: 'presets' })}
    >
      <span className={css.label}>{name}</span>
      <ChevronDown size={16} strokeWidth={1.75} aria-hidden />
    </Button>
  );
}
