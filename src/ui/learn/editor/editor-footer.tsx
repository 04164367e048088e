import { LockKeyhole } from 'lucide-react';
import { type MouseEvent, useCallback, useMemo } from 'react';
import { useStore } from 'zustand';
import type { FileProblem } from '../../../base/schema/file-problem.ts';
import type { LessonDraft } from '../../../lessons/format/lesson-draft.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { saveFile } from '../../kit/save-file.ts';
import { customLessonId, customLessons } from '../../lesson-state/custom-lessons.ts';
import { previewedLesson } from '../../lesson-state/previewed-lesson.ts';
import { useSession } from '../../session/hooks.ts';
import { surveyRun } from '../../session/survey-run.ts';
import { ExportContents } from '../../widgets/export-contents/export-contents.tsx';
import { type ExportState, useExport } from '../../widgets/export-contents/use-export.ts';
import { StorageNote } from '../../widgets/storage-notice/storage-note.tsx';
import { draftStore, undoEdit } from './draft-storage.ts';
import { exportLesson, recordOfDraft } from './export-lesson.ts';
import css from './lesson-editor.module.css';
import { importLessonFile, openLessonFile } from './open-lesson.ts';

interface Props {
  readonly name: string;
  readonly draft: LessonDraft;
  /** The draft's own text, with everything in it. */
  readonly content: string;
  /** What the file's reader refuses. */
  readonly broken: readonly FileProblem[];
  /** The number of problems that are shown beside their fields. */
  readonly count: number;
  readonly warningCount: number;
}

function showFirstProblem({ currentTarget }: MouseEvent): void {
  const editor = currentTarget.closest(`.${css.lessonEditor}`);
  editor?.querySelector(`.${css.problem}`)?.scrollIntoView({ block: 'center' });
}

function useDraftExport(draft: LessonDraft): ExportState {
  const session = useSession();
  // As text, so that an edit which changes no command needs no replay.
  const record = useMemo(() => JSON.stringify(recordOfDraft(draft)), [draft]);
  return useExport(
    useCallback(
      () =>
        surveyRun(session, { record: JSON.parse(record) as ReturnType<typeof recordOfDraft>, untilUs: 0 }),
      [session, record],
    ),
  );
}

/** Says whether the draft is a valid lesson, and previews or saves it. */
export function EditorFooter({ name, draft, content, broken, count, warningCount }: Props) {
  const t = useText();
  const session = useSession();
  const isUnsaved = useStore(draftStore, (state) => state.isUnsaved);
  const canUndo = useStore(draftStore, (state) => state.undoable.length > 0);
  const isSound = count === 0 && broken.length === 0;
  const verdict =
    warningCount > 0
      ? t('maker.warnings.count', { n: warningCount })
      : t('maker.sound', { address: `?lesson=${name}` });
  const preview = () => {
    previewedLesson.setState(customLessonId(name));
    void openLessonFile(session, name, content);
  };
  const state = useDraftExport(draft);
  const exported = useMemo(
    () => state.exported && exportLesson(draft, state.exported),
    [draft, state.exported],
  );
  const save = (file: string) => {
    saveFile(name, file);
    // Playlists and the list of lessons play the copy that was opened last.
    const opened = customLessons().find(({ card }) => card.id === customLessonId(name));
    if (isSound && opened !== undefined) importLessonFile(session, name, file, opened.from);
  };
  return (
    <div className={css.foot}>
      <ExportContents isFolded {...state} />
      {!isUnsaved && <StorageNote />}
      {isUnsaved && (
        <p className={css.problem} role="alert">
          {t('maker.unsaved')}
        </p>
      )}
      {count === 0 && broken.length > 0 && <p className={css.problem}>{t('maker.broken.help')}</p>}
      <Button look="primary" disabled={!isSound} onClick={preview}>
        {t('maker.try')}
      </Button>
      <Button disabled={exported === undefined} onClick={() => exported !== undefined && save(exported)}>
        {t('maker.save')}
      </Button>
      {(state.error !== undefined || (exported !== undefined && exported !== content)) && (
        <Button
          look="quiet"
          icon={LockKeyhole}
          title={t('share.savePrivate.hint')}
          onClick={() => saveFile(name.replace(/lesson$/, 'private.lesson'), content)}
        >
          {t('share.savePrivate')}
        </Button>
      )}
      {canUndo && <Button onClick={undoEdit}>{t('maker.undo')}</Button>}
      <span role="status">
        {isSound ? (
          verdict
        ) : count > 0 ? (
          <button type="button" className={css.toProblem} onClick={showFirstProblem}>
            {t('maker.problems', { n: count })}
          </button>
        ) : (
          broken.map(({ line, text }) => t('maker.broken', { line, text })).join(' · ')
        )}
      </span>
    </div>
  );
}
