import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { useText } from '../../kit/i18n.ts';
import { useSlot } from '../../kit/slot.tsx';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { insideOf } from '../../session/canvas.ts';
import { setInside } from '../../session/change-canvas.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import './texts.ts';

/** The current view among `views`. The first one is the default, also when the chosen one belongs to another part. */
export function useXrayView<View extends string>(views: readonly [View, ...View[]]): View {
  const wanted = useSessionState((state) => insideOf(state)?.view);
  return views.find((view) => view === wanted) ?? views[0];
}

/** Puts a view's own controls into the X-ray's header, so that they take no height from the picture. */
export function XrayControls({ children }: { readonly children: ReactNode }): ReactNode {
  const slot = useSlot('xray-controls');
  return slot === undefined ? null : createPortal(children, slot);
}

interface ViewSwitchProps<View extends string> {
  readonly views: readonly [View, ...View[]];
  readonly labelOf: (view: View) => string;
  /** Switching resets `about`, for views in which it means different things. */
  readonly clearsAbout?: boolean;
  /** Further controls, shown after the switch. */
  readonly children?: ReactNode;
}

/** The switch between a part's views. It appears in the header, wherever it is rendered. */
export function XrayViewSwitch<View extends string>({
  views,
  labelOf,
  clearsAbout = false,
  children,
}: ViewSwitchProps<View>): ReactNode {
  const t = useText();
  const session = useSession();
  const view = useXrayView(views);
  return (
    <XrayControls>
      <SegmentedControl
        small
        label={t('xray.frame.views')}
        options={views.map((id) => ({ id, label: labelOf(id) }))}
        value={view}
        onChange={(next) => setInside(session, clearsAbout ? { view: next, about: '' } : { view: next })}
      />
      {children}
    </XrayControls>
  );
}
