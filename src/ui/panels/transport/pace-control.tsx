import { Activity, Snail, StepForward } from 'lucide-react';
import { useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { setPace } from '../../session/pace.ts';

const PACES = [
  { id: 'live', icon: Activity },
  { id: 'slow', icon: Snail },
  { id: 'step', icon: StepForward },
] as const;

/** Live, Slow motion or Step. */
export function PaceControl() {
  const t = useText();
  const session = useSession();
  const pace = useSessionState((state) => state.pace);
  return (
    <SegmentedControl
      small
      label={t('transport.pace')}
      value={pace}
      options={PACES.map(({ id, icon }) => ({ id, icon, label: t(`transport.pace.${id}`) }))}
      onChange={(id) => setPace(session, id)}
    />
  );
}
