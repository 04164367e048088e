/** What the Playground adds around the cluster's picture. */
import { useOptionsStore } from '@xyflow/react';
import { useEffect, useMemo } from 'react';
import type { ActionOutcome } from '../../protocol/preview.ts';
import type { Size } from '../diagram/geometry.ts';
import { useScreenScale } from '../kit/screen-scale.ts';
import { isOpenOnCanvas } from '../session/canvas.ts';
import { useSession, useSessionState } from '../session/hooks.ts';
import type { Viewing } from '../pictures/cluster/pose/moment.ts';
import { FormBar } from './form-bar.tsx';
import { SceneMenu } from './menus/actions-menu.tsx';
import { isHandsOn } from '../canvas/input/open-menu.ts';
import { unscaled } from '../canvas/use-room.ts';
import { SubmitBar } from './submit/scene-controls.tsx';

const BAR_HEIGHT = 48;
/** Above an open editor, the picture needs all the height that is left. */
const BAR_FROM_HEIGHT = 250;
/** A smaller canvas has Submit in a bar. It is wide even with large text. */
const SLOTS_FROM: Size = { width: 1170, height: 400 };

/** `area` is what the controls leave to the picture. */
export function useControlsPlacement(
  screen: Size,
  canAct: boolean,
): { readonly controls: Viewing['controls']; readonly area: Size } {
  const isOn = useSessionState(isHandsOn) && canAct;
  const hasForm = useSessionState((state) => isOpenOnCanvas(state, 'form'));
  const scale = useScreenScale();
  return useMemo(() => {
    if (!isOn || (screen.height < BAR_FROM_HEIGHT && !hasForm)) return { controls: 'none', area: screen };
    const { width, height } = unscaled(screen, scale);
    const hasSlots = !hasForm && width >= SLOTS_FROM.width && height >= SLOTS_FROM.height;
    return hasSlots
      ? { controls: 'slots', area: screen }
      : { controls: 'bar', area: { ...screen, height: screen.height - BAR_HEIGHT * scale.chrome } };
  }, [isOn, hasForm, screen, scale]);
}

interface LayerProps {
  readonly viewing: Viewing;
  readonly outcome: ActionOutcome | null;
}

export function HandsOnLayer({ viewing: { controls, menu, form }, outcome }: LayerProps) {
  const session = useSession();
  const element = useOptionsStore(({ domNode }) => domNode?.parentElement);
  /* Without its menu, the selection is shown in the inspector again. */
  useEffect(
    () => () => {
      if (menu !== '' && session.state.menu === menu) session.set({ menu: null });
    },
    [session, menu, controls],
  );
  return (
    <>
      {controls === 'bar' && (form === null ? <SubmitBar /> : <FormBar subject={form.form?.keys[0] ?? ''} />)}
      {menu !== '' && element && <SceneMenu key={menu} subject={menu} root={element} outcome={outcome} />}
    </>
  );
}
