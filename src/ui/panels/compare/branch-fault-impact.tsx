/** The impact of a branch's faults, shown in the comparison. */
import { useEffect, useState } from 'react';
import type { FaultImpactRow } from '../../../protocol/fault.ts';
import { useText } from '../../kit/i18n.ts';
import { formatClock } from '../../kit/template.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { FaultImpactEffects } from '../faults/fault-impact-card.tsx';
import type { CompareSide } from './side.ts';
import css from './compare.module.css';

const ASK_AFTER_IN_MS = 250;

/** What the faults of a branch do, found by the engine on that branch. Of two broken branches the first given is told of. */
export function BranchFaultImpact({
  sides,
  us,
}: {
  readonly sides: readonly CompareSide[];
  readonly us: number;
}) {
  const t = useText();
  const broken = sides.find((side) => side.view.trace.faultsAt(us).length > 0);
  const faultImpact = useFaultImpactOf(broken, us);
  if (broken === undefined) return null;
  return (
    <section className={css.faultImpact} aria-label={t('compare.blast', { letter: broken.letter })}>
      <h3 className="type-card">
        {t('compare.blast', { letter: broken.letter })}{' '}
        <span className={css.aside}>
          {faultImpact === null
            ? t('fault.blast.asking')
            : t('compare.blast.at', { clock: formatClock(faultImpact.atUs) })}
        </span>
      </h3>
      {faultImpact !== null && <FaultImpactEffects rows={faultImpact.rows} />}
    </section>
  );
}

interface FaultImpactAt {
  readonly atUs: number;
  readonly rows: readonly FaultImpactRow[];
}

/** Asked when a fault comes or goes, and again where time stands still. */
function useFaultImpactOf(side: CompareSide | undefined, us: number): FaultImpactAt | null {
  const session = useSession();
  const playing = useSessionState((state) => state.playing);
  const [faultImpact, setFaultImpact] = useState<FaultImpactAt | null>(null);
  const branch = side?.branch.id ?? '';
  const faults = side?.view.trace.faultsAt(us).map((fault) => fault.id) ?? [];
  const key = `${faults.join(' ')} ${playing ? '' : us}`;
  useEffect(() => {
    if (branch === '') return undefined;
    let wanted = true;
    const timer = setTimeout(() => {
      const atUs = Math.floor(session.playhead.us);
      session.ask({ kind: 'fault-impact', atUs, branch }, (update) => {
        if (update.kind !== 'fault-impact') return update.kind === 'refused';
        if (wanted) setFaultImpact({ atUs, rows: update.rows });
        return true;
      });
    }, ASK_AFTER_IN_MS);
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  }, [session, branch, key]);
  return faultImpact;
}
