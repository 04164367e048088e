import { ChevronsRight, type LucideIcon } from 'lucide-react';
import { type KeyboardEvent, type ReactNode, type RefObject, useLayoutEffect, useRef, useState } from 'react';
import { Button } from './button.tsx';
import { useText } from './i18n.ts';
import { useKeyName } from './key-names.ts';
import { Menu } from './menu.tsx';
import { observeResize } from './resize.ts';
import { overflowingTabs } from './tab-overflow.ts';
import css from './tabs.module.css';

export interface TabEntry<Id extends string> {
  readonly id: Id;
  readonly label: string;
  readonly count?: number | undefined;
  readonly icon?: LucideIcon;
  /** The shortcut, shown in the tooltip. */
  readonly keyName?: string;
}

interface TabsProps<Id extends string> {
  readonly tabs: readonly TabEntry<Id>[];
  readonly value: Id | null;
  readonly onChange: (id: Id) => void;
  readonly label: string;
  /** Id of the tab panel: tabs are named `{panelId}-{tab}`. */
  readonly panelId: string;
  /** A button that follows the last tab. */
  readonly children?: ReactNode;
}

/** Arrow keys, Home and End move between the entries, as the ARIA practices for tabs and radio groups say. */
function moved<Id extends string>(
  event: KeyboardEvent,
  tabs: readonly TabEntry<Id>[],
  value: Id | null,
): Id | null {
  const at = tabs.findIndex((tab) => tab.id === value);
  const step =
    event.key === 'ArrowRight' || event.key === 'ArrowDown'
      ? 1
      : event.key === 'ArrowLeft' || event.key === 'ArrowUp'
        ? -1
        : 0;
  if (event.key === 'Home') return tabs[0]?.id ?? null;
  if (event.key === 'End') return tabs.at(-1)?.id ?? null;
  if (step === 0) return null;
  return tabs[(at + step + tabs.length) % tabs.length]?.id ?? null;
}

/** The ids of the tabs that do not fit into the row. They stay in the document, hidden, to be measured. */
function useOverflow(
  row: RefObject<HTMLElement | null>,
  ids: string,
  value: string | null,
): readonly string[] {
  const [overflow, setOverflow] = useState('');
  useLayoutEffect(() => {
    const tabs = [...(row.current?.querySelectorAll<HTMLElement>('[role="tab"]') ?? [])];
    const measure = () => {
      // A folded column turns the row on its side.
      const isUpright =
        row.current !== null && getComputedStyle(row.current).writingMode.startsWith('vertical');
      const lengthOf = (box?: HTMLElement | null) => box?.[isUpright ? 'offsetHeight' : 'offsetWidth'] ?? 0;
      const widths = tabs.map((tab) => ({ id: tab.dataset['tab'] ?? '', widthInPx: lengthOf(tab) }));
      const after = lengthOf(row.current?.querySelector<HTMLElement>('[data-after-tabs]'));
      setOverflow(overflowingTabs(widths, value, lengthOf(row.current) - after).join(' '));
    };
    measure();
    return observeResize([row.current, ...tabs], measure);
  }, [row, ids, value]);
  return overflow.split(' ');
}

/**
 * A row of tabs; those that do not fit are in a menu. The caller draws the panel and gives it
 * `id={panelId} role="tabpanel"`.
 */
export function Tabs<Id extends string>({ tabs, value, onChange, label, panelId, children }: TabsProps<Id>) {
  const t = useText();
  const row = useRef<HTMLDivElement>(null);
  const overflow = useOverflow(row, tabs.map(({ id }) => id).join(' '), value);
  const inMenu = tabs.filter(({ id }) => overflow.includes(id));
  const onKeyDown = (event: KeyboardEvent) => {
    const inRow = tabs.filter((tab) => !inMenu.includes(tab));
    const next = moved(event, inRow, value);
    if (next === null) return;
    event.preventDefault();
    event.stopPropagation();
    onChange(next);
    row.current?.querySelector<HTMLElement>(`[data-tab="${next}"]`)?.focus();
  };
  return (
    <div ref={row} className={css.row}>
      <div className={css.bar} role="tablist" aria-label={label} onKeyDown={onKeyDown}>
        {tabs.map((tab, i) => (
          <button
            key={tab.id}
            type="button"
            role="tab"
            id={`${panelId}-${tab.id}`}
            data-tab={tab.id}
            data-overflow={inMenu.includes(tab)}
            aria-selected={tab.id === value}
            aria-controls={tab.id === value ? panelId : undefined}
            tabIndex={tab.id === value || (value === null && i === 0) ? 0 : -1}
            className={css.tab}
            onClick={() => onChange(tab.id)}
          >
            <span>{tab.label}</span>
            {tab.count !== undefined && <span className={css.count}>{tab.count}</span>}
          </button>
        ))}
      </div>
      {inMenu.length > 0 && (
        <Menu
          label={t('shell.tabs.more')}
          lines={inMenu.map(({ id, label: name }) => ({
            kind: 'item',
            id,
            label: name,
            onSelect: () => onChange(id),
          }))}
        >
          <Button
            look="quiet"
            icon={ChevronsRight}
            aria-label={t('shell.tabs.more')}
            title={t('shell.tabs.more')}
          />
        </Menu>
      )}
      {children && (
        <span className={css.after} data-after-tabs>
          {children}
        </span>
      )}
    </div>
  );
}

interface SegmentsProps<Id extends string> {
  readonly options: readonly TabEntry<Id>[];
  readonly value: Id | null;
  readonly onChange: (id: Id) => void;
  readonly label: string;
  readonly small?: boolean;
  /** Arrow keys only move the focus, and Enter or Space chooses. For options that lead somewhere else. */
  readonly isManual?: boolean;
}

/** A radio group that looks like a row of joined buttons. */
export function SegmentedControl<Id extends string>({
  options,
  value,
  onChange,
  label,
  small = false,
  isManual = false,
}: SegmentsProps<Id>) {
  const keyInUse = useKeyName();
  const bar = useRef<HTMLDivElement>(null);
  const [focused, setFocused] = useState<Id | null>(null);
  const current = (isManual ? focused : null) ?? value;
  const onKeyDown = (event: KeyboardEvent) => {
    const next = moved(event, options, current);
    if (next === null) return;
    event.preventDefault();
    event.stopPropagation();
    if (!isManual) onChange(next);
    bar.current?.querySelector<HTMLElement>(`[data-tab="${next}"]`)?.focus();
  };
  return (
    <div ref={bar} className={css.segments} role="radiogroup" aria-label={label} onKeyDown={onKeyDown}>
      {options.map((option) => (
        // biome-ignore lint/a11y/useSemanticElements: a native radio cannot hold an icon and a label
        <button
          key={option.id}
          type="button"
          role="radio"
          data-tab={option.id}
          aria-checked={option.id === value}
          aria-keyshortcuts={option.keyName && keyInUse(option.keyName)}
          title={option.keyName && `${option.label} (${keyInUse(option.keyName)})`}
          tabIndex={option.id === (current ?? options[0]?.id) ? 0 : -1}
          className={small ? `${css.segment} ${css.small}` : css.segment}
          onClick={() => onChange(option.id)}
          onFocus={() => setFocused(option.id)}
          onBlur={() => setFocused(null)}
        >
          {option.icon !== undefined && <option.icon size={16} strokeWidth={1.75} aria-hidden />}
          {option.label}
          {option.count !== undefined && <span className={css.hint}>{option.count}</span>}
        </button>
      ))}
    </div>
  );
}
