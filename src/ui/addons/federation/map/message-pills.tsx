/** What Karmada and kubectl ask of a member, and its responses. A lesson shows only kubectl's. */
import { useCallback, useRef } from 'react';
import { ramp } from '../../../diagram/easing.ts';
import { useAllClusters } from '../../../scene/use-all-clusters.ts';
import { usePlayhead, useSession, useSessionState } from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import css from './federation.module.css';
import { type InFlightMessage, messagesInFlight } from './messages.ts';

export function MessagePills({ karmada, member }: { readonly karmada: string; readonly member: string }) {
  const isLesson = useSessionState((state) => state.place.kind === 'lesson');
  const messages = useAllClusters(
    useCallback(
      (trace: TraceWindow, us: number) => messagesInFlight(trace, us, member, karmada),
      [member, karmada],
    ),
    'frames',
  );
  return messages
    .filter(({ by }) => !isLesson || by === 'kubectl')
    .map((message) => <Pill key={message.hop} message={message} />);
}

function Pill({ message }: { readonly message: InFlightMessage }) {
  const session = useSession();
  const isReduced = useSessionState((state) => state.reducedMotion);
  const isSelected = useSessionState((state) => state.selection?.id === String(message.hop));
  const box = useRef<HTMLButtonElement>(null);
  const { atUs, dueAtUs, isInward } = message;
  usePlayhead((us) => {
    const share = isReduced ? 0.5 : ramp(us, atUs, Math.max(atUs + 1, dueAtUs));
    box.current?.style.setProperty('--share', String(isInward ? share : 1 - share));
  });
  return (
    <button
      ref={box}
      type="button"
      className={css.pill}
      data-answer={message.isAnswer}
      aria-pressed={isSelected}
      onClick={() => session.select({ kind: 'hop', id: String(message.hop) })}
    >
      {message.by === 'kubectl' && 'kubectl: '}
      {message.verb} {message.what}
    </button>
  );
}
