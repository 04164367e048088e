/** Shows the causes and the effects of an event. */
import { useState } from 'react';
import type { EventId } from '../../../protocol/ids.ts';
import type { TraceEvent } from '../../../protocol/trace.ts';
import { CopyButton } from '../../kit/copy-button.tsx';
import { useText } from '../../kit/i18n.ts';
import { formatClock, formatDuration } from '../../kit/template.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { highlightKeysOf, highlightHandlers } from '../../session/highlight.ts';
import { isMachineNote } from '../../trace/machines.ts';
import { effectLines, causeChainOf } from './cause-chain.ts';
import { EventIcon } from './event-icon.tsx';
import { describeEvent } from '../../narration/event-text.ts';
import { goToEvent } from './go-to-event.ts';
import css from './inspector.module.css';
import { Section } from './section.tsx';
import { usePartNames } from '../../session/use-part-names.ts';

const EFFECTS_SHOWN = 6;
const EFFECTS_MAX = 40;

interface CauseChainProps {
  readonly event: EventId;
}

/** The causes of an event, back to a command, timer, fault or the boot, and its effects. */
export function CauseChainView({ event }: CauseChainProps) {
  return (
    <>
      <Causes event={event} />
      <Effects event={event} />
    </>
  );
}

function Causes({ event }: CauseChainProps) {
  const t = useText();
  const session = useSession();
  const [wholeOf, setWholeOf] = useState(0);
  const { events, hidden } = causeChainOf(session.trace, event, wholeOf === event);
  const root = events[0];
  const line = lineOf(root);
  const end = (
    <>
      {line !== '' && <CopyButton text={line} label={t('panels.copy')} />}
      {root !== undefined && root.id !== event && (
        <button type="button" className={css.link} onClick={() => goToEvent(session, root)}>
          {t(rootCode(root))}
        </button>
      )}
    </>
  );
  return (
    <Section title={t('inspector.why')} end={end}>
      <ol className={`${css.steps} ${css.why}`}>
        {events.map((cause) => (
          <li key={cause.id}>
            <CauseChainStep event={cause} here={cause.id === event} time={formatClock(cause.atUs)} />
          </li>
        ))}
      </ol>
      {hidden > 0 && (
        <button type="button" className={css.link} onClick={() => setWholeOf(event)}>
          {t('inspector.why.all', { n: hidden + events.length })}
        </button>
      )}
    </Section>
  );
}

/** The command that it all began with, also where a button ran it; empty for any other beginning. */
function lineOf(root: TraceEvent | undefined): string {
  if (root?.kind !== 'note' || root.code !== 'root.action') return '';
  const line = String(root.params['line'] ?? '');
  return line.startsWith('kubectl ') ? line : '';
}

function rootCode(root: TraceEvent) {
  if (root.kind !== 'note') return 'inspector.why.back';
  if (root.code === 'root.action' || isMachineNote(root.code)) return 'inspector.why.you';
  if (root.code === 'root.fault') return 'inspector.why.fault';
  return root.code === 'root.timer' ? 'inspector.why.timer' : 'inspector.why.back';
}

function Effects({ event }: { readonly event: EventId }) {
  const t = useText();
  const session = useSession();
  const us = useSessionState((state) => state.playheadUs);
  const [allOf, setAllOf] = useState(0);
  const { events, more } = effectLines(session.trace, event, allOf === event ? EFFECTS_MAX : EFFECTS_SHOWN);
  return (
    <Section title={t('inspector.next')}>
      {events.length === 0 ? (
        <p className={css.note}>{t('inspector.next.none')}</p>
      ) : (
        <ol className={css.steps}>
          {events.map((effect) => (
            <li key={effect.id}>
              <CauseChainStep
                event={effect}
                later={effect.atUs > us}
                time={effect.atUs > us ? `+ ${formatDuration(effect.atUs - us)}` : formatClock(effect.atUs)}
              />
            </li>
          ))}
        </ol>
      )}
      {more > 0 && allOf !== event && (
        <button type="button" className={css.link} onClick={() => setAllOf(event)}>
          {t('inspector.next.more', { n: more })}
        </button>
      )}
    </Section>
  );
}

interface StepProps {
  readonly event: TraceEvent;
  readonly time: string;
  /** The event that is shown right now: lit, not a way to go. */
  readonly here?: boolean;
  /** Not played yet: an outline. */
  readonly later?: boolean;
}

export function CauseChainStep({ event, time, here = false, later = false }: StepProps) {
  const t = useText();
  const session = useSession();
  const names = usePartNames();
  const words = t.say(describeEvent(event, { ...names, has: t.has }));
  if (here) {
    return (
      <div className={`${css.step} ${css.nowStep}`} aria-current="step">
        <span className={css.stepIcon}>
          <span className={css.lamp} />
        </span>
        <bdi>{words}</bdi>
        <span className={css.stepTime}>{time}</span>
      </div>
    );
  }
  return (
    <button
      type="button"
      className={later ? `${css.step} ${css.later}` : css.step}
      onClick={() => goToEvent(session, event)}
      {...highlightHandlers(session, highlightKeysOf(event))}
    >
      <span className={css.stepIcon}>
        <EventIcon event={event} kindOf={names.kindOf} />
      </span>
      <span>
        <bdi>{words}</bdi>
        {later && <span className="unseen">, {t('inspector.later')}</span>}
      </span>
      <span className={css.stepTime}>{time}</span>
    </button>
  );
}
