/** The end of an etcd member's Raft log. */
import type { EtcdDetail } from '../../../../protocol/view-state.ts';
import { useText } from '../../../kit/i18n.ts';
import own from './state.module.css';

const CELLS_SHOWN = 6;

interface Cell {
  readonly index: number;
  readonly about: string;
  readonly state: 'committed' | 'written' | 'unwritten';
}

export const cellsOf = ({ log, committed }: EtcdDetail): readonly Cell[] =>
  log.slice(-CELLS_SHOWN).map(({ index, onDisk, about }) => ({
    index,
    about,
    state: index <= committed ? 'committed' : onDisk ? 'written' : 'unwritten',
  }));

export function LogCell({ index, state }: Cell) {
  const t = useText();
  return (
    <b data-state={state} title={t(`evidence.state.${state}`)}>
      {index}
    </b>
  );
}

export function LogLegend({ cells }: { readonly cells: readonly Cell[] }) {
  const t = useText();
  return (
    <small className={own.legend}>
      {[...new Set(cells.map(({ state }) => state))].map((state) => (
        <span key={state}>
          <i data-state={state} /> {t(`evidence.state.${state}`)}
        </span>
      ))}
    </small>
  );
}
