/** The row above the list: the next lab, Random incident, the mock exams, and the runs to return to. */
import { Dices, Flag, History, type LucideIcon, Timer } from 'lucide-react';
import { useState } from 'react';
import { labCards } from '../../../labs/catalog.ts';
import { EXAMS } from '../../../labs/competencies.ts';
import { RANDOM_INCIDENT, latestExam } from '../../../labs/exams.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { startRun } from '../state/actions.ts';
import { randomSeed } from '../state/run.ts';
import { actionCountOf, isUnfinished, type SavedRun } from '../state/saved-runs.ts';
import { listedLabs, nextLab } from './find-labs.ts';
import css from './lab-index.module.css';
import { mockExamTitle, runTitleOf } from './mock-exam.ts';
import type { ChoiceProps, Selection } from './selection.ts';

interface Entry {
  readonly icon: LucideIcon;
  readonly title: string;
  readonly note: string;
  readonly selection: Selection;
}

function useEntries({ progress }: ChoiceProps): readonly Entry[] {
  const t = useText();
  const [seed] = useState(randomSeed);
  const entries: Entry[] = [];
  const next = nextLab(listedLabs, progress);
  if (next !== undefined)
    entries.push({
      icon: Flag,
      title: t(Object.keys(progress.labs).length === 0 ? 'labs.startHere' : 'labs.next'),
      note: next.title[t.locale],
      selection: { kind: 'lab', id: next.id, place: 'next' },
    });
  const n = progress.incidents.length;
  if (labCards.some(({ id }) => id === RANDOM_INCIDENT))
    entries.push({
      icon: Dices,
      title: t('labs.incident'),
      note: n === 0 ? t('labs.incident.note') : t('labs.incident.count', { n }),
      selection: { kind: 'lab', id: RANDOM_INCIDENT, place: 'incident' },
    });
  for (const exam of EXAMS) {
    const percents = progress.exams.filter((result) => result.exam === exam).map(({ percent }) => percent);
    entries.push({
      icon: Timer,
      title: mockExamTitle(t, { exam }),
      note:
        percents.length === 0 ? t('labs.exam.note') : t('labs.exam.best', { percent: Math.max(...percents) }),
      selection: { kind: 'exam', mockExam: latestExam(exam, seed), place: exam },
    });
  }
  return entries;
}

/** The selected entry has nothing left to show, so it points to what comes next. */
const focusStart = (): void => document.querySelector<HTMLElement>('[data-start-selected]')?.focus();

export function Featured({ runs, ...props }: ChoiceProps & { readonly runs: readonly SavedRun[] }) {
  const { selection: selected, onSelect, inlineDetails } = props;
  const entries = useEntries(props);
  return (
    <div className={css.featured}>
      {runsToReturnTo(runs).map((saved) => (
        <ReturnToRun key={saved.key} saved={saved} />
      ))}
      <div className={css.entries}>
        {entries.map(({ icon: Icon, title, note, selection }) => (
          <button
            key={selection.place}
            type="button"
            aria-current={selection.place === selected.place}
            onClick={() => (selection.place === selected.place ? focusStart() : onSelect(selection))}
          >
            <Icon size={20} strokeWidth={1.75} aria-hidden />
            <strong>{title}</strong>
            <span>{note}</span>
          </button>
        ))}
      </div>
      {entries.some(({ selection }) => selection.place === selected.place) && inlineDetails}
    </div>
  );
}

/**
 * A running clock matters more than a later practice run. Assignments and open mock exams are listed nowhere
 * else, and the latest finished assignment may still have to be handed in.
 */
function runsToReturnTo(runs: readonly SavedRun[]): readonly SavedRun[] {
  const open = runs.filter(isUnfinished);
  const first =
    open.find(({ deadlineInMs }) => (deadlineInMs ?? 0) > Date.now()) ??
    open.find(({ tasks }) => tasks.some(({ attempt }) => attempt.actions.length > 0));
  const assignments = runs.filter(({ run }) => run.handIn !== undefined);
  const finished = assignments.find((saved) => !isUnfinished(saved));
  const exams = open.filter((saved) => saved.run.mockExam !== undefined && actionCountOf(saved) > 0);
  return [...new Set([first, ...exams, ...assignments.filter(isUnfinished), finished])].filter(
    (saved) => saved !== undefined,
  );
}

function ReturnToRun({ saved }: { readonly saved: SavedRun }) {
  const t = useText();
  const session = useSession();
  const { run } = saved;
  const isOpen = isUnfinished(saved);
  const [first] = run.labs;
  const card = labCards.find(({ id }) => id === first?.id && first.source === undefined);
  return (
    <p className={css.unfinished}>
      <History size={16} strokeWidth={1.75} aria-hidden />
      <span>
        {t(isOpen ? 'labs.unfinished' : 'labs.finished', {
          title: runTitleOf(t, run) || (card?.title[t.locale] ?? first?.id ?? ''),
        })}
      </span>
      <Button size="small" onClick={() => void startRun(session, run)}>
        {t(isOpen ? 'labs.continue' : 'labs.showResults')}
      </Button>
    </p>
  );
}
