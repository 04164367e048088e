/** The student's commands above one time axis, and the root causes below it. */
import { failedChecksOf, hasEarnedPoints } from '../../../labs/attempt.ts';
import { measureText } from '../../diagram/measure-text.ts';
import { ChartLabel } from '../../diagram/svg-text.tsx';
import { useText } from '../../kit/i18n.ts';
import { useWidth } from '../../kit/resize.ts';
import { StatusShape } from '../../kit/status-glyph.tsx';
import { formatTime } from '../player/format-time.ts';
import { LabLine } from '../state/lab-text.tsx';
import { useTask } from '../state/store.ts';
import { layOutCards } from './card-layout.ts';
import css from './debrief.module.css';
import { commandText, outcomeText, type Verdict } from './outcome-text.ts';
import { type DebriefFacts, isEmphasized, type Outcome, type ProblemHistory } from './outcomes.ts';

const RANKS: Readonly<Record<Outcome, number>> = {
  fixed: 0,
  revealed: 0,
  changed: 1,
  'no-effect': 2,
  failed: 3,
  read: 3,
  ran: 3,
};

// In px.
const FIRST_X = 20;
/** The axis continues after the last command, so that the repaired state has room for its label. */
const TAIL_WIDTH = 190;
const CARD_WIDTH_MAX = 176;
const STEM_HEIGHT = 17;
const AXIS_Y = 32;

export function Timeline({ facts, verdict }: { readonly facts: DebriefFacts; readonly verdict: Verdict }) {
  const t = useText();
  const { ref, width } = useWidth<HTMLDivElement>(800);
  const { commands, problems } = facts;
  const { lab } = verdict;
  const spanInUs = Math.max(1, ...commands.map(({ actsAtUs }) => actsAtUs - lab.startUs));
  const lastX = width - Math.min(TAIL_WIDTH, width / 3);
  const marks = commands.map((command) => {
    const sinceStartInUs = command.actsAtUs - lab.startUs;
    const note = outcomeText(t, command, verdict);
    const content = Math.max(
      measureText(commandText(t, command, 'short'), { size: 12, isMono: true }),
      measureText(note, { size: 12 }),
    );
    return {
      command,
      note,
      time: formatTime(sinceStartInUs / 1_000_000),
      x: FIRST_X + ((lastX - FIRST_X) * sinceStartInUs) / spanInUs,
      width: Math.min(CARD_WIDTH_MAX, Math.ceil(content) + 28),
      rank: RANKS[command.outcome],
      isKey: isEmphasized(command.outcome),
    };
  });
  const cards = layOutCards(marks, width).flatMap(({ index, ...place }) => {
    const mark = marks[index];
    return mark === undefined ? [] : [{ ...mark, ...place }];
  });
  return (
    <div className={css.timeline}>
      <h3>
        {t('debrief.commands')}
        {cards.length < marks.length && (
          <span>{t('debrief.shown', { n: cards.length, total: marks.length })}</span>
        )}
      </h3>
      <div ref={ref}>
        {marks.length === 0 && <p className={css.none}>{t('debrief.noCommands')}</p>}
        <ol className={css.cards}>
          {cards.map(({ command, note, left, width: cardWidth, isKey }) => (
            <li
              key={command.prompt.id}
              data-key={isKey}
              style={{ left, width: cardWidth }}
              title={`${commandText(t, command, 'whole')}\n${note}`}
            >
              <code>{commandText(t, command, 'short')}</code> <span>{note}</span>
            </li>
          ))}
        </ol>
        <svg className={css.axis} height={AXIS_Y + 14} aria-hidden>
          <line x2="100%" y1={AXIS_Y} y2={AXIS_Y} />
          {cards.map(({ command, stemX, x, time, isKey }) => (
            <g key={command.prompt.id} data-key={isKey}>
              <path d={`M${stemX} 0V${STEM_HEIGHT}L${x} ${AXIS_Y - 4}V${isKey ? AXIS_Y + 14 : AXIS_Y}`} />
              <ChartLabel x={stemX + 6} y={14} room={60} text={time} />
            </g>
          ))}
          {marks
            .toSorted((a, b) => b.rank - a.rank)
            .map(({ command, note, x, time, isKey }) => (
              <circle key={command.prompt.id} cx={x} cy={AXIS_Y} r={isKey ? 5 : 3.5} data-key={isKey}>
                <title>{`${time} ${commandText(t, command, 'whole')}\n${note}`}</title>
              </circle>
            ))}
        </svg>
      </div>
      <h3>{lab.kind === 'build' ? t('debrief.task') : t('debrief.causes', { n: problems.length })}</h3>
      <div className={css.causes}>
        {problems.map((history) => (
          <Cause
            key={history.problem.id}
            history={history}
            verdict={verdict}
            share={(marks[history.fixedBy]?.x ?? lastX) / width}
          />
        ))}
      </div>
    </div>
  );
}

function useFailedLabels(): string {
  const { locale } = useText();
  const task = useTask();
  const failed = task === undefined ? [] : failedChecksOf(task.lab, task.grade);
  return failed.map(({ label }) => label[locale]).join(' · ');
}

function useUnfinishedText(lab: Verdict['lab']): string {
  const t = useText();
  const grade = useTask()?.grade ?? null;
  if (lab.kind !== 'build') return t('debrief.notFixed');
  // With several steps, the points may be those of another one.
  const isPartlyDone = lab.problems.length === 1 && hasEarnedPoints(lab, grade);
  return t(isPartlyDone ? 'debrief.partlyDone' : 'debrief.notDone');
}

interface CauseProps {
  readonly history: ProblemHistory;
  readonly verdict: Verdict;
  /** Where on the axis it was fixed, from 0 to 1. */
  readonly share: number;
}

/** After an early fix there is no room for the cause before it, so the cause is written after it. */
function Cause({ history: { problem, isFixed }, verdict: { lab, stillFails }, share }: CauseProps) {
  const t = useText();
  const isBuild = lab.kind === 'build';
  const cause = problem.cause[t.locale] || lab.summary[t.locale] || lab.title[t.locale];
  const checks = useFailedLabels();
  const unfinished = useUnfinishedText(lab);
  const isEarly = isFixed && share < 0.4;
  const repaired = problem.fix[t.locale] || t(isBuild ? 'debrief.done' : 'debrief.repaired');
  const after = stillFails ? t('debrief.checksFail', { checks }) : repaired;
  const [before, now] = [isBuild ? 'pending' : 'failed', stillFails ? 'warning' : 'ready'] as const;
  return (
    <div className={css.cause}>
      <p data-status={before} data-early={isEarly} style={{ flex: isFixed ? `0 0 ${100 * share}%` : 1 }}>
        <StatusShape status={before} />
        {!isEarly && (
          <span>
            <LabLine text={cause} />
          </span>
        )}
        {!isFixed && <b>{unfinished}</b>}
      </p>
      {isFixed && (
        <p data-status={now}>
          <StatusShape status={now} />
          <span>
            <LabLine
              text={isEarly && problem.cause[t.locale] ? t('debrief.earlyFix', { after, cause }) : after}
            />
          </span>
        </p>
      )}
    </div>
  );
}
