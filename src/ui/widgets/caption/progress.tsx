import { FastForward } from 'lucide-react';
import { Fragment, type KeyboardEvent, type ReactNode, useRef, useState } from 'react';
import css from './progress.module.css';
import { useFitLabels } from './use-fit-labels.ts';

export interface ProgressMark {
  /** For screen readers. */
  readonly label: string;
  readonly state: 'past' | 'now' | 'later';
  /** Undefined if the step cannot be reached yet. */
  readonly go?: () => void;
  /** The time that is skipped before it. */
  readonly wait?: string;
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

function moveFocus(event: KeyboardEvent<HTMLButtonElement>): void {
  const { currentTarget, key, altKey, ctrlKey, metaKey, shiftKey } = event;
  const marks = [...(currentTarget.closest('ol')?.querySelectorAll('button') ?? [])].filter(
    ({ disabled }) => !disabled,
  );
  const at = marks.indexOf(currentTarget);
  const next = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: marks.length - 1 }[key];
  if (next === undefined || altKey || ctrlKey || metaKey || shiftKey) return;
  event.preventDefault();
  marks[next]?.focus();
}

/** One segment per step, in named groups. It is one tab stop, with arrow keys inside. */
export function Progress({
  label,
  groups,
}: {
  readonly label: string;
  readonly groups: readonly ProgressGroup[];
}) {
  // Keyboard focus only: after a click, the arrow keys still step through the story.
  const [focused, setFocused] = useState<{ readonly group: number; readonly i: number } | null>(null);
  const reachable = groups.flatMap(({ marks }) => marks).filter(({ go }) => go !== undefined);
  const tabStop =
    reachable.find((mark) => focused !== null && mark === groups[focused.group]?.marks[focused.i]) ??
    reachable.findLast(({ state }) => state !== 'later') ??
    reachable[0];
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
              <Fragment key={String(i)}>
                {mark.wait !== undefined && (
                  <span className={css.wait} data-state={mark.state} aria-hidden>
                    <FastForward size="1em" />
                    <span className={css.waitText}>{mark.wait}</span>
                  </span>
                )}
                <button
                  type="button"
                  disabled={mark.go === undefined}
                  data-state={mark.state}
                  aria-current={mark.state === 'now' ? 'step' : undefined}
                  aria-label={mark.label}
                  tabIndex={mark === tabStop ? 0 : -1}
                  onClick={mark.go}
                  onFocus={({ target }) => setFocused(target.matches(':focus-visible') ? { group, i } : null)}
                  onBlur={() => setFocused(null)}
                  onKeyDown={focused === null ? undefined : moveFocus}
                />
              </Fragment>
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
