import { useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import type { Depth } from '../../narration/depth.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';

const DEPTHS = ['1', '2', '3'] as const;

/** How much the steps and the scene show: the story, the components or every message. */
export function DepthControl() {
  const t = useText();
  const session = useSession();
  const depth = useSessionState((state) => state.depth);
  return (
    <SegmentedControl
      small
      label={t('shell.depth')}
      options={DEPTHS.map((id) => ({ id, label: t(`shell.depth.${id}`), keyName: id }))}
      value={String(depth) as (typeof DEPTHS)[number]}
      onChange={(id) => session.set({ depth: Number(id) as Depth })}
    />
  );
}
