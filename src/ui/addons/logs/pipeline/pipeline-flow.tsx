/** Stages of a log pipeline and the links between them. */
import { ArrowRight, Hand } from 'lucide-react';
import type { ReactNode } from 'react';
import css from './pipeline-flow.module.css';

interface StationProps {
  readonly title: string;
  /** `250 / 250` */
  readonly amount: string;
  /** How full it is, from 0 to 1; left out where nothing can be full. */
  readonly share?: number;
  readonly note?: string;
}

/** A place where events stay for a while. */
export function FlowStage({ title, amount, share, note }: StationProps) {
  return (
    <li className={css.station} data-full={share !== undefined && share >= 1}>
      <b>{title}</b>
      <span className={css.amount}>{amount}</span>
      {share !== undefined && (
        <span className={css.tank} aria-hidden>
          <i style={{ width: `${Math.min(1, share) * 100}%` }} />
        </span>
      )}
      {note !== undefined && note !== '' && <small>{note}</small>}
    </li>
  );
}

/** The way between two stations: open, or held up by the next one. */
export function FlowLink({ held, children }: { readonly held: boolean; readonly children: ReactNode }) {
  const Icon = held ? Hand : ArrowRight;
  return (
    <li className={css.way} data-held={held}>
      <Icon size={16} strokeWidth={1.75} aria-hidden />
      <small>{children}</small>
    </li>
  );
}

/** Stations and ways from the left to the right; where there is no room, one below the other. */
export function PipelineFlow({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <ol className={css.flow} aria-label={label}>
      {children}
    </ol>
  );
}
