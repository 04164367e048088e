import { memo, type ReactNode, useEffect, useRef } from 'react';
import { CopyButton } from '../../kit/copy-button.tsx';
import { useText } from '../../kit/i18n.ts';
import { type GlyphStatus, StatusShape } from '../../kit/status-glyph.tsx';
import { CommandButton } from '../../widgets/kubectl/command-button.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { highlightHandlers, isHighlighted } from '../../session/highlight.ts';
import { objectSelection } from '../../session/inspection.ts';
import type { KubeListing } from '../../widgets/listings/kube-rows.ts';
import css from './tables.module.css';
import type { RowLimit } from './use-row-limit.ts';

interface KubeTableProps {
  readonly label: string;
  /** The command whose output this is. */
  readonly line: string;
  /** Only the rows that are rendered. */
  readonly listing: KubeListing;
  readonly rowCount: number;
  readonly endRef: RowLimit['endRef'];
  /** Shown before the command. */
  readonly picker?: ReactNode;
  /** Controls at the right of the command. */
  readonly toggles: ReactNode;
  /** Shown in place of the table when there are no rows. */
  readonly empty: ReactNode;
  readonly footer: ReactNode;
  /** Shape beside the STATUS (or TYPE) cell. */
  readonly shapeOf?: (key: string, header: string, cell: string) => GlyphStatus | null;
  /** The key of the object that a row selects. */
  readonly subjectOf: (key: string) => string;
}

/** A `kubectl get` table. Rows select their object, and share their highlight with the other views. */
export function KubeTable({
  label,
  line,
  listing,
  rowCount,
  endRef,
  picker,
  toggles,
  empty,
  footer,
  shapeOf,
  subjectOf,
}: KubeTableProps) {
  const t = useText();
  const us = useSessionState((state) => state.playheadUs);
  const hasMore = rowCount > listing.rows.length;
  return (
    <section
      className={css.pane}
      aria-label={label}
      data-t={us}
      data-kubectl={line}
      data-text={listing.rows.length === 0 ? '' : listing.text}
    >
      <div className={css.bar}>
        {picker}
        <span className={css.line}>
          <code>$ {line}</code>
          <CopyButton text={line} label={t('panels.copy')} />
          <CommandButton size="small" commands={[{ line }]} />
        </span>
        <span className={css.end}>{toggles}</span>
      </div>
      {listing.rows.length === 0 ? (
        <div className={css.empty}>{empty}</div>
      ) : (
        <table className={css.table} aria-rowcount={rowCount + 1}>
          <thead>
            <tr>
              {listing.headers.map((header) => (
                <th key={header} scope="col">
                  {header}
                </th>
              ))}
            </tr>
          </thead>
          <Rows listing={listing} shapeOf={shapeOf} subjectOf={subjectOf} />
        </table>
      )}
      {hasMore && <div ref={endRef} className={css.more} />}
      {footer}
    </section>
  );
}

type RowsProps = Pick<KubeTableProps, 'listing' | 'shapeOf' | 'subjectOf'>;

/** A row renders again only when its own cells change. */
const Rows = memo(function Rows({ listing, shapeOf, subjectOf }: RowsProps) {
  const headers = listing.headers.join('\n');
  return (
    <tbody>
      {listing.rows.map((row) => (
        <KubeRow
          key={row.key}
          cells={row.cells.join('\n')}
          headers={headers}
          shapes={row.cells
            .map((cell, i) => shapeOf?.(row.key, listing.headers[i] ?? '', cell) ?? '')
            .join(' ')}
          subject={subjectOf(row.key)}
        />
      ))}
    </tbody>
  );
});

/** Lists are given as text, so that equal rows are equal. */
interface KubeRowProps {
  readonly cells: string;
  readonly headers: string;
  readonly shapes: string;
  readonly subject: string;
}

const KubeRow = memo(function KubeRow(props: KubeRowProps) {
  const { subject } = props;
  const headers = props.headers.split('\n');
  const shapes = props.shapes.split(' ');
  const session = useSession();
  const chosen = useSessionState(
    (state) =>
      (state.selection?.kind === 'pod' || state.selection?.kind === 'object') &&
      state.selection.id === subject,
  );
  const lit = useSessionState((state) => isHighlighted(state, subject));
  const light = highlightHandlers(session, [subject]);
  const place = useRef<HTMLTableRowElement>(null);
  // What was chosen on the map is brought into sight, too.
  useEffect(() => {
    if (chosen) place.current?.scrollIntoView({ block: 'nearest' });
  }, [chosen]);
  const choose = () => session.select(objectSelection(subject));
  const nameAt = Math.max(0, headers.indexOf(headers.includes('NAME') ? 'NAME' : 'OBJECT'));
  return (
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions -- the name in the row is a button; the row is only a larger target for it
    <tr
      ref={place}
      aria-current={chosen ? 'true' : undefined}
      data-lit={lit}
      onClick={choose}
      onPointerEnter={light.onPointerEnter}
      onPointerLeave={light.onPointerLeave}
    >
      {props.cells.split('\n').map((cell, i) => {
        const header = headers[i] ?? '';
        const shape = shapes[i] ?? '';
        if (i === nameAt) {
          return (
            // oxlint-disable-next-line jsx-a11y/control-has-associated-label -- the button's text is its name
            <td key={header}>
              <button type="button" className={css.name} onFocus={light.onFocus} onBlur={light.onBlur}>
                <bdi>{cell}</bdi>
              </button>
            </td>
          );
        }
        return (
          <td key={header} className={header === 'MESSAGE' ? css.message : undefined}>
            {shape === '' ? (
              <bdi>{cell}</bdi>
            ) : (
              <span className={css.status}>
                <StatusShape status={shape as GlyphStatus} word={cell} />
                {cell}
              </span>
            )}
          </td>
        );
      })}
    </tr>
  );
});

interface FlagProps {
  readonly flag: string;
  readonly label: string;
  readonly on: boolean;
  readonly onChange: (on: boolean) => void;
}

/** A flag of the command as a button. */
export function FlagToggle({ flag, label, on, onChange }: FlagProps) {
  return (
    <button
      type="button"
      className={css.toggle}
      aria-pressed={on}
      title={label}
      aria-label={`${flag}: ${label}`}
      onClick={() => onChange(!on)}
    >
      {flag}
    </button>
  );
}
