/** The three hints of a task. An opened hint follows the cluster: it is always about the first unsolved problem. */
import './texts.ts';
import { ChevronDown, ChevronUp, Lightbulb, Lock } from 'lucide-react';
import { type MouseEvent, useEffect, useRef, useState } from 'react';
import { HINT_COSTS } from '../../../labs/attempt.ts';
import type { Lab, LabProblem } from '../../../labs/format/lab.ts';
import { Button, IconButton } from '../../kit/button.tsx';
import { focusRegion } from '../../kit/focus-region.ts';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { useDiagnosis } from '../../widgets/diagnosis/use-diagnosis.ts';
import { openHint } from '../state/actions.ts';
import { checkLab } from '../state/check-lab.ts';
import type { LabTask } from '../state/store.ts';
import { fixedCheckOf, rankChains } from './findings.ts';
import { HINT_NAMES, HintContent } from './hint-content.tsx';
import css from './hints.module.css';

/** Undefined once every problem is fixed. A lab with several is checked again after each round of live checks. */
function useOpenProblem(lab: Lab, live: LabTask['live'], isNeeded: boolean): LabProblem | undefined {
  const session = useSession();
  const [openId, setOpenId] = useState(lab.problems[0]?.id);
  useEffect(() => {
    if (!isNeeded || live.length === 0) return;
    const atUs = Math.floor(Math.min(session.playhead.playedToUs, session.trace.frontierUs));
    const request = { checks: lab.problems.map(fixedCheckOf), startUs: lab.startUs, atUs, isFinal: false };
    checkLab(session, request).then(
      (results) => setOpenId(results.find(({ passed }) => !passed)?.id),
      // The session reports an engine failure itself.
      () => undefined,
    );
  }, [session, lab, live, isNeeded]);
  return lab.problems.find(({ id }) => id === openId);
}

export function Hints({ task }: { readonly task: LabTask }) {
  const t = useText();
  const { lab, live, attempt, grade } = task;
  const { hints: opened, isSubmitted } = attempt;
  const isActive = opened > 0 && !isSubmitted;
  const hasSeveral = lab.problems.length > 1;
  const open = useOpenProblem(lab, live, isActive && hasSeveral);
  // The checks of Submit can fail while nothing is left to see, so the hints never go blank.
  const problem = open ?? lab.problems.at(-1);
  const chains = rankChains(useDiagnosis(isActive), problem);
  // After each Submit, the failed checks get the room.
  const [choice, setChoice] = useState({ grade, isFolded: false });
  const isFolded = isActive && (choice.grade !== grade || choice.isFolded);
  const list = useRef<HTMLOListElement>(null);
  const reveal = ({ detail: clicks }: MouseEvent) => {
    // The next hint's button may move under the pointer, and a double click must not pay for that one too.
    if (clicks > 1) return;
    openHint();
    setChoice({ grade, isFolded: false });
    // The button disappears, so the focus moves to the hint.
    requestAnimationFrame(() => {
      const item = list.current?.querySelectorAll<HTMLElement>(':scope > li')[opened];
      focusRegion(item ?? null);
      item?.scrollIntoView({ block: 'start' });
      // Where the hints are docked at the bottom, the panel can show the task again.
      const section = list.current?.closest('section');
      if (section && getComputedStyle(section).position === 'sticky')
        section.parentElement?.scrollTo({ top: 0 });
    });
  };
  if (isSubmitted || problem === undefined) return null;
  return (
    <section className={css.hints} data-docked={isActive} aria-labelledby="lab-hints">
      <header>
        <h3 id="lab-hints">{t('hints.title')}</h3>
        <p>{t('hints.used', { n: opened, total: HINT_COSTS.length })}</p>
        {isActive && (
          <IconButton
            icon={isFolded ? ChevronUp : ChevronDown}
            label={t(isFolded ? 'hints.expand' : 'hints.collapse')}
            aria-expanded={!isFolded}
            onClick={() => setChoice({ grade, isFolded: !isFolded })}
          />
        )}
      </header>
      {isActive && hasSeveral && !isFolded && (
        <p className={css.note}>
          {t(`hints.${open ? 'several' : 'allFixed'}${lab.kind === 'build' ? '.build' : ''}`)}
        </p>
      )}
      <ol ref={list} hidden={isFolded}>
        {HINT_NAMES.map((name, i) => {
          const cost = t('hints.cost', { n: HINT_COSTS[i] ?? 0 });
          const Icon = i < opened ? Lightbulb : Lock;
          return (
            <li key={name} data-open={i < opened} tabIndex={-1}>
              <Icon size={16} strokeWidth={1.75} aria-hidden />
              <h4>{t(`hints.${name}`)}</h4>
              {i < opened ? (
                <>
                  <span className={css.cost}>{cost}</span>
                  <HintContent name={name} problem={problem} chains={chains} task={task} />
                </>
              ) : (
                <Button
                  size="small"
                  disabled={i > opened}
                  title={i > opened ? t('hints.inOrder') : undefined}
                  aria-label={`${t('hints.show')} ${cost}: ${t(`hints.${name}`)}`}
                  onClick={reveal}
                >
                  {t('hints.show')} <span className={css.cost}>{cost}</span>
                </Button>
              )}
            </li>
          );
        })}
      </ol>
    </section>
  );
}
