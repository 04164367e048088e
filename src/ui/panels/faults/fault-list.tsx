import { Scissors } from 'lucide-react';
import { type ActiveFault, ANYONE, endsOfFault } from '../../../protocol/fault.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { useFaults, useSession, useSessionState } from '../../session/hooks.ts';
import type { Selection } from '../../session/state.ts';
import { describeFault } from '../../narration/fault-labels.ts';
import { usePartNames } from '../../session/use-part-names.ts';
import css from './faults.module.css';
import { runFault } from './run-fault.ts';

/** The faults that are on, each with its age and a way to heal it. */
export function FaultList() {
  const us = useSessionState((state) => state.playheadUs);
  return useFaults().map((fault) => <FaultLine key={fault.id} active={fault} us={us} />);
}

function shownBy({ fault }: ActiveFault): Selection | null {
  if ('part' in fault) return { kind: 'part', id: fault.part };
  if ('machine' in fault) return { kind: 'object', id: `nodes/${fault.machine}` };
  const ends = endsOfFault(fault);
  if (ends === null) return null;
  const named = [ends.a, ends.b].filter((end) => end !== ANYONE);
  return named.length === 2 ? { kind: 'edge', id: named.join('~') } : { kind: 'part', id: named[0] ?? '' };
}

function FaultLine({ active, us }: { readonly active: ActiveFault; readonly us: number }) {
  const t = useText();
  const session = useSession();
  const names = usePartNames();
  const { fault } = active;
  const shown = shownBy(active);
  const words = t.say(describeFault(fault, names.nameOf));
  return (
    <div className={css.fault}>
      {endsOfFault(fault) !== null ? (
        <Scissors size={16} strokeWidth={1.75} color="var(--st-failed)" aria-hidden />
      ) : (
        <PartIcon kind={'part' in fault ? names.kindOf(fault.part) : 'node'} />
      )}
      <button
        type="button"
        className={css.faultName}
        disabled={shown === null}
        onClick={() => session.select(shown)}
      >
        <span>{words}</span>
        <span className={css.aside}>
          {t('fault.age', { age: Math.max(0, us - active.sinceUs) })}
          {active.lost > 0 && ` · ${t('fault.lost.count', { n: active.lost })}`}
        </span>
      </button>
      <Button
        size="small"
        aria-label={`${t('fault.heal')}: ${words}`}
        onClick={() => void runFault(session, { kind: 'heal', fault: active.id })}
      >
        {t('fault.heal')}
      </Button>
    </div>
  );
}
