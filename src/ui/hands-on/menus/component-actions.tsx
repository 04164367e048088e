/** The actions of a component: its inside view, and then its faults. */
import { HeartPulse, OctagonX, ScanSearch, Square } from 'lucide-react';
import type { Action } from '../../../protocol/action.ts';
import { lookInside } from '../../canvas/input/open-menu.ts';
import { useText } from '../../kit/i18n.ts';
import { useFaults, useRosterEntry, useSession } from '../../session/hooks.ts';
import type { Gesture } from '../../session/state.ts';
import { usePartNames } from '../../session/use-part-names.ts';
import { AllReplicasItem } from './all-replicas.tsx';
import { type ActionsProps, GestureItem, MoreFaultsItem, PlainItem } from './items.tsx';
import css from './menus.module.css';

const click = (action: Action): Gesture => ({ action, trigger: 'click' });

export function ComponentActions({ subject: part, onDone, children }: ActionsProps) {
  const t = useText();
  const session = useSession();
  const { nameOf } = usePartNames();
  const entry = useRosterEntry(part);
  const active = useFaults().findLast(({ fault }) =>
    fault.kind === 'power-off' ? fault.machine === entry?.machine : 'part' in fault && fault.part === part,
  );
  const purpose = `words.part.${entry?.kind}`;
  return (
    <div className={css.actions}>
      <h2 className={css.component}>{nameOf(part)}</h2>
      {t.has(purpose) && <p className={css.note}>{t.say({ code: purpose })}</p>}
      <PlainItem icon={ScanSearch} label={t('fault.lookInside')} onClick={() => lookInside(session, part)} />
      {children}
      <hr />
      {active === undefined ? (
        <>
          <GestureItem
            icon={OctagonX}
            label={t('fault.short.crash')}
            gesture={click({ kind: 'fault', fault: { kind: 'crash', part } })}
            onRun={onDone}
            isDestructive
          />
          <GestureItem
            icon={Square}
            label={t('hands.stopComponent')}
            gesture={click({ kind: 'fault', fault: { kind: 'stop', part } })}
            onRun={onDone}
            isDestructive
          />
        </>
      ) : (
        <GestureItem
          icon={HeartPulse}
          label={t(active.fault.kind === 'power-off' ? 'hands.powerOn' : 'fault.do.heal')}
          gesture={click({ kind: 'heal', fault: active.id })}
          onRun={onDone}
        />
      )}
      <AllReplicasItem part={part} onDone={onDone} />
      <MoreFaultsItem target={{ kind: 'part', id: part }} onDone={onDone} />
    </div>
  );
}
