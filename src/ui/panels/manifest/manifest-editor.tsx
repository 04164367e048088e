import './editor-texts.ts';
import { undo } from '@codemirror/commands';
import type { EditorView } from '@codemirror/view';
import { type ComponentProps, type KeyboardEvent, type RefObject, useMemo, useRef, useState } from 'react';
import { useText } from '../../kit/i18n.ts';
import type { LinkMark } from '../../objects/preview/draft-store.ts';
import { fileEditsOf, saveInLab } from '../../session/file-edits.ts';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import { lessonOf } from '../../session/place.ts';
import { resolvePath } from '../../widgets/manifest/command-files.ts';
import { selectFile } from '../../widgets/manifest/open-in-editor.ts';
import { ApplyDetails } from './apply-details.tsx';
import { applyTargetOf } from './apply-target.ts';
import { issuesInServerError, type ManifestObject, withResourceVersion } from './check-manifest.ts';
import { FileBar } from './file-bar.tsx';
import { FileForm, type FileOperation } from './file-form.tsx';
import { FileNotices } from './file-notices.tsx';
import { baseNameOf, directoryOf } from './file-rows.ts';
import { FileText } from './file-text.tsx';
import { type FileStatus, FileTree } from './file-tree.tsx';
import type { ManifestIssue } from './manifest-issue.ts';
import css from './manifest.module.css';
import { refusalMarksOf } from './refusal-marks.ts';
import { useApply } from './use-apply.ts';
import { type CheckedFile, useChecks } from './use-checks.ts';
import { type EditorFiles, useEditorFiles } from './use-editor-files.ts';

/** Edits the terminal's files. A manifest has the server's own checks at its lines, and can be applied. */
export function ManifestEditor() {
  const scope = useSessionState((state) => `${state.guest} ${lessonOf(state)}`);
  return <Editor key={scope} />;
}

function statusesOf(checked: readonly CheckedFile[]): ReadonlyMap<string, FileStatus> {
  return new Map(
    checked.flatMap(({ path, check, warnings, links }): readonly (readonly [string, FileStatus])[] => {
      if (check.issues.length > 0 || links.some(({ isError }) => isError)) return [[path, 'problem']];
      return warnings.length + links.length > 0 ? [[path, 'warning']] : [];
    }),
  );
}

