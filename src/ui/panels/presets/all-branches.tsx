/** Leads to the branches that the branch menu leaves out, such as the runs of lessons. */
import { Check, ChevronDown, GitBranch } from 'lucide-react';
import { useState } from 'react';
import type { BranchInfo } from '../../../protocol/update.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { isClusterOnScreen } from '../../session/place.ts';
import { useBranchOrigin } from '../transport/branch-menu.tsx';
import css from './saved-cluster-list.module.css';

export function AllBranches() {
  const t = useText();
  const [isOpen, setIsOpen] = useState(false);
  const branches = useSessionState((state) => state.branches);
  const hasCluster = useSessionState(isClusterOnScreen);
  if (!hasCluster || !branches.some(({ isUnlisted }) => isUnlisted)) return null;
  return (
    <section className={css.clusters} aria-label={t('clusters.branches')}>
      {isOpen ? (
        <>
          <h3>{t('clusters.branches')}</h3>
          <ul>
            {branches.map((branch) => (
              <Row key={branch.id} branch={branch} />
            ))}
          </ul>
        </>
      ) : (
        <Button look="quiet" size="small" icon={ChevronDown} onClick={() => setIsOpen(true)}>
          {t('clusters.branches.show', { n: branches.length })}
        </Button>
      )}
    </section>
  );
}

function Row({ branch }: { readonly branch: BranchInfo }) {
  const t = useText();
  const session = useSession();
  const originOf = useBranchOrigin();
  const isCurrent = useSessionState((state) => state.branch === branch.id);
  const open = () => {
    session.set({ overlay: null });
    if (!isCurrent) session.switchBranch(branch.id);
  };
  const Icon = isCurrent ? Check : GitBranch;
  return (
    <li>
      <button type="button" className={css.cluster} aria-current={isCurrent} onClick={open}>
        <Icon size={18} strokeWidth={1.75} aria-hidden />
        <span>
          <strong>{branch.name}</strong>
          <small>{originOf(branch)}</small>
        </span>
        <small>{t('clusters.actions', { n: branch.journal.length })}</small>
      </button>
    </li>
  );
}
