import type { LoadBalancerDetail } from '../../../protocol/view-state.ts';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { useSession } from '../../session/hooks.ts';
import { Card } from './card.tsx';
import css from './generic-xray.module.css';

/** The kube-apiservers behind a balancer, each with the clients that talk with it. */
export function LoadBalancer({ detail }: { readonly detail: LoadBalancerDetail }) {
  const t = useText();
  const session = useSession();
  return detail.servers.map(({ id, clients }) => (
    <Card key={id} title={id} count={clients.length} aside={t('xray.balancer.clients')}>
      <ul className={css.columns}>
        {clients.map((client) => {
          const [kind = client, machine = ''] = client.split('/');
          return (
            <li key={client}>
              <button type="button" onClick={() => session.select({ kind: 'part', id: client })}>
                <PartIcon kind={kind} size={14} coloured /> {kind}
                <small className="t3">{machine}</small>
              </button>
            </li>
          );
        })}
      </ul>
    </Card>
  ));
}
