import {
  ChevronRight,
  Clock,
  ClockAlert,
  CopyPlus,
  HardDrive,
  HeartPulse,
  type LucideIcon,
  OctagonX,
  Pause,
  Percent,
  PowerOff,
  RefreshCw,
  Scissors,
  Snail,
  Square,
  Terminal,
  Unplug,
  X,
} from 'lucide-react';
import { useText } from '../../kit/i18n.ts';
import { openSecondPane, usesDrawer } from '../../session/open-terminal.ts';
import type { Session } from '../../session/session.ts';
import type { FaultGroup, FaultOption } from './fault-option.ts';
import css from './faults.module.css';
import { runFault } from './run-fault.ts';

export const FAULT_ICONS: Readonly<Record<FaultOption['kind'], LucideIcon>> = {
  stop: Square,
  crash: OctagonX,
  'power-off': PowerOff,
  'disk-full': HardDrive,
  'clock-skew': ClockAlert,
  restart: RefreshCw,
  pause: Pause,
  slow: Snail,
  cut: Scissors,
  isolate: Unplug,
  delay: Clock,
  loss: Percent,
  'drop-message': X,
  'duplicate-message': CopyPlus,
  'delay-message': Clock,
  heal: HeartPulse,
  kubectl: Terminal,
  open: ChevronRight,
};

/** Does what a line of the menu says, and shows what comes of it; or opens the menu that it leads on to. */
export function applyFaultOption(session: Session, option: FaultOption): void {
  if (option.action === null) {
    if (option.opens !== undefined)
      session.openFaultMenu(option.opens, window.innerWidth / 3, window.innerHeight / 4);
    return;
  }
  if (option.action.kind === 'fault' && !('hop' in option.action.fault)) showTray(session);
  void runFault(session, option.action);
}

/** Shows the fault's impact in the Faults tab. A drawer stays as it is. */
function showTray(session: Session): void {
  if (!usesDrawer(session.state)) openSecondPane(session, 'faults');
}

interface OptionGroupProps {
  readonly title: string;
  readonly options: FaultGroup['options'];
  readonly onChoose: (option: FaultOption) => void;
}

/** Lines of a menu under their heading. */
export function FaultOptionGroup({ title, options, onChoose }: OptionGroupProps) {
  const t = useText();
  return (
    <div role="group" aria-label={title}>
      <div className={css.menuTitle}>{title}</div>
      {options.map((option) => {
        const Icon = FAULT_ICONS[option.kind];
        return (
          <button
            key={`${option.id} ${t.say(option.label)}`}
            type="button"
            role="menuitem"
            className={css.option}
            data-fault={option.kind}
            onClick={() => onChoose(option)}
          >
            <Icon size={16} strokeWidth={1.75} aria-hidden />
            <span>
              <span className={css.optionName}>{t.say(option.label)}</span>
              <span className={css.optionHint}>{t.say(option.hint)}</span>
            </span>
          </button>
        );
      })}
    </div>
  );
}
