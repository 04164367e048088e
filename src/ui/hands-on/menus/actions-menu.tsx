/** The actions of an object or a component: beside its shape on the scene, or behind a button elsewhere. */
import { ChevronDown, Info } from 'lucide-react';
import { Popover as Radix } from 'radix-ui';
import { type KeyboardEvent, useEffect, useEffectEvent, useState } from 'react';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { ActionOutcome } from '../../../protocol/preview.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { focusItself } from '../../kit/popover.tsx';
import { isTouchScreen } from '../../kit/use-is-touch.ts';
import { closeCard } from '../../session/close-card.ts';
import { useSession, useSessionState, useThrottledAtPlayhead } from '../../session/hooks.ts';
import { isPresentationLayout } from '../../session/presenting.ts';
import { usePartNames } from '../../session/use-part-names.ts';
import { ARROW_KEY_DIRECTIONS } from '../../canvas/input/keyboard.ts';
import { hasActions } from '../../canvas/input/open-menu.ts';
import { outcomeNote } from '../preview/outcome.ts';
import { useOutcome } from '../preview/use-outcome.ts';
import '../texts.ts';
import { AppActions } from './app-actions.tsx';
import { workloadKeyOf } from './app-gestures.ts';
import { ComponentActions } from './component-actions.tsx';
import { FormItems } from './form-items.tsx';
import { PlainItem, type ActionsProps } from './items.tsx';
import css from './menus.module.css';
import { NodeActions } from './node-actions.tsx';
import { revisionsAt, stalledRolloutNote } from './revisions.ts';

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const step = ARROW_KEY_DIRECTIONS[event.key]?.y;
  if (!step || event.defaultPrevented) return;
  event.preventDefault();
  const items = [...event.currentTarget.querySelectorAll<HTMLElement>('button:enabled')];
  const at = items.findIndex((item) => item === document.activeElement);
  items.at(Math.max(-1, at + step) % items.length)?.focus();
}

/** Down would open a nested menu instead of moving on to the next action. */
function passMenuButton(event: KeyboardEvent<HTMLElement>): void {
  if (event.target instanceof Element && event.target.matches('[aria-haspopup="menu"]')) moveFocus(event);
}

function Content({
  subject,
  onDone,
  children,
  outcome,
  ...placement
}: ActionsProps & Radix.PopoverContentProps & { readonly outcome: ActionOutcome | null }) {
  const t = useText();
  const { nameOf } = usePartNames();
  const isComponent = !hasActions(subject);
  const Actions = isComponent ? ComponentActions : subject.startsWith('nodes/') ? NodeActions : AppActions;
  const stalled = useThrottledAtPlayhead((trace, us) => {
    const workload = trace.objectAt(workloadKeyOf(trace, us, subject), us)?.object as KubeObject | undefined;
    return workload?.kind === 'Deployment'
      ? stalledRolloutNote(revisionsAt(trace, us, workload), t)
      : undefined;
  });
  const note = outcome ? outcomeNote(outcome, t) : stalled;
  return (
    <Radix.Portal>
      {/* As a group, it leaves the page's shortcuts for the selection working. */}
      <Radix.Content
        role="group"
        className={css.menu}
        aria-label={t('hands.actions.of', {
          name: isComponent ? nameOf(subject) : (subject.split('/').at(-1) ?? ''),
        })}
        data-own-arrows
        data-actions-menu
        sideOffset={6}
        collisionPadding={8}
        onOpenAutoFocus={focusItself}
        onKeyDown={moveFocus}
        onKeyDownCapture={passMenuButton}
        {...placement}
      >
        <div className={css.scroller}>
          <Actions key={subject} subject={subject} onDone={onDone}>
            {children}
          </Actions>
        </div>
        <p className={css.outcome} aria-live="polite" data-tone={note?.tone}>
          {note?.text ?? t(isTouchScreen() ? 'hands.holdToPreview' : 'hands.pointToPreview')}
        </p>
        <Radix.Arrow className={css.arrow} width={16} height={9} />
      </Radix.Content>
    </Radix.Portal>
  );
}

