import { type ReactNode, useRef } from 'react';
import css from './progress.module.css';
import { useFitLabels } from './use-fit-labels.ts';

export interface ProgressMark {
  /** For screen readers. */
  readonly label: string;
  readonly state: 'past' | 'now' | 'later';
  readonly isBad?: boolean;
  /** Undefined if the step cannot be reached yet. */
  readonly go?: () => void;
}

export interface ProgressGroup {
  readonly name: string;
  /** Follows the name if there is room. */
  readonly detail?: string;
  readonly marks: readonly ProgressMark[];
}

/** The row that holds the progress and its buttons. Labels that do not fit are dropped, never cut. */
export function ProgressRow({ children }: { readonly children: ReactNode }) {
  const row = useRef<HTMLDivElement>(null);
  useFitLabels(row);
  return (
    <div ref={row} className={css.row}>
      {children}
    </div>
  );
}

/** One segment per step, in named groups. */
export function Progress({
  label,
  groups,
}: {
  readonly label: string;
  readonly groups: readonly ProgressGroup[];
}) {
  return (
    <ol className={css.groups} aria-label={label}>
      {groups.map(({ name, detail, marks }, group) => (
        <li
          key={String(group)}
          data-now={marks.some(({ state }) => state === 'now')}
          style={{ flexGrow: marks.length }}
        >
          <span className={css.marks}>
            {marks.map((mark, i) => (
              <button
                key={String(i)}
                type="button"
                disabled={mark.go === undefined}
                data-state={mark.state}
                data-bad={mark.isBad}
                aria-current={mark.state === 'now' ? 'step' : undefined}
                aria-label={mark.label}
                onClick={mark.go}
              />
            ))}
          </span>
          <span className={css.name}>
            {name} {detail !== undefined && <span className={css.detail}>{detail}</span>}
          </span>
        </li>
      ))}
    </ol>
  );
}