function Editor() {
  const t = useText();
  const session = useSession();
  const edits = fileEditsOf(session);
  const files = useEditorFiles();
  const { openPath, paths, texts, root } = files;
  const viewRef = useRef<EditorView | null>(null);
  const [isAlone, setAlone] = useState(false);
  const [operation, setOperation] = useState<FileOperation | null>(null);
  /** In a narrow pane, the tree covers the file until one is chosen. */
  const [treeShownAt, setTreeShownAt] = useState<string | null>(null);
  const target = useMemo(
    () => applyTargetOf(openPath, paths, texts, isAlone),
    [openPath, paths, texts, isAlone],
  );
  const applying = useApply(files, target);
  const found = useChecks(files, target);
  const checked = useMemo(
    () =>
      found.map(({ check, ...file }) => ({
        ...file,
        check: { ...check, issues: [...check.issues, ...issuesInServerError(applying.errors, check)] },
      })),
    [found, applying.errors],
  );
  const takeVersion = (object: ManifestObject, version: string) => {
    const file = checked.find(({ check }) => check.objects.includes(object));
    if (file !== undefined) edits.write(file.path, withResourceVersion(file.text, object, version));
  };
  const saveOnKey = (event: KeyboardEvent) => {
    if (event.key !== 's' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    void edits.save();
  };
  if (!files.isKnown) return <p className={css.message}>{t('shell.loading')}</p>;
  return (
    <Pane onKeyDown={saveOnKey} onBlur={() => saveInLab(session)}>
      <div className={css.layout} data-shows-tree={treeShownAt === openPath}>
        <FileTree
          files={files}
          statuses={statusesOf(checked)}
          onOpen={(path) => {
            selectFile(session, { path });
            setTreeShownAt(null);
            setOperation(null);
          }}
          onNewFile={() => {
            setOperation({ kind: 'create', path: openPath.startsWith(root) ? directoryOf(openPath) : root });
            setTreeShownAt(null);
          }}
        />
        <div className={css.top}>
          {operation === null ? (
            <FileBar
              {...{ files, target, applying, isAlone }}
              onAlone={setAlone}
              onUndo={() => viewRef.current && undo(viewRef.current)}
              onOperation={setOperation}
              onShowTree={() => setTreeShownAt(openPath)}
            />
          ) : (
            <FileForm key={operation.kind} {...{ operation, files }} onClose={() => setOperation(null)} />
          )}
          <FileNotices path={openPath} text={texts[openPath] ?? ''} />
        </div>
        <OpenFile viewRef={viewRef} files={files} file={checked.find(({ path }) => path === openPath)} />
        {target !== undefined && (
          <ApplyDetails {...{ target, checked, openPath, applying }} onVersion={takeVersion} />
        )}
      </div>
    </Pane>
  );
}

/** Apart from the rest, because it renders whenever the playhead moves. */
function Pane(props: Pick<ComponentProps<'section'>, 'children' | 'onKeyDown' | 'onBlur'>) {
  const t = useText();
  const us = useSessionState((state) => state.playheadUs);
  return <section className={css.pane} aria-label={t('panels.manifest')} data-t={us} {...props} />;
}

/** The broken links and the refused lines. The list stays the same until one of them changes. */
function useMarks(file: CheckedFile | undefined): readonly LinkMark[] {
  const t = useText();
  const edits = fileEditsOf(useSession());
  const manifests = useAtPlayhead(() => edits.terminal?.manifests);
  const serialized = useMemo(() => {
    const refused = file && manifests ? refusalMarksOf(file, manifests, (text) => t.say(text)) : [];
    return JSON.stringify([...(file?.links ?? []), ...refused]);
  }, [file, manifests, t]);
  return useMemo(() => JSON.parse(serialized) as readonly LinkMark[], [serialized]);
}

interface OpenFileProps {
  readonly viewRef: RefObject<EditorView | null>;
  readonly files: EditorFiles;
  readonly file: CheckedFile | undefined;
}

function OpenFile({ viewRef, files, file }: OpenFileProps) {
  const t = useText();
  const session = useSession();
  const edits = fileEditsOf(session);
  const { openPath: path, root, texts } = files;
  const text = texts[path];
  // Typing is based on the version on screen, also while a newer one is being read.
  const [seen, setSeen] = useState({ path: '', version: '' });
  const version = edits.versionAt(path);
  if (text !== undefined && (seen.path !== path || seen.version !== version)) setSeen({ path, version });
  const diagnostics = useMemo(() => {
    const markOf = (isWarning: boolean) => (issue: ManifestIssue) => ({
      ...issue.position,
      message: t.say(issue.text).replaceAll('`', ''),
      isWarning,
    });
    return [...(file?.check.issues ?? []).map(markOf(false)), ...(file?.warnings ?? []).map(markOf(true))];
  }, [file, t]);
  const marks = useMarks(file);
  const name = baseNameOf(path);
  const isOmitted = files.omitted.includes(path);
  const message = isOmitted ? 'editor.omitted' : text?.includes('\0') ? 'editor.binary' : undefined;
  return (
    <>
      {message !== undefined && <p className={css.message}>{t(message, { name })}</p>}
      {seen.path !== '' && (
        <FileText
          viewRef={viewRef}
          path={seen.path}
          text={seen.path === path && message === undefined ? text : undefined}
          isHidden={seen.path !== path || message !== undefined}
          label={file === undefined ? t('editor.label', { name }) : t('panels.manifest.label')}
          isManifest={file !== undefined}
          diagnostics={diagnostics}
          links={marks}
          onChange={(next) => {
            edits.write(seen.path, next, text === undefined ? seen.version : undefined);
            selectFile(session, { path: seen.path });
          }}
          onOpen={(other) => selectFile(session, { path: resolvePath(other.path, root), line: other.line })}
        />
      )}
    </>
  );
}
