/** Rows that open, one at a time. */
import { ChevronDown, ChevronRight } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import css from './panel.module.css';

export interface OpenRow {
  readonly id: string;
  readonly title: string;
  readonly content: ReactNode;
  /** Its content is one section with the same title. */
  readonly repeatsTitle?: boolean;
}

export function OpenRows({ rows }: { readonly rows: readonly (OpenRow | false)[] }) {
  const [open, setOpen] = useState<string>();
  const opened = useRef<HTMLDivElement>(null);
  useEffect(() => {
    opened.current?.scrollIntoView({ block: 'nearest' });
  }, [open]);
  return (
    <div>
      {rows
        .filter((row) => row !== false)
        .map(({ id, title, content, repeatsTitle }) => (
          <div key={id} ref={id === open ? opened : undefined} className={css.openRow}>
            <h3>
              <button
                type="button"
                aria-expanded={id === open}
                onClick={() => setOpen(id === open ? undefined : id)}
              >
                {id === open ? <ChevronDown aria-hidden /> : <ChevronRight aria-hidden />}
                {title}
              </button>
            </h3>
            {id === open && <div data-repeats-title={repeatsTitle}>{content}</div>}
          </div>
        ))}
    </div>
  );
}
