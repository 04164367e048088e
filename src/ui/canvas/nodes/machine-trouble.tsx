import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import type { MachineFault } from '../view/part-fault.ts';
import card from './card.module.css';

/** What is wrong with a machine on which everything runs. */
export function MachineTrouble({ fault }: { readonly fault: MachineFault }) {
  const t = useText();
  return (
    <span className={card.fault}>
      <PartIcon kind="fault" size={13} />
      {t(`canvas.fault.${fault}`)}
    </span>
  );
}