export function ActionsButton({
  subject,
  size,
}: {
  readonly subject: string;
  readonly size: 'small' | 'medium';
}) {
  const t = useText();
  const [isOpen, setIsOpen] = useState(false);
  const outcome = useOutcome(isOpen);
  return (
    <Radix.Root open={isOpen} onOpenChange={setIsOpen}>
      <Radix.Trigger asChild>
        <Button size={size} icon={ChevronDown}>
          {t('hands.actions')}
        </Button>
      </Radix.Trigger>
      <Content subject={subject} outcome={outcome} side="right" onDone={() => setIsOpen(false)} />
    </Radix.Root>
  );
}

const MENU_WIDTH = 230;

/** Beside the card that has the subject, so that the preview stays in sight. Without room, at the window's edge. */
function anchorOf(root: HTMLElement, shape: Element | null): DOMRect {
  const { x, y, width, height, right } = (
    shape?.closest('[data-card="true"]') ??
    shape ??
    root
  ).getBoundingClientRect();
  const hasRoom = Math.max(x, window.innerWidth - right) >= MENU_WIDTH;
  return hasRoom
    ? new DOMRect(x, y, width, height)
    : new DOMRect(window.innerWidth - MENU_WIDTH, y, 0, height);
}

/** Ignores the height, which a screen keyboard changes too. */
function useOnWidthChange(listener: () => void): void {
  const notify = useEffectEvent(listener);
  useEffect(() => {
    const width = window.innerWidth;
    const onResize = () => {
      if (window.innerWidth !== width) notify();
    };
    window.addEventListener('resize', onResize);
    return () => window.removeEventListener('resize', onResize);
  }, []);
}

export function SceneMenu({
  subject,
  root,
  outcome,
}: {
  readonly subject: string;
  readonly root: HTMLElement;
  readonly outcome: ActionOutcome | null;
}) {
  const t = useText();
  const session = useSession();
  // In Present, the Evidence panel does not show components.
  const hasDetails = useSessionState((state) => hasActions(subject) || !isPresentationLayout(state));
  /* It stays where it opened, even if its Pod moves or goes. */
  const [{ shape, side, anchor, padding }] = useState(() => {
    const name = CSS.escape(subject);
    const shapes = [
      ...root.querySelectorAll<SVGElement>(`[data-subject~="${name}"], [data-focus="part:${name}"]`),
    ];
    const found = shapes.find((one) => one === document.activeElement) ?? shapes.at(-1) ?? null;
    const [box, { bottom }] = [anchorOf(root, found), root.getBoundingClientRect()];
    /* The command line below the canvas must stay visible. */
    return {
      shape: found,
      side:
        found?.closest('[data-id="etcd"]') && box.x >= MENU_WIDTH && box.width > 0
          ? ('left' as const)
          : ('right' as const),
      anchor: { current: { getBoundingClientRect: () => box } },
      padding: { top: 52, bottom: Math.min(110, window.innerHeight - bottom) },
    };
  });
  const close = () => {
    (shape?.isConnected ? shape : root).focus({ preventScroll: true });
    closeCard(session);
  };
  // When a tablet is turned, the subject moves away from the menu.
  useOnWidthChange(close);
  return (
    <Radix.Root open>
      <Radix.Anchor virtualRef={anchor} />
      <Content
        {...{ subject, outcome }}
        side={side}
        collisionPadding={padding}
        onDone={close}
        onEscapeKeyDown={(event) => {
          event.preventDefault();
          close();
        }}
      >
        <FormItems subject={subject} />
        {hasDetails && (
          <PlainItem icon={Info} label={t('hands.details')} onClick={() => session.set({ menu: null })} />
        )}
      </Content>
    </Radix.Root>
  );
}
