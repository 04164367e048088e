import { Scissors } from 'lucide-react';
import { useCallback, useRef } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { useSession, useSessionState, usePlayhead } from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { useAllClusters } from './use-all-clusters.ts';
import { outageOf, type WorldParts } from './cluster-view.ts';
import css from './federation.module.css';
import { type InFlightMessage, messagesInFlight } from './messages.ts';
import { subjectAttribute } from '../../../kit/subject.ts';
import { useSubjects } from '../../../widgets/subjects/use-subjects.ts';
import { subjectWires } from '../../../widgets/subjects/subject-keys.ts';
import { clusterOf } from '../../../../protocol/cluster-id.ts';

interface LaneProps {
  readonly cluster: string;
  readonly above: string;
  readonly world: WorldParts;
}

/** The way into a cluster: what Karmada and kubectl ask of it, and its answers, where they are at the playhead. */
export function Lane({ cluster, above, world }: LaneProps) {
  const t = useText();
  const readMessages = useCallback(
    (trace: TraceWindow, atUs: number) => messagesInFlight(trace, atUs, cluster, above),
    [cluster, above],
  );
  const messages = useAllClusters(readMessages, 'frames');
  const readOutage = useCallback(
    (trace: TraceWindow, atUs: number) => outageOf(trace, atUs, world, cluster),
    [world, cluster],
  );
  const { outage, sinceUs } = useAllClusters(readOutage, 'sometimes');
  const us = useSessionState((state) => (outage === null ? 0 : state.playheadUs));
  const wires = subjectWires(useSubjects()).filter((wire) =>
    [above, cluster].every((name) => wire.some((end) => end === name || clusterOf(end) === name)),
  );
  const subject = subjectAttribute(`${above}~${cluster}`, ...wires.map((wire) => wire.join('~')));
  const own = messages.filter(({ by }) => by === 'cluster');
  const typed = messages.filter(({ by }) => by === 'kubectl');
  return (
    <div className={css.lane} data-outage={outage ?? undefined}>
      <span className={css.wire} data-busy={own.length > 0 || wires.length > 0} data-subject={subject} />
      {outage !== null && (
        <span className={css.cut}>
          <Scissors size={14} strokeWidth={1.75} aria-hidden />
          <span>{t(`canvas.clusters.${outage}For`, { since: us - sinceUs })}</span>
        </span>
      )}
      {typed.length > 0 && (
        <>
          <span className={`${css.wire} ${css.typed}`} data-busy />
          <span className={css.source}>kubectl</span>
        </>
      )}
      {messages.map((message) => (
        <Pill key={message.hop} message={message} />
      ))}
    </div>
  );
}

/** One message; its place on the way is where the playhead has it. */
function Pill({ message }: { readonly message: InFlightMessage }) {
  const session = useSession();
  const isReduced = useSessionState((state) => state.reducedMotion);
  const isSelected = useSessionState((state) => state.selection?.id === String(message.hop));
  const box = useRef<HTMLButtonElement>(null);
  const { atUs, dueAtUs, isInward } = message;
  usePlayhead((us) => {
    const share = isReduced ? 0.5 : Math.min(1, Math.max(0, (us - atUs) / Math.max(1, dueAtUs - atUs)));
    box.current?.style.setProperty('--share', String(isInward ? share : 1 - share));
  });
  return (
    <button
      ref={box}
      type="button"
      className={css.pill}
      data-answer={message.isAnswer}
      data-by={message.by}
      aria-pressed={isSelected}
      onClick={() => session.select({ kind: 'hop', id: String(message.hop) })}
    >
      {message.verb} {message.what}
    </button>
  );
}
