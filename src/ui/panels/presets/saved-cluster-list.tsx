/** The user's clusters, the most recently used first. */
import { Check, ChevronDown, Pencil, Server } from 'lucide-react';
import { type FormEvent, useState } from 'react';
import { Button, IconButton } from '../../kit/button.tsx';
import { type Translate, useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { isClusterOnScreen } from '../../session/place.ts';
import { openSavedCluster } from '../../session/places/open-cluster.ts';
import type { SavedCluster } from '../../storage/saved-clusters.ts';
import { isPreset } from '../../storage/worlds.ts';
import { clusterName } from './cluster-name.ts';
import css from './saved-cluster-list.module.css';
import { savedClusterName } from './saved-cluster-name.ts';

const SHOWN_AT_FIRST = 4;
const NAME_LENGTH_MAX = 60;

const focus = (input: HTMLInputElement | null): void => input?.select();

function detailsOf({ preset, origin, actions }: SavedCluster, t: Translate): string {
  const source = origin === 'link' || origin === 'failed' ? [t(`clusters.${origin}`)] : [];
  const size = isPreset(preset, Number.POSITIVE_INFINITY) ? clusterName(t, preset, null) : preset;
  return [...source, size, t('clusters.actions', { n: actions.length })].join(' · ');
}

/** Earlier releases recorded only when a session was used, and the first of them not even that. */
function lastUseOf({ usedAtMs, sessionUsedAtMs }: SavedCluster, t: Translate): string {
  const dates = new Intl.DateTimeFormat(t.locale, { dateStyle: 'medium', timeStyle: 'short' });
  if (usedAtMs) return dates.format(usedAtMs);
  return sessionUsedAtMs === undefined ? '' : t('clusters.by', { date: dates.format(sessionUsedAtMs) });
}

export function SavedClusterList() {
  const t = useText();
  const session = useSession();
  const [showsAll, setShowsAll] = useState(false);
  // The list changes with the branches.
  useSessionState((state) => state.branches);
  const branch = useSessionState((state) => (isClusterOnScreen(state) ? state.branch : ''));
  const clusters = session.savedClusters();
  if (clusters.length === 0) return null;
  const shown = showsAll ? clusters : clusters.slice(0, SHOWN_AT_FIRST);
  return (
    <section className={css.clusters} aria-label={t('clusters.title')}>
      <h3>{t('clusters.title')}</h3>
      <ul>
        {shown.map((cluster) => (
          <Row
            key={`${cluster.session} ${cluster.branches[0]}`}
            cluster={cluster}
            isOpen={cluster.session === session.savedName && cluster.branches.includes(branch)}
          />
        ))}
      </ul>
      {shown.length < clusters.length && (
        <Button look="quiet" size="small" icon={ChevronDown} onClick={() => setShowsAll(true)}>
          {t('clusters.all', { n: clusters.length })}
        </Button>
      )}
    </section>
  );
}

function Row({ cluster, isOpen }: { readonly cluster: SavedCluster; readonly isOpen: boolean }) {
  const t = useText();
  const session = useSession();
  const [draft, setDraft] = useState<string | null>(null);
  const name = savedClusterName(cluster, t);
  const open = () => {
    session.set({ overlay: null });
    if (!isOpen) void openSavedCluster(session, cluster);
  };
  const rename = (event: FormEvent) => {
    event.preventDefault();
    if (draft?.trim()) session.renameBranch(cluster.branches[0] ?? cluster.branch, draft.trim());
    setDraft(null);
  };
  if (draft !== null)
    return (
      <li>
        <form onSubmit={rename}>
          <input
            ref={focus}
            aria-label={t('clusters.name')}
            value={draft}
            maxLength={NAME_LENGTH_MAX}
            onChange={({ currentTarget }) => setDraft(currentTarget.value)}
          />
          <Button type="submit">{t('clusters.save')}</Button>
        </form>
      </li>
    );
  const Icon = isOpen ? Check : Server;
  return (
    <li>
      <button type="button" className={css.cluster} aria-current={isOpen} onClick={open}>
        <Icon size={18} strokeWidth={1.75} aria-hidden />
        <span>
          <strong>{name}</strong>
          <small>{detailsOf(cluster, t)}</small>
        </span>
        <small>{isOpen ? t('clusters.isOpen') : lastUseOf(cluster, t)}</small>
      </button>
      {isOpen && <IconButton icon={Pencil} label={t('clusters.rename')} onClick={() => setDraft(name)} />}
    </li>
  );
}
