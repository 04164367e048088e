/** Shows a fault on a machine that is still running. */
import { ClockAlert, HardDrive } from 'lucide-react';
import { useText } from '../../kit/i18n.ts';
import type { MachineFault } from '../../scene/cluster/model/part-fault.ts';
import card from './card.module.css';

const ICONS = { 'disk-full': HardDrive, 'clock-skew': ClockAlert } as const;

interface MachineTroubleProps {
  readonly fault: MachineFault;
  /** Where there is no room for words. */
  readonly isBare?: boolean;
}

/** What is wrong with a machine on which everything runs. */
export function MachineFaultNote({ fault, isBare = false }: MachineTroubleProps) {
  const words = useText()(`canvas.fault.${fault}`);
  const Icon = ICONS[fault];
  return (
    <span className={card.fault} role="img" aria-label={words} title={words}>
      <Icon size={16} strokeWidth={1.75} aria-hidden />
      {!isBare && words}
    </span>
  );
}
