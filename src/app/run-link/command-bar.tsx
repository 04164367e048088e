/** Above a link's replay: its setup, and the command that is replayed. */
import { ChevronsDownUp, ChevronsUpDown } from 'lucide-react';
import { useState } from 'react';
import type { Text } from '../../protocol/text.ts';
import { Button } from '../../ui/kit/button.tsx';
import { useText } from '../../ui/kit/i18n.ts';
import type { Run } from '../../ui/storage/link/run-link.ts';
import { CommandList } from './command-list.tsx';
import css from './run-link.module.css';

interface CommandBarProps {
  readonly run: Run;
  readonly notice: Text | undefined;
}

export function CommandBar({ run: { commands, files }, notice }: CommandBarProps) {
  const t = useText();
  const [isExpanded, setIsExpanded] = useState(false);
  const setup = commands.slice(0, -1);
  const n = setup.length + Object.keys(files).length;
  return (
    <section className={css.bar} aria-label={t('place.run')} data-expanded={isExpanded} data-theme="dark">
      {n > 0 && (
        <>
          <Button
            look="quiet"
            size="small"
            className={css.toggle}
            icon={isExpanded ? ChevronsDownUp : ChevronsUpDown}
            aria-expanded={isExpanded}
            onClick={() => setIsExpanded(!isExpanded)}
          >
            {t('runLink.setup', { n })}
          </Button>
          <CommandList commands={setup} files={files} />
        </>
      )}
      <span className={css.label}>{t('runLink.replayed')}</span>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls */}
      <p className={`${css.command} ${css.replayed}`} tabIndex={0}>
        {commands.at(-1)}
      </p>
      {notice !== undefined && (
        <p className={css.notice} role="alert">
          {t.say(notice)}
        </p>
      )}
    </section>
  );
}
