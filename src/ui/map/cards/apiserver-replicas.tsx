/** The load balancer and the kube-apiserver replicas behind it, with their client counts. */
import type { PartId } from '../../../protocol/ids.ts';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { useViewState, useSession, useSessionState } from '../../session/hooks.ts';
import { pointerHandlers } from '../../scene/cluster/input/pointer-handlers.ts';
import { viewStateDetailOf } from '../../scene/cluster/model/view-state-detail.ts';
import css from './apiserver-replicas.module.css';
import { useIsCaptionFocus, usePartFault } from '../../scene/cluster/input/use-part.ts';

interface ReplicasProps {
  readonly servers: readonly PartId[];
  /** The one that the card shows. */
  readonly shown: PartId;
}

const machineNameOf = (id: PartId): string => id.slice(id.indexOf('/') + 1);

/** Keeps their room in the card's title, unseen: the card is a button, and so they can only lie over it. */
export function ReplicasSpacer({ servers }: Pick<ReplicasProps, 'servers'>) {
  return (
    <span className={css.room} aria-hidden>
      {servers.map((id) => (
        <span key={id} className={css.seat} data-place={machineNameOf(id)} />
      ))}
    </span>
  );
}

/** The load balancer and the kube-apiservers behind it, each with how many clients talk with it. */
export function ApiserverReplicas({ servers, shown }: ReplicasProps) {
  const t = useText();
  const balancer = useSessionState(
    (state) => state.roster.find(({ kind }) => kind === 'load-balancer')?.id ?? '',
  );
  const detail = viewStateDetailOf(useViewState(balancer), 'load-balancer');
  const clientsOf = (id: PartId) => detail?.servers.find((server) => server.id === id)?.clients.length ?? 0;
  return (
    <div className={css.seats}>
      {balancer !== '' && (
        <ReplicaButton id={balancer} label={t('canvas.api.balancer')}>
          <PartIcon kind="load-balancer" size={14} />
        </ReplicaButton>
      )}
      {servers.map((id) => {
        const place = machineNameOf(id);
        return (
          <ReplicaButton
            key={id}
            id={id}
            isShown={id === shown}
            label={t('canvas.api.seat', { place, n: clientsOf(id) })}
          >
            {place}
          </ReplicaButton>
        );
      })}
    </div>
  );
}

interface ReplicaButtonProps {
  readonly id: PartId;
  readonly label: string;
  readonly isShown?: boolean;
  readonly children: React.ReactNode;
}

function ReplicaButton({ id, label, isShown = false, children }: ReplicaButtonProps) {
  const t = useText();
  const session = useSession();
  const fault = usePartFault(id);
  const isSelected = useSessionState((state) => state.selection?.id === id);
  const isSpokenOf = useIsCaptionFocus([id]);
  const words = fault === null ? label : `${label}, ${t(`canvas.fault.${fault}`)}`;
  return (
    <button
      type="button"
      tabIndex={-1}
      className={css.seat}
      title={words}
      aria-label={words}
      aria-pressed={isSelected}
      aria-current={isSpokenOf ? 'step' : undefined}
      data-subject={id}
      data-shown={isShown}
      data-down={fault !== null}
      {...pointerHandlers(session, { kind: 'part', id }, { kind: 'part', id })}
    >
      {children}
    </button>
  );
}
