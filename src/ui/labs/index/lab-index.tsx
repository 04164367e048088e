/** The index of Labs mode: featured entries, all labs or the exam coverage, and the details of the selected one. */
import './texts.ts';
import { ClipboardCheck, ClipboardList, PencilLine, Search } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { labCards } from '../../../labs/catalog.ts';
import { EXAMS } from '../../../labs/competencies.ts';
import { LAB_KINDS } from '../../../labs/format/lab.ts';
import { parseMockExam } from '../../../labs/exams.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { ProgressFooter } from '../../learn/index/progress-footer.tsx';
import { useIsNarrow } from '../../learn/index/use-is-narrow.ts';
import { useSession } from '../../session/hooks.ts';
import { ensureCluster } from '../../session/places/navigator.ts';
import {
  LAB_PROGRESS_FILE_NAME,
  readLabProgressFile,
  serializeLabProgress,
} from '../progress/progress-file.ts';
import { isPassed, type LabProgress } from '../progress/progress.ts';
import { addLabProgress, clearLabProgress, labProgress, PROGRESS_KEY } from '../progress/store.ts';
import { openLabsPage, showError } from '../state/actions.ts';
import { type SavedRun, useSavedRuns } from '../state/saved-runs.ts';
import { useStorageFailure } from '../state/storage-warning.tsx';
import { Coverage } from './coverage.tsx';
import { ExamDetails } from './exam-details.tsx';
import { Featured } from './featured.tsx';
import { filterLabs, type LabFilter, listedLabs, nextLab, NO_FILTER } from './find-labs.ts';
import { LabDetails } from './lab-details.tsx';
import css from './lab-index.module.css';
import { LabList } from './lab-list.tsx';
import { EXAM_PARAMETER } from './mock-exam.ts';
import type { Selection } from './selection.ts';

const VIEWS = ['labs', 'coverage'] as const;
const EXAM_OPTIONS = EXAMS.map((id) => ({ id, label: id.toUpperCase() }));

/** A link to a mock exam selects it. It does not start it, because the clock would be running. */
function useSelection(progress: LabProgress) {
  const session = useSession();
  const [linked] = useState(() => new URLSearchParams(location.search).get(EXAM_PARAMETER));
  const [chosen, choose] = useState<Selection | undefined>(() => {
    const mockExam = parseMockExam(linked ?? '');
    return mockExam && { kind: 'exam', mockExam, place: mockExam.exam };
  });
  useEffect(() => {
    if (linked === null) return;
    const url = new URL(location.href);
    url.searchParams.delete(EXAM_PARAMETER);
    history.replaceState(history.state, '', url);
    const text = { code: 'labs.exam.badLink', params: { value: linked.slice(0, 40) } };
    if (parseMockExam(linked) === undefined) showError(session, { text, problems: [] });
  }, [session, linked]);
  const id = (nextLab(listedLabs, progress) ?? listedLabs[0])?.id ?? '';
  const selection: Selection = chosen ?? { kind: 'lab', id, place: 'next' };
  return [selection, choose] as const;
}

interface Props {
  /** Opens a chosen file as if it were dropped, or returns false. */
  readonly openIfPageFile: (file: File) => Promise<boolean>;
}

/** Waits for storage, because the saved work decides what is selected and offered. */
export function LabIndex({ openIfPageFile }: Props) {
  const runs = useSavedRuns();
  const isLoaded = labProgress.useIsLoaded();
  return runs !== undefined && isLoaded ? <LoadedIndex openIfPageFile={openIfPageFile} runs={runs} /> : null;
}

/** Outlives the list, so that a student who returns from a lab finds the same selection. */
const filterStore = createStore<LabFilter>(() => NO_FILTER);
const setFilter = (filter: LabFilter): void => filterStore.setState(filter);

function LoadedIndex({ runs, openIfPageFile }: Props & { readonly runs: readonly SavedRun[] }) {
  const t = useText();
  const progress = labProgress.use();
  const isNarrow = useIsNarrow();
  const [view, setView] = useState<(typeof VIEWS)[number]>('labs');
  const filter = useStore(filterStore);
  const [selection, select] = useSelection(progress);
  const found = filterLabs(listedLabs, filter, progress, t);
  const exam = filter.exam === 'all' ? 'cka' : filter.exam;
  const details = <Details selection={selection} progress={progress} runs={runs} onSelect={select} />;
  const choice = { progress, selection, onSelect: select, inlineDetails: isNarrow && details };
  return (
    <div className={css.index}>
      <div className={css.main}>
        <h2 className="unseen">{t('labs.title')}</h2>
        <Featured runs={runs} {...choice} />
        <div className={css.toolbar}>
          <SegmentedControl
            label={t('labs.view')}
            value={view}
            options={VIEWS.map((id) => ({ id, label: t(`labs.view.${id}`) }))}
            onChange={setView}
          />
          {view === 'labs' ? (
            <Filters filter={filter} count={found.length} onChange={setFilter} />
          ) : (
            <SegmentedControl
              label={t('index.exam')}
              value={exam}
              options={EXAM_OPTIONS}
              onChange={(other) => setFilter({ ...filter, exam: other })}
            />
          )}
        </div>
        {view === 'labs' ? (
          <LabList {...choice} cards={found} onClear={() => setFilter(NO_FILTER)} />
        ) : (
          <Coverage {...choice} exam={exam} />
        )}
        {isNarrow && <ForTeachers />}
        <SavedLabProgress openIfPageFile={openIfPageFile} progress={progress} />
      </div>
      {!isNarrow && (
        <div className={css.side}>
          {details}
          <ForTeachers />
        </div>
      )}
    </div>
  );
}

