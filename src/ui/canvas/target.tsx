/** Makes a shape a button: it can be selected, highlighted, focused and broken. */
import { type MouseEvent, type ReactNode, use } from 'react';
import { inflate, type Rect } from '../diagram/geometry.ts';
import { subjectAttribute } from '../kit/subject.ts';
import { insideOf } from '../session/canvas.ts';
import { clickedCitationOf } from '../session/citation.ts';
import { useSession, useSessionState } from '../session/hooks.ts';
import type { Selection } from '../session/state.ts';
import { EvidencePanelState } from './evidence/panel-link.ts';
import type { CitedTarget } from './input/open-menu.ts';
import { pointerHandlers } from './input/pointer-handlers.ts';
import { useIsCaptionFocus, useIsHighlighted } from './input/use-part.ts';
import { mapElementOf } from '../cluster-model/components/map-element.ts';
import css from './stage.module.css';

const LISTED_HEIGHT_MAX = 32;

interface TargetProps {
  readonly box: Rect;
  readonly radius?: number;
  /** All that the shape shows, for screen readers and the tooltip. */
  readonly label: string;
  readonly selection: Selection;
  /** What a right click offers to break. */
  readonly menu?: Selection | null;
  /** The parts and objects that it stands for, if there are more than its selection. */
  readonly keys?: readonly string[];
  readonly onClick?: ((event: MouseEvent) => void) | undefined;
  readonly onDoubleClick?: ((event: MouseEvent) => void) | undefined;
  /** It is the object's record, and the object may also have a shape elsewhere. */
  readonly isRecord?: boolean;
  /** A click opens this in the Evidence panel. */
  readonly cited?: CitedTarget | undefined;
  readonly children?: ReactNode;
}

/** While the Evidence panel is open, only the clicked shape has a ring. Another shape of its object is an echo. */
function useRing(isSelected: boolean, isCited: boolean): Readonly<Record<'isEcho' | 'hasRing', boolean>> {
  const isOpen = use(EvidencePanelState) === 'open';
  const isEcho = useSessionState(
    (state) =>
      isSelected &&
      !isCited &&
      state.menu === null &&
      clickedCitationOf(state.selection)?.shape !== undefined,
  );
  return { isEcho, hasRing: isCited || (isOpen && isSelected && !isEcho) };
}

/** Records in a list are only a few pixels apart, so their outlines stay on their own borders. */
function outlineOf(box: Rect, radius: number, isRecord: boolean, hasRing: boolean) {
  if (isRecord && box.height <= LISTED_HEIGHT_MAX) return { ...inflate(box, hasRing ? 0.5 : -0.5), rx: 3 };
  return { ...inflate(box, hasRing ? 2.75 : 1), rx: radius + 1 };
}

export function Target({
  box,
  radius = 8,
  label,
  selection,
  menu = null,
  keys = [selection.id],
  isRecord = false,
  cited,
  children,
  ...own
}: TargetProps) {
  const session = useSession();
  const isSelected = useSessionState((state) => keys.includes(mapElementOf(state.selection?.id ?? '')));
  const isCited = useSessionState(
    (state) => cited !== undefined && state.menu === null && state.selection?.cited?.shape === cited.shape,
  );
  const { isEcho, hasRing } = useRing(isSelected, isCited);
  // A node stands for all of its parts.
  const isOpen = useSessionState((state) => {
    const inside = insideOf(state);
    return (
      inside?.picture === null &&
      keys.some((key) => key === inside.part || key === `nodes/${inside.part.split('/')[1]}`)
    );
  });
  const isLit = useIsHighlighted(keys);
  const isCurrent = useIsCaptionFocus(keys) && !isRecord;
  const handlers = pointerHandlers(session, selection, menu, cited);
  return (
    <g
      role="button"
      tabIndex={-1}
      className={css.target}
      aria-pressed={isSelected || isCited}
      data-cited={hasRing}
      data-echo={isEcho}
      aria-current={isOpen ? 'page' : isCurrent ? 'step' : undefined}
      data-lit={isLit || undefined}
      data-focus={
        selection.kind === 'part' ? `part:${selection.id}` : `${isRecord ? 'record:' : ''}${selection.id}`
      }
      data-subject={subjectAttribute(...keys)}
      {...handlers}
      onClick={own.onClick ?? handlers.onClick}
      onDoubleClick={own.onDoubleClick ?? handlers.onDoubleClick}
    >
      <title>{label}</title>
      {children}
      <rect {...outlineOf(box, radius, isRecord, hasRing)} className={css.outline} />
    </g>
  );
}

export function PartTarget({
  part,
  ...props
}: Omit<TargetProps, 'selection' | 'menu'> & { readonly part: string }) {
  const selection = { kind: 'part', id: part } as const;
  return <Target {...props} selection={selection} menu={selection} />;
}
