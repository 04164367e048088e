import type { PartId } from '../../../protocol/ids.ts';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { useAtPlayhead } from '../../session/hooks.ts';
import { balancerFaultAt } from '../../scene/cluster/model/card-fault.ts';
import css from './card.module.css';

/** "load balancer: stopped", or empty if the card has no load balancer or it is healthy. */
export function useBalancerFault(parts: readonly PartId[]): string {
  const t = useText();
  const fault = useAtPlayhead((trace, us) => balancerFaultAt(trace, us, parts));
  return fault === null ? '' : t('canvas.api.balancerFault', { fault: t(`canvas.fault.${fault}`) });
}

export function BalancerFaultTag({ text }: { readonly text: string }) {
  return (
    <span className={css.balancerFault} data-subject="load-balancer">
      <PartIcon kind="fault" size={14} />
      {text}
    </span>
  );
}
