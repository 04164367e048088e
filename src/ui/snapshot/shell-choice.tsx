/** The shell for which the commands are written. */
import { type Shell, SHELLS } from '../../scheduling/remedies/shells.ts';
import { useText } from '../kit/i18n.ts';
import { localValue } from '../kit/local-value.ts';
import { SegmentedControl } from '../kit/tabs.tsx';

export const chosenShell = localValue<Shell>(
  'kube-orrery.shell',
  (stored) =>
    SHELLS.find((one) => one === stored) ??
    (navigator.userAgent.includes('Windows') ? 'powershell' : 'posix'),
);

export function ShellChoice() {
  const t = useText();
  return (
    <SegmentedControl
      small
      label={t('snapshot.shell')}
      options={SHELLS.map((id) => ({ id, label: t(`snapshot.shell.${id}`) }))}
      value={chosenShell.use()}
      onChange={chosenShell.set}
    />
  );
}
