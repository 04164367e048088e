/** Lists the credentials and the files of an export, and lets the user add those that it leaves out. */
import { KeyRound, type LucideIcon, Files } from 'lucide-react';
import type { ReactNode } from 'react';
import { type Translate, useText } from '../../kit/i18n.ts';
import type { ExportChoices, ExportedFile, RunExport } from '../../storage/privacy/export-run.ts';
import css from './export-contents.module.css';
import './texts.ts';
import type { ExportState } from './use-export.ts';

interface RowProps {
  readonly name: ReactNode;
  readonly status: string;
  readonly isChecked: boolean;
  /** Absent if there is nothing to choose. */
  readonly onToggle?: (() => void) | undefined;
  readonly isExposed?: boolean;
}

function Row({ name, status, isChecked, onToggle, isExposed = false }: RowProps) {
  return (
    <li>
      <label className={css.row} data-exposed={isExposed || undefined}>
        <input type="checkbox" checked={isChecked} disabled={onToggle === undefined} onChange={onToggle} />
        {name}
        <small>{status}</small>
      </label>
    </li>
  );
}

interface GroupProps {
  readonly icon: LucideIcon;
  readonly title: string;
  readonly hint: string;
  readonly children: ReactNode;
}

function Group({ icon: Icon, title, hint, children }: GroupProps) {
  return (
    <fieldset className={css.group}>
      <legend>
        <Icon size={16} strokeWidth={1.75} aria-hidden />
        {title}
      </legend>
      {hint !== '' && <p>{hint}</p>}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls, and may have no enabled box. */}
      <ul tabIndex={0} aria-label={title}>
        {children}
      </ul>
    </fieldset>
  );
}

interface ListProps<T> {
  readonly items: T;
  readonly chosen: readonly string[];
  readonly onToggle: (name: string) => void;
}

function CredentialList({ items, chosen, onToggle }: ListProps<RunExport['credentials']>) {
  const t = useText();
  return (
    <Group icon={KeyRound} title={t('contents.credentials')} hint={t('contents.credentials.hint')}>
      {items.map(({ name, kind, isReplaced }) => (
        <Row
          key={name}
          name={kind === 'commands' ? <span>{t('contents.commands')}</span> : <code>{name}</code>}
          status={isReplaced ? t(`contents.replaced.${kind}`) : t('contents.exposed')}
          isChecked={!isReplaced}
          isExposed={!isReplaced}
          onToggle={isReplaced || chosen.includes(name) ? () => onToggle(name) : undefined}
        />
      ))}
    </Group>
  );
}

const isNeeded = ({ use }: ExportedFile): boolean => use === 'read' || use === 'written';

function filesTitle(files: readonly ExportedFile[], chosen: readonly string[], t: Translate): string {
  const included = files.filter((file) => isNeeded(file) || chosen.includes(file.path));
  return t('contents.files', { n: included.length, total: files.length });
}

function FileList({ items, chosen, onToggle }: ListProps<RunExport['files']>) {
  const t = useText();
  const hasChoice = items.some(({ use }) => use === 'unread');
  return (
    <Group icon={Files} title={filesTitle(items, chosen, t)} hint={hasChoice ? t('contents.files.hint') : ''}>
      {[...items.filter(isNeeded), ...items.filter((file) => !isNeeded(file))].map((file) => {
        const { path, use } = file;
        const isAdded = use === 'unread' && chosen.includes(path);
        return (
          <Row
            key={path}
            name={<code>{path}</code>}
            status={t(`contents.file.${isAdded ? 'added' : use}`)}
            isChecked={isAdded || isNeeded(file)}
            onToggle={use === 'unread' ? () => onToggle(path) : undefined}
          />
        );
      })}
    </Group>
  );
}

interface ExportContentsProps extends Omit<ExportState, 'exported'> {
  /** Shows one line, which opens the lists. */
  readonly isFolded?: boolean;
  readonly exported: Pick<RunExport, 'files' | 'credentials'> | undefined;
}

export function ExportContents({
  exported,
  error,
  choices,
  onChoose,
  isFolded = false,
}: ExportContentsProps) {
  const t = useText();
  if (error !== undefined)
    return (
      <p className={css.error} role="alert">
        {t('contents.failed', { error })}
      </p>
    );
  const { files = [], credentials = [] } = exported ?? {};
  if (files.length + credentials.length === 0) return null;
  const toggle = (list: keyof ExportChoices) => (name: string) => {
    const names = choices[list];
    onChoose({
      ...choices,
      [list]: names.includes(name) ? names.filter((one) => one !== name) : [...names, name],
    });
  };
  const lists = (
    <div className={css.contents}>
      {credentials.length > 0 && (
        <CredentialList items={credentials} chosen={choices.credentials} onToggle={toggle('credentials')} />
      )}
      {files.length > 0 && <FileList items={files} chosen={choices.files} onToggle={toggle('files')} />}
    </div>
  );
  if (!isFolded) return lists;
  const replaced = credentials.filter(({ isReplaced }) => isReplaced).length;
  const summary = [
    credentials.length > 0 &&
      t('contents.credentials.count', { replaced, exposed: credentials.length - replaced }),
    files.length > 0 && filesTitle(files, choices.files, t),
  ];
  return (
    <details
      className={css.folded}
      onToggle={({ currentTarget }) => currentTarget.scrollIntoView({ block: 'nearest' })}
    >
      <summary>{summary.filter(Boolean).join(' · ')}</summary>
      {lists}
    </details>
  );
}
