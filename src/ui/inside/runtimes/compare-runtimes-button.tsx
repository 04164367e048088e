/** The map button that opens the comparison of container runtimes. */
import { Columns4 } from 'lucide-react';
import { createPortal } from 'react-dom';
import { SceneToolButton } from '../../canvas/input/scene-tool-button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSlot } from '../../kit/slot.tsx';
import { setInside } from '../../session/change-canvas.ts';
import { useSession } from '../../session/hooks.ts';
import '../frame/texts.ts';

/** A picture without zoom buttons has no room for it. There, a runtime's inside view leads to the comparison. */
export function CompareRuntimesButton() {
  const t = useText();
  const session = useSession();
  const slot = useSlot('control:beside-zoom');
  if (slot === undefined) return null;
  return createPortal(
    <SceneToolButton
      icon={Columns4}
      label={t('xray.roads.open')}
      hint={t('xray.roads.open.why')}
      onClick={() => setInside(session, { part: 'runtimes' })}
    />,
    slot,
  );
}
