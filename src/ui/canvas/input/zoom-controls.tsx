import { Crosshair, LayoutDashboard, type LucideIcon, Maximize, Minus, Plus } from 'lucide-react';
import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { type TextCode, useText } from '../../kit/i18n.ts';
import { Slot, useSlot } from '../../kit/slot.tsx';
import { Tooltip } from '../../kit/tooltip.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import type { ViewCommand } from '../../session/view-command.ts';
import css from './zoom-controls.module.css';

interface ZoomControlsProps {
  /** They are above the clients' column, and not beside the cards. */
  readonly isRow: boolean;
  readonly following: boolean;
  /** The user has panned or zoomed. */
  readonly isMoved: boolean;
  /** Cards of this map were moved. */
  readonly canPutBack: boolean;
}

/** They join the canvas's toolbar where it has one, and otherwise float over the scene. */
export function ZoomControls({ isRow, following, isMoved, canPutBack }: ZoomControlsProps) {
  const t = useText();
  const session = useSession();
  const toolbar = useSlot('canvas-tools');

  const hasMessage = useSessionState((state) => state.selection?.kind === 'hop');
  const control = (icon: LucideIcon, label: TextCode, command: ViewCommand, keyName: string) => (
    <Control
      key={command}
      icon={icon}
      label={t(label)}
      keyName={keyName}
      onClick={() => session.view(command)}
    />
  );
  // The toolbar grows to the left, so that the buttons that come and go do not move the others.
  const inOrder = (items: ReactNode[]) => (toolbar ? items.toReversed() : items);
  const groups = [
    <div key="zoom" className={css.pair}>
      {inOrder([
        control(Plus, 'canvas.zoom.in', 'zoom-in', '+'),
        control(Minus, 'canvas.zoom.out', 'zoom-out', '−'),
      ])}
    </div>,
    <div key="reset" className={css.pair}>
      {inOrder([
        (isMoved || !toolbar) && control(Maximize, 'canvas.zoom.fit', 'fit', '0'),
        canPutBack && (
          <Control
            key="arrange"
            icon={LayoutDashboard}
            label={t('canvas.arrange.given')}
            onClick={() => session.arrange({})}
          />
        ),
      ])}
    </div>,
    (hasMessage || following) && (
      <div key="follow" className={css.pair}>
        <Control
          icon={Crosshair}
          label={t('canvas.zoom.follow')}
          keyName="F"
          pressed={following}
          onClick={() => session.view('follow')}
        />
      </div>
    ),
    <Slot key="slot" name="control:beside-zoom" className={css.pair} />,
  ];
  const controls = (
    <div
      className={toolbar ? css.toolbar : css.controls}
      data-row={isRow}
      role="group"
      aria-label={t('canvas.zoom')}
    >
      {inOrder(groups)}
    </div>
  );
  return toolbar ? createPortal(controls, toolbar) : <div className={css.area}>{controls}</div>;
}

interface ControlProps {
  readonly icon: LucideIcon;
  readonly label: string;
  readonly keyName?: string;
  readonly pressed?: boolean;
  readonly onClick: () => void;
}

function Control({ icon: Icon, label, keyName, pressed, onClick }: ControlProps) {
  return (
    <Tooltip text={label} keyName={keyName}>
      <button
        type="button"
        className={css.control}
        aria-label={label}
        aria-pressed={pressed}
        onClick={onClick}
      >
        <Icon size={16} strokeWidth={1.75} aria-hidden />
      </button>
    </Tooltip>
  );
}
