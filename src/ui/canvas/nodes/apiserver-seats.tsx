import type { PartId } from '../../../protocol/ids.ts';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { useFace, useSession, useSessionState } from '../../session/hooks.ts';
import { pointing } from '../pointing.ts';
import { detailOf } from '../view/face-detail.ts';
import css from './apiserver-seats.module.css';
import { useIsSpokenOf, usePartFault } from './use-part.ts';

interface SeatsProps {
  readonly servers: readonly PartId[];
  /** The one that the card shows. */
  readonly shown: PartId;
}

const placeOf = (id: PartId): string => id.slice(id.indexOf('/') + 1);

/** Keeps their room in the card's title, unseen: the card is a button, and so they can only lie over it. */
export function SeatsRoom({ servers }: Pick<SeatsProps, 'servers'>) {
  return (
    <span className={css.room} aria-hidden>
      {servers.map((id) => (
        <span key={id} className={css.seat} data-place={placeOf(id)} />
      ))}
    </span>
  );
}

/** The load balancer and the kube-apiservers behind it, each with how many clients talk with it. */
export function ApiserverSeats({ servers, shown }: SeatsProps) {
  const t = useText();
  const balancer = useSessionState(
    (state) => state.roster.find(({ kind }) => kind === 'load-balancer')?.id ?? '',
  );
  const detail = detailOf(useFace(balancer), 'load-balancer');
  const clientsOf = (id: PartId) => detail?.servers.find((server) => server.id === id)?.clients.length ?? 0;
  return (
    <div className={css.seats}>
      {balancer !== '' && (
        <Seat id={balancer} label={t('canvas.api.balancer')}>
          <PartIcon kind="load-balancer" size={14} />
        </Seat>
      )}
      {servers.map((id) => {
        const place = placeOf(id);
        return (
          <Seat
            key={id}
            id={id}
            isShown={id === shown}
            label={t('canvas.api.seat', { place, n: clientsOf(id) })}
          >
            {place}
          </Seat>
        );
      })}
    </div>
  );
}

interface SeatProps {
  readonly id: PartId;
  readonly label: string;
  readonly isShown?: boolean;
  readonly children: React.ReactNode;
}

function Seat({ id, label, isShown = false, children }: SeatProps) {
  const t = useText();
  const session = useSession();
  const fault = usePartFault(id);
  const isSelected = useSessionState((state) => state.selection?.id === id);
  const isSpokenOf = useIsSpokenOf([id]);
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
      data-shown={isShown}
      data-down={fault !== null}
      {...pointing(session, { kind: 'part', id }, { kind: 'part', id })}
    >
      {children}
    </button>
  );
}
