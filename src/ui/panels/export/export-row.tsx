/** One row of the export sheet: a name, a description and buttons. */
import type { LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import css from './export.module.css';
import type { ExportRun } from './use-export-run.ts';

export interface ExportRowProps {
  readonly run: ExportRun;
  /** Says why something was not made; empty when all is well again. */
  readonly onProblem: (problem: string) => void;
}

/** One thing to take home: its name, what it is, and its buttons. */
export function ExportRow({
  icon: Icon,
  title,
  line,
  choice,
  children,
}: {
  readonly icon: LucideIcon;
  readonly title: string;
  readonly line: string;
  /** What can be chosen before it is made. */
  readonly choice?: ReactNode;
  readonly children: ReactNode;
}) {
  return (
    <li className={css.row}>
      <Icon size={20} strokeWidth={1.75} aria-hidden />
      <div className={css.words}>
        <h3>{title}</h3>
        <p>{line}</p>
        {choice !== undefined && <div className={css.choice}>{choice}</div>}
      </div>
      <div className={css.buttons}>{children}</div>
    </li>
  );
}
