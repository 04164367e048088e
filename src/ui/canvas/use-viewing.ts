/** What the user and the page have chosen to see. */

import { useIsBesideTerminal } from '../kit/beside-terminal.ts';
import { useText } from '../kit/i18n.ts';
import { findOverlay, insideOf, isOpenOnCanvas } from '../session/canvas.ts';
import { useSessionState } from '../session/hooks.ts';
import { permits } from '../session/permissions.ts';
import type { SessionState } from '../session/state.ts';
import { useTrafficDiagnosis } from '../widgets/diagnosis/use-traffic-diagnosis.ts';
import { useCanFoldSystem } from './input/use-pods.ts';
import { mapElementOf } from '../cluster-model/components/map-element.ts';
import type { Viewing } from '../pictures/cluster/pose/moment.ts';
import { useStable } from './use-stable.ts';

/** From these zooms on, components and then Pods are open. */
const OPEN_ZOOM = 1.2;
const CONTAINERS_ZOOM = 1.65;
const ZOOM_STEPS = [1, OPEN_ZOOM, CONTAINERS_ZOOM, 2.4, 3.5, 5];

/** The user's zoom, in steps, so that zooming seldom needs a new layout. */
export const zoomStepOf = (zoom: number): number => ZOOM_STEPS.findLast((step) => step <= zoom) ?? 1;

/** Zooming in first gives crowded nodes more room, and then enlarges the picture. */
export const detailZoomOf = (zoomStep: number, nodeCount: number): number =>
  Math.min(zoomStep, nodeCount > 4 ? Math.sqrt(nodeCount / 3) : zoomStep >= CONTAINERS_ZOOM ? 1.3 : 1);

const usePodKeys = (select: (state: SessionState) => readonly string[]): readonly string[] =>
  useSessionState((state) =>
    select(state)
      .filter((key) => key.startsWith('pods/'))
      .join(' '),
  )
    .split(' ')
    .filter(Boolean);

export function useViewing(
  zoomStep: number,
  expanded: readonly string[],
  controls: Viewing['controls'],
): Viewing {
  const t = useText();
  const claim = useTrafficDiagnosis().chain?.links.at(-1)?.claim;
  const [canFold, isBeside] = [useCanFoldSystem(), useIsBesideTerminal()];
  return useStable({
    expanded,
    controls,
    menu: useSessionState(({ menu, selection }) => (menu === selection?.id ? menu : '')),
    form: useSessionState((state) => {
      const inside = insideOf(state);
      if (inside !== undefined) return inside.picture;
      return state.replay === null ? (findOverlay(state.canvas, 'form')?.direction ?? null) : null;
    }),
    isLive: useSessionState(({ isLive }) => isLive),
    isOpen: zoomStep >= OPEN_ZOOM,
    showsContainers: zoomStep >= CONTAINERS_ZOOM,
    systemPods: useSessionState(({ showSystem }) => (canFold ? (showSystem ? 'shown' : 'folded') : 'always')),
    podFilter: useSessionState(({ podFilter }) => podFilter ?? ''),
    selected: usePodKeys(({ selection, selectedPods, menu }) => [
      mapElementOf(selection?.id ?? ''),
      // Opening a node's menu must not unfold its system Pods.
      ...(menu === selection?.id ? [] : selectedPods),
    ]),
    revealed: usePodKeys(({ highlight }) => highlight.filter((key) => !key.startsWith('pods/default/'))),
    selectedHop: useSessionState(({ selection }) => (selection?.kind === 'hop' ? Number(selection.id) : 0)),
    canSend:
      useSessionState(
        (state) => permits(state, 'anyAction') && !isOpenOnCanvas(state, 'inside') && state.replay === null,
      ) && isBeside,
    problem: claim ? t.say(claim).replaceAll('`', '') : '',
  });
}
