import { Plus, Zap } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useFaults, useSession, useSessionState } from '../../session/hooks.ts';
import { ANY_TARGET } from '../../session/any-target.ts';
import { FaultImpactCard } from './fault-impact-card.tsx';
import { FaultList } from './fault-list.tsx';
import css from './faults.module.css';
import { runFault } from './run-fault.ts';

/** The faults that are on, what they do, and the way to make and to heal them. */
export function FaultTray() {
  const us = useSessionState((state) => state.playheadUs);
  return (
    <div className={css.tray} data-t={us}>
      <ActiveFaults />
      <FaultImpactCard />
    </div>
  );
}

function ActiveFaults() {
  const t = useText();
  const session = useSession();
  const count = useFaults().length;
  return (
    <div className={css.card} role="group" aria-label={t('fault.title')}>
      <div className={css.cardHead}>
        <Zap size={16} strokeWidth={1.75} color="var(--st-failed)" aria-hidden />
        <h2 className="type-card">{t('fault.title')}</h2>
        <span className={css.count}>{count}</span>
        {count > 0 && (
          <Button
            size="small"
            look="fill"
            keyName="B"
            onClick={() => void runFault(session, { kind: 'heal-all' })}
          >
            {t('fault.healAll')}
          </Button>
        )}
      </div>
      {count === 0 && <p className={css.nothing}>{t('fault.none')}</p>}
      <FaultList />
      <Button
        look="quiet"
        icon={Plus}
        aria-haspopup="dialog"
        onClick={(event) => {
          const box = event.currentTarget.getBoundingClientRect();
          session.openFaultMenu(ANY_TARGET, box.left, box.bottom + 4);
        }}
      >
        {t('fault.break')}
      </Button>
    </div>
  );
}
