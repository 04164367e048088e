/** The place of the Evidence panel: beside the picture, or below it in a narrow window. It never covers it. */
import { X } from 'lucide-react';
import {
  type KeyboardEvent,
  lazy,
  type ReactNode,
  type RefObject,
  Suspense,
  useEffect,
  useLayoutEffect,
  useReducer,
  useRef,
} from 'react';
import { EvidencePanelState } from '../ui/canvas/evidence/panel-link.ts';
import { USERS } from '../ui/cluster-model/components/topology.ts';
import { useIsBesideTerminal } from '../ui/kit/beside-terminal.ts';
import { IconButton } from '../ui/kit/button.tsx';
import { focusMain, focusRegion } from '../ui/kit/focus-region.ts';
import { useText } from '../ui/kit/i18n.ts';
import { lazyView, preloadView } from '../ui/kit/lazy-view.ts';
import { storyStepAt } from '../ui/narration/story-step.ts';
import { SelectionBar } from '../ui/panels/faults/selection-bar.tsx';
import { clickedCitationOf } from '../ui/session/citation.ts';
import { useAtPlayhead, useSession, useSessionState } from '../ui/session/hooks.ts';
import { isComponent } from '../ui/session/inspection.ts';
import { permits } from '../ui/session/permissions.ts';
import type { SessionState } from '../ui/session/state.ts';
import { ErrorBoundary } from './error-boundary.tsx';
import css from './evidence-panel.module.css';
import { RestoreCover } from './restore-cover.tsx';

const Inspector = lazyView(async () => ({
  default: (await import('../ui/panels/inspector/inspector.tsx')).Inspector,
}));
const TrafficPanel = lazy(async () => ({
  default: (await import('../ui/panels/traffic/traffic-panel.tsx')).TrafficPanel,
}));

/** What was clicked in a step's picture goes when that picture does. */
function useCloseWithStep(): void {
  const session = useSession();
  const cited = useSessionState(({ selection }) => clickedCitationOf(selection));
  const hasLeft = useAtPlayhead(
    (_, us) =>
      cited?.isOfStep === true &&
      storyStepAt(session.storySteps, us)?.atUs !== storyStepAt(session.storySteps, cited.atUs)?.atUs,
  );
  const isLive = useSessionState((state) => state.isLive && cited?.isOfStep === true);
  useEffect(() => {
    if (hasLeft || isLive) session.select(null);
  }, [session, hasLeft, isLive]);
}

/** A click in the picture moves the focus into the panel, and closing the panel gives it back. */
function useFocus(panel: RefObject<HTMLElement | null>, showsSender: boolean): void {
  const clicked = useSessionState(({ selection }) => clickedCitationOf(selection));
  const opener = useRef<Element | null>(null);
  useLayoutEffect(() => {
    const { activeElement } = document;
    if (!panel.current?.contains(activeElement)) opener.current = activeElement;
    // In the meantime, the user may have begun to type elsewhere.
    if ((clicked !== undefined || showsSender) && activeElement?.closest('input, textarea') == null)
      focusRegion(panel.current);
  }, [panel, clicked, showsSender]);
  useLayoutEffect(() => {
    const element = panel.current;
    return () => {
      if (!element?.contains(document.activeElement)) return;
      const name = opener.current?.getAttribute('data-focus');
      // The picture has been laid out again since.
      const shapes = [...document.querySelectorAll('[data-focus]')];
      const target = opener.current?.isConnected
        ? opener.current
        : shapes.find((shape) => shape.getAttribute('data-focus') === name);
      const canFocus =
        target !== document.body && (target instanceof HTMLElement || target instanceof SVGElement);
      const restore = () => (canFocus ? target.focus({ preventScroll: true }) : focusMain());
      restore();
      // A picture that the panel covers takes no focus until the panel has gone.
      if (element.contains(document.activeElement)) queueMicrotask(restore);
    };
  }, [panel]);
}

function Sender() {
  const t = useText();
  const session = useSession();
  return (
    <div className={css.traffic}>
      <IconButton icon={X} label={t('shell.close')} keyName="Esc" onClick={() => session.select(null)} />
      <TrafficPanel />
    </div>
  );
}

const isSender = (state: SessionState): boolean =>
  state.selection?.id === USERS && state.inspectorTab !== 'diagnosis' && permits(state, 'anyAction');

const hasFaultButtons = (state: SessionState): boolean =>
  permits(state, 'faults') && state.selection?.kind === 'edge';

export function EvidencePanel({ isReadOnly = false }: { readonly isReadOnly?: boolean }) {
  const t = useText();
  const session = useSession();
  const panel = useRef<HTMLElement>(null);
  const isBeside = useIsBesideTerminal();
  const showsSender = useSessionState(isSender) && isBeside;
  const canBreak = useSessionState(hasFaultButtons) && !isReadOnly;
  const isTerminalAside = useSessionState((state) => state.isTerminalAside);
  useCloseWithStep();
  useFocus(panel, showsSender);
  // Left to itself, React keeps a fallback on screen for at least 300 ms.
  const [, renderAgain] = useReducer((count: number) => count + 1, 0);
  useEffect(() => void preloadView(Inspector).then(renderAgain, () => undefined), []);
  const closeOnEscape = (event: KeyboardEvent) => {
    const isOwn = event.target instanceof Node && panel.current?.contains(event.target) === true;
    if (event.key !== 'Escape' || event.defaultPrevented || !isOwn) return;
    event.preventDefault();
    session.select(null);
  };
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- an embed has no other listener for Escape
    <aside
      ref={panel}
      className={css.panel}
      aria-label={t('shell.inspector')}
      tabIndex={-1}
      data-evidence-panel={isTerminalAside ? 'wide' : 'shared'}
      onKeyDown={closeOnEscape}
    >
      <ErrorBoundary>
        <RestoreCover isSmall />
        <Suspense fallback={<p className={css.loading}>{t('shell.loading')}</p>}>
          {showsSender ? <Sender /> : <Inspector isReadOnly={isReadOnly} />}
        </Suspense>
      </ErrorBoundary>
      {canBreak && <SelectionBar isDocked />}
    </aside>
  );
}

interface PictureWithEvidenceProps {
  readonly className?: string | undefined;
  /** False where the panel would leave no room for the picture. */
  readonly hasRoom?: boolean;
  /** The picture's `main`. */
  readonly children: ReactNode;
}

/** A picture of a cluster that the user cannot change, with its evidence. */
export function PictureWithEvidence({ className = '', hasRoom = true, children }: PictureWithEvidenceProps) {
  const isOpen = useSessionState(({ selection }) => selection !== null && !isComponent(selection));
  return (
    <div className={`${className} ${css.row}`}>
      <EvidencePanelState value={hasRoom ? (isOpen ? 'open' : 'closed') : 'none'}>
        {children}
      </EvidencePanelState>
      {hasRoom && isOpen && <EvidencePanel isReadOnly />}
    </div>
  );
}
