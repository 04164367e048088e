import { Code } from 'lucide-react';
import { lazy, Suspense, useState } from 'react';
import { IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Popover } from '../../kit/popover.tsx';
import type { Command } from './command.ts';
import css from './command-button.module.css';

const CommandList = lazy(async () => ({ default: (await import('./command-list.tsx')).CommandList }));

interface CommandsProps {
  readonly commands: readonly Command[];
}

/** The lines with their API calls, each to copy. The code for it comes when it is first shown. */
export function Commands({ commands }: CommandsProps) {
  const t = useText();
  return (
    <Suspense fallback={t('shell.loading')}>
      <CommandList commands={commands} />
    </Suspense>
  );
}

/** Stands beside buttons that run a line: tells what they would do, before they do it, to mouse, finger and keyboard alike. */
export function CommandButton({ commands, size }: CommandsProps & { readonly size?: 'small' }) {
  const t = useText();
  if (commands.length === 0) return null;
  const label = t('panels.command');
  return (
    <Popover
      label={label}
      align="end"
      isForReading
      trigger={<IconButton icon={Code} label={label} size={size} className={css.trigger} />}
    >
      <Commands commands={commands} />
    </Popover>
  );
}

/** The same at a menu, which a click into another layer would close. */
export function CommandFold({ commands }: CommandsProps) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  if (commands.length === 0) return null;
  return (
    <details className={css.fold} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        <Code size={16} strokeWidth={1.75} aria-hidden />
        {t('panels.command')}
      </summary>
      {isOpen && <Commands commands={commands} />}
    </details>
  );
}
