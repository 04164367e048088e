/** Shows the kubectl command that is equivalent to a click, ready to copy. */
import { CopyButton } from '../../../kit/copy-button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { CommandButton } from '../../../widgets/kubectl/command-button.tsx';
import css from './dashboard.module.css';

/** A line for kubectl that does the same, to copy. */
export function KubectlCommand({ line }: { readonly line: string }) {
  const t = useText();
  if (line === '') return null;
  return (
    <span className={css.line} title={t('dashboard.kubectl')}>
      <code>
        $ <bdi>{line}</bdi>
      </code>
      <CopyButton text={line} label={t('panels.copy')} />
      <CommandButton size="small" commands={[{ line }]} />
    </span>
  );
}
