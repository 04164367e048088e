/** Everything that a link gives its cluster: the files, and then the commands. */
import { useText } from '../../ui/kit/i18n.ts';
import type { Run } from '../../ui/storage/link/run-link.ts';
import css from './run-link.module.css';

interface CommandListProps extends Pick<Run, 'commands' | 'files'> {
  /** The index of the command that is running, or at which the run has ended. */
  readonly current?: number;
}

const reveal = (item: HTMLElement | null): void => {
  // `scrollIntoView` would also scroll the page around an embed.
  if (item?.parentElement)
    item.parentElement.scrollTop = item.offsetTop - item.parentElement.clientHeight / 2;
};

export function CommandList({ commands, files, current }: CommandListProps) {
  const t = useText();
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls
    <ol className={css.list} aria-label={t('runLink.list')} tabIndex={0}>
      {Object.entries(files).map(([name, text]) => (
        <li key={`file ${name}`}>
          <details>
            <summary>{t('runLink.fileLabel', { name })}</summary>
            <pre>{text}</pre>
          </details>
        </li>
      ))}
      {commands.map((command, i) => (
        <li
          key={String(i)}
          ref={i === current ? reveal : undefined}
          className={css.command}
          aria-current={i === current ? 'step' : undefined}
        >
          {command}
        </li>
      ))}
    </ol>
  );
}
