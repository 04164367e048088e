/** Switches between the original scheduling decision and its what-if branches. */
import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import type { DecisionCheck } from '../../narration/decision/checks.ts';
import { showDecisionBranch, decisionBranchesOf, whatIfOf } from '../../session/what-if.ts';
import css from './decision-story.module.css';

/** The first decision and those that were made again: one click shows the same step of another one. Nothing while there is only one. */
export function DecisionBranches({
  pod,
  step,
}: {
  readonly pod: string;
  readonly step: DecisionCheck | undefined;
}) {
  const t = useText();
  const session = useSession();
  const branch = useSessionState((state) => state.branch);
  const branches = useSessionState((state) => state.branches);
  const tellings = decisionBranchesOf(branches, branch);
  if (tellings.length < 2) return null;
  const now = tellings.find(({ id }) => id === branch);
  const off = now && whatIfOf(now)?.kind === 'off';
  return (
    <nav className={css.tellings} aria-label={t('decision.tellings')}>
      {tellings.map((telling) => {
        const whatIf = whatIfOf(telling);
        return (
          <button
            key={telling.id}
            type="button"
            aria-current={telling.id === branch ? 'true' : undefined}
            onClick={() => void showDecisionBranch(session, telling.id, pod, step)}
          >
            {whatIf
              ? t(`decision.whatIf.${whatIf.kind}.is`, { node: whatIf.node })
              : t('decision.tellings.first')}
          </button>
        );
      })}
      {off && <span>{t('decision.whatIf.offNote')}</span>}
    </nav>
  );
}
