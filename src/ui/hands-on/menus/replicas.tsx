/** The replica count. Quick clicks add up to one command, which closes the menu. */
import { Minus, Plus, type LucideIcon } from 'lucide-react';
import { type KeyboardEvent, useRef, useState } from 'react';
import type { KubeObject } from '../../../kube/json/value.ts';
import { useText } from '../../kit/i18n.ts';
import { runGesture } from '../../session/gesture.ts';
import { useSession, useThrottledAtPlayhead } from '../../session/hooks.ts';
import { BoxView } from '../controls/box-view.tsx';
import { pointingHandlers, usePreview } from '../controls/gesture-button.tsx';
import { scaleGesture } from './app-gestures.ts';
import css from './menus.module.css';
import { revisionsAt, revisionsBox } from './revisions.ts';

const PAUSE_IN_MS = 500;

interface ReplicasProps {
  readonly workload: KubeObject;
  readonly stored: number;
  readonly colour: string;
  readonly onRun: () => void;
}

export function Replicas({ workload, stored, colour, onRun }: ReplicasProps) {
  const t = useText();
  const session = useSession();
  const [wanted, setWanted] = useState<string>();
  const [pointed, setPointed] = useState(0);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const box = useRef<HTMLDivElement>(null);
  const revisions = useThrottledAtPlayhead((trace, us) => revisionsAt(trace, us, workload));
  const count = Number(wanted ?? stored);
  usePreview(pointed === 0 ? undefined : scaleGesture(workload, count + pointed));
  const scaleTo = (to: number) => {
    const gesture = scaleGesture(workload, to);
    if (gesture === undefined) return;
    setWanted(String(to));
    setPointed(0);
    clearTimeout(timer.current);
    // It also runs if the menu has closed in the meantime.
    timer.current = setTimeout(() => {
      if (box.current) onRun();
      void runGesture(session, gesture);
    }, PAUSE_IN_MS);
  };
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    const step = { ArrowUp: 1, ArrowDown: -1, Enter: 0 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    if (event.currentTarget.reportValidity()) scaleTo(count + step);
  };
  const button = (step: number, Icon: LucideIcon, label: string) => (
    <button
      type="button"
      aria-label={label}
      disabled={count + step < 0}
      {...pointingHandlers((isPointed) => setPointed(isPointed ? step : 0))}
      onClick={() => scaleTo(count + step)}
    >
      <Icon size={20} aria-hidden />
    </button>
  );
  return (
    <div ref={box} className={css.replicas}>
      {button(-1, Minus, t('hands.fewer'))}
      <label>
        {t('hands.replicas')}
        <input
          type="number"
          required
          min={0}
          value={wanted ?? stored}
          onKeyDown={onKeyDown}
          onBlur={() => setWanted(undefined)}
          onChange={({ target }) => {
            clearTimeout(timer.current);
            setWanted(target.value);
          }}
        />
      </label>
      {button(1, Plus, t('hands.more'))}
      <BoxView box={revisionsBox(revisions, pointed, colour, t)} />
    </div>
  );
}