function Details({
  selection,
  progress,
  runs,
  onSelect,
}: {
  readonly selection: Selection;
  readonly progress: LabProgress;
  readonly runs: readonly SavedRun[];
  readonly onSelect: (selection: Selection) => void;
}): ReactNode {
  if (selection.kind === 'exam')
    return (
      <ExamDetails
        mockExam={selection.mockExam}
        progress={progress}
        runs={runs}
        onChange={(mockExam) => onSelect({ ...selection, mockExam })}
      />
    );
  const card = labCards.find(({ id }) => id === selection.id);
  return card && <LabDetails card={card} progress={progress} runs={runs} />;
}

function Filters({
  filter,
  count,
  onChange,
}: {
  readonly filter: LabFilter;
  readonly count: number;
  readonly onChange: (filter: LabFilter) => void;
}) {
  const t = useText();
  const all = { id: 'all', label: t('labs.all') } as const;
  return (
    <search className={css.filters}>
      <label className={css.search}>
        <Search size={16} strokeWidth={1.75} aria-hidden />
        <input
          type="search"
          aria-label={t('labs.search')}
          placeholder={t('labs.search')}
          value={filter.query}
          onChange={(event) => onChange({ ...filter, query: event.target.value })}
        />
      </label>
      <SegmentedControl<LabFilter['exam']>
        label={t('index.exam')}
        value={filter.exam}
        options={[all, ...EXAM_OPTIONS]}
        onChange={(exam) => onChange({ ...filter, exam })}
      />
      <SegmentedControl<LabFilter['kind']>
        label={t('labs.kind')}
        value={filter.kind}
        options={[all, ...LAB_KINDS.map((id) => ({ id, label: t(`labs.kind.${id}`) }))]}
        onChange={(kind) => onChange({ ...filter, kind })}
      />
      <label className={css.toggle}>
        <input
          type="checkbox"
          checked={filter.hidesPassed}
          onChange={(event) => onChange({ ...filter, hidesPassed: event.target.checked })}
        />
        {t('labs.hidePassed')}
      </label>
      <span className="unseen" role="status">
        {t('labs.count', { n: count })}
      </span>
    </search>
  );
}

function ForTeachers() {
  const t = useText();
  const session = useSession();
  const makeLab = () => {
    ensureCluster(session);
    session.set({ overlay: 'lab-maker' });
  };
  return (
    <nav className={css.teachers} aria-label={t('labs.teachers')}>
      <h3>{t('labs.teachers')}</h3>
      <Button look="quiet" icon={ClipboardList} onClick={() => openLabsPage(session, 'assignments')}>
        {t('labs.teachers.assignment')}
      </Button>
      <Button look="quiet" icon={ClipboardCheck} onClick={() => openLabsPage(session, 'grading')}>
        {t('labs.teachers.grading')}
      </Button>
      <Button look="quiet" icon={PencilLine} onClick={makeLab}>
        {t('shell.makeLab')}
      </Button>
    </nav>
  );
}

function SavedLabProgress({ progress, openIfPageFile }: Props & { readonly progress: LabProgress }) {
  const t = useText();
  const isUnsaved = useStorageFailure([PROGRESS_KEY]) !== undefined;
  const importText = (text: string) => {
    const imported = readLabProgressFile(text);
    addLabProgress(imported);
    return { code: 'labs.imported', params: { n: Object.keys(imported.labs).length } };
  };
  const n = listedLabs.filter(({ id }) => isPassed(progress, id)).length;
  return (
    <ProgressFooter
      progress={progress}
      summary={t('labs.passedCount', { n, total: listedLabs.length })}
      isEmpty={Object.keys(progress.labs).length + progress.exams.length === 0}
      isUnsaved={isUnsaved}
      fileName={LAB_PROGRESS_FILE_NAME}
      serialize={serializeLabProgress}
      openIfPageFile={openIfPageFile}
      onImport={importText}
      onClear={clearLabProgress}
      onRestore={addLabProgress}
    />
  );
}
