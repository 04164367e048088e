import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useRef, useState } from 'react';
import { Button, IconButton } from '../../kit/button.tsx';
import { type Translate, useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { type SchedulingCycle, schedulingCyclesOf } from '../../narration/decision/cycles.ts';
import { milliCpuToCores, podDisplayName, formatMemory } from '../../narration/decision/captions.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import { useAtPlayhead, useTimeAttribute, useSession, useSessionState } from '../../session/hooks.ts';
import { tryWhatIf, type WhatIf } from '../../session/what-if.ts';
import css from './decision-story.module.css';
import { guessKey, useGuess } from './guess.ts';
import { StoryTable } from './story-table.tsx';
import {
  cycleStartUs,
  checkOf,
  guessFeedback,
  type DecisionProgress,
  decisionProgressAt,
  checkProgressOf,
} from './story-model.ts';
import { DecisionBranches } from './decision-branches.tsx';
import { WhatIfCommands } from './what-if-commands.tsx';
import { UnschedulableNote } from './unschedulable-note.tsx';

interface DecisionStoryProps {
  readonly pod: string;
  /** Leads back to the scene, if the table was opened from there. */
  readonly onScene?: () => void;
}

/** One scheduling decision in slow motion, in place of the map: each node before each filter, each score, the sum, the winner. */
export function DecisionStory({ pod, onScene }: DecisionStoryProps) {
  const t = useText();
  const session = useSession();
  const box = useRef<HTMLElement>(null);
  useTimeAttribute(box);
  const large = useSessionState((state) => state.textSize === 'large');
  const cycles = useAtPlayhead((trace) => schedulingCyclesOf(trace, pod));
  const attempt = useAtPlayhead(
    (trace, us) => countUpTo(schedulingCyclesOf(trace, pod), us, cycleStartUs) - 1,
  );
  const at = useAtPlayhead((trace, us) => decisionProgressAt(trace, pod, us)?.at ?? -1);
  const { trying, failure, tryOut } = useWhatIf(pod);
  const cycle = cycles[attempt];
  const name = podDisplayName(pod.replace(/^pods\//, ''));
  return (
    <section
      ref={box}
      className={css.story}
      data-size={large ? 'large' : 'normal'}
      aria-label={t('decision.title', { object: name })}
    >
      <header className={css.head}>
        <Button icon={ChevronLeft} look="fill" onClick={onScene ?? (() => session.set({ inside: null }))}>
          {t(onScene === undefined ? 'decision.map' : 'decision.scene')}
        </Button>
        <PartIcon kind="kube-scheduler" size={24} />
        <h2 data-subject={pod}>{t('decision.title', { object: name })}</h2>
        {cycle && <p>{asksText(t, cycle)}</p>}
        {cycles.length > 1 && <Tries cycles={cycles} attempt={attempt} />}
        <DecisionBranches pod={pod} step={cycle?.checks[at]} />
        {cycle && !trying && <WhatIfCommands pod={pod} cycle={cycle} />}
      </header>
      {failure !== '' && (
        <p className={css.failure} role="alert">
          {failure}
        </p>
      )}
      {trying ? (
        <p className={css.empty} role="status">
          {t('decision.whatIf.working')}
        </p>
      ) : cycle === undefined || at < 0 ? (
        <NotYet name={name} first={cycles[0]} />
      ) : (
        <Decided shown={{ cycle, at }} pod={pod} attempt={attempt} onWhatIf={tryOut} />
      )}
    </section>
  );
}

function asksText(t: Translate, { decision: { asks } }: SchedulingCycle): string {
  const cpu = milliCpuToCores(asks.milliCpu);
  const memory = formatMemory(asks.memoryInBytes);
  if (asks.milliCpu > 0 && asks.memoryInBytes > 0) return t('decision.asks.both', { cpu, memory });
  if (asks.milliCpu > 0) return t('decision.asks.cpu', { cpu });
  return asks.memoryInBytes > 0 ? t('decision.asks.memory', { memory }) : t('decision.asks.nothing');
}

/** Has a decision made again; meanwhile the table would only show the way back. */
function useWhatIf(pod: string) {
  const t = useText();
  const session = useSession();
  const [trying, setTrying] = useState(false);
  const [failure, setFailure] = useState('');
  const tryOut = async (whatIf: WhatIf): Promise<void> => {
    const name = podDisplayName(pod.replace(/^pods\//, ''));
    setTrying(true);
    setFailure('');
    try {
      const branch = t('decision.whatIf.branch', {
        pod: name,
        what: t(`decision.whatIf.${whatIf.kind}.is`, { node: whatIf.node }),
      });
      const code = await tryWhatIf(session, pod, whatIf, branch);
      if (code !== null) setFailure(t(`decision.whatIf.${code}`, { pod: name }));
    } finally {
      setTrying(false);
    }
  };
  return { trying, failure, tryOut };
}

/** A Pod that fitted nowhere is tried again; every try can be looked at. */
function Tries({
  cycles,
  attempt,
}: {
  readonly cycles: readonly SchedulingCycle[];
  readonly attempt: number;
}) {
  const t = useText();
  const session = useSession();
  const go = (to: number) => {
    const cycle = cycles[to];
    if (cycle === undefined) return;
    session.playhead.pause();
    session.playhead.seek(cycleStartUs(cycle));
  };
  return (
    <span className={css.tries}>
      <IconButton
        icon={ChevronLeft}
        label={t('decision.try.before')}
        disabled={attempt <= 0}
        onClick={() => go(attempt - 1)}
      />
      {t('decision.try', { attempt: attempt + 1, count: cycles.length })}
      <IconButton
        icon={ChevronRight}
        label={t('decision.try.after')}
        disabled={attempt >= cycles.length - 1}
        onClick={() => go(attempt + 1)}
      />
    </span>
  );
}

/** The playhead is before the decision, or there is none. */
function NotYet({ name, first }: { readonly name: string; readonly first: SchedulingCycle | undefined }) {
  const t = useText();
  const session = useSession();
  const go = (cycle: SchedulingCycle) => {
    session.playhead.pause();
    session.playhead.seek(cycleStartUs(cycle));
  };
  return (
    <div className={css.empty}>
      <p>{t('decision.notYet', { pod: name })}</p>
      {first && <Button onClick={() => go(first)}>{t('decision.toBegin')}</Button>}
    </div>
  );
}

interface DecidedProps {
  readonly shown: DecisionProgress;
  readonly pod: string;
  readonly attempt: number;
  readonly onWhatIf: (whatIf: WhatIf) => Promise<void>;
}

function Decided({ shown, pod, attempt, onWhatIf }: DecidedProps) {
  const branch = useSessionState((state) => state.branch);
  const key = guessKey(branch, pod, attempt);
  return (
    <>
      <StoryTable shown={shown} guessKey={key} onWhatIf={onWhatIf} />
      <Ending shown={shown} guessKey={key} />
    </>
  );
}

/** What is to be said when it is over: of the guess, and of what comes now. */
function Ending({ shown, guessKey: key }: { readonly shown: DecisionProgress; readonly guessKey: string }) {
  const t = useText();
  const session = useSession();
  const guess = useGuess(key);
  const { decision } = shown.cycle;
  const waits = checkProgressOf(shown, 'waits') !== 'later';
  const told = waits || checkProgressOf(shown, 'winner', '', decision.chosen) !== 'later';
  const said = told ? guessFeedback(decision, guess) : null;
  // A replay closes the decision by itself.
  const isReplay = useSessionState((state) => state.replay !== null);
  const bound = !isReplay && checkOf(shown)?.kind === 'bound';
  if (said === null && !waits && !bound) return null;
  return (
    <div className={css.ending}>
      {said && (
        <p role="status">
          <PartIcon kind="action" size={18} /> {t.say(said)}
        </p>
      )}
      {waits && <UnschedulableNote decision={decision} />}
      {bound && (
        <p>
          {t('decision.over')}{' '}
          <Button onClick={() => session.set({ inside: null })}>{t('decision.map')}</Button>
        </p>
      )}
    </div>
  );
}
