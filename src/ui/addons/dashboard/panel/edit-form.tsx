import { useEffect, useMemo, useState } from 'react';
import type { DashboardView } from '../../../../protocol/addons/dashboard.ts';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { checkManifest } from '../../../panels/manifest/check-manifest.ts';
import { useYamlEditor } from '../../../panels/manifest/use-yaml-editor.ts';
import {
  goToDiagnostic,
  type EditorDiagnostic,
  showDiagnostics,
} from '../../../panels/manifest/yaml-editor.ts';
import css from './dashboard.module.css';
import { mergePatchBetween } from './edit-patch.ts';
import { ForbiddenNotice } from './forbidden.tsx';
import { KubectlCommand } from './kubectl-command.tsx';
import { kubectlEquivalent } from './kubectl-equivalents.ts';
import { useDashboardClick } from './use-dashboard.ts';

interface EditFormProps {
  readonly view: DashboardView;
  /** The object as it is now. */
  readonly text: string;
  readonly onDone: () => void;
}

/** The object's YAML in an editor, with the checks of the manifest editor. Only what was changed is sent. */
export function EditForm({ view, text: now, onDone }: EditFormProps) {
  const t = useText();
  const click = useDashboardClick();
  // What others change meanwhile is none of the reader's changes.
  const [first] = useState(now);
  const [text, setText] = useState(first);
  const name = view.on.split('/').at(-1) ?? '';
  const { host, view: editor } = useYamlEditor(first, setText, t('dashboard.edit.label', { name }));
  const marks = useMemo(
    () =>
      checkManifest(text).issues.map(
        (issue): EditorDiagnostic => ({ ...issue.position, message: t.say(issue.text) }),
      ),
    [text, t],
  );
  useEffect(() => {
    if (editor.current !== null) showDiagnostics(editor.current, marks);
  }, [editor, marks]);
  const patch = mergePatchBetween(first, text);
  const isForbidden = view.access.some(({ deed, isAllowed }) => deed === 'edit' && isAllowed === false);
  return (
    <div className={css.form}>
      <ForbiddenNotice view={view} deed="edit" />
      <div ref={host} className={css.editor} />
      {marks.map((mark) => (
        <button
          key={`${mark.line} ${mark.column} ${mark.message}`}
          type="button"
          className={css.problem}
          onClick={() => editor.current !== null && goToDiagnostic(editor.current, mark)}
        >
          <bdi>{mark.message}</bdi> {t('panels.manifest.at', { line: mark.line, column: mark.column })}
        </button>
      ))}
      <div className={css.row}>
        <Button
          size="small"
          disabled={patch === null}
          onClick={() => {
            if (patch === null) return;
            click('edit', view.on, patch);
            onDone();
          }}
        >
          {t(isForbidden ? 'dashboard.try' : 'dashboard.save')}
        </Button>
        <Button size="small" onClick={onDone}>
          {t('dashboard.cancel')}
        </Button>
        {text === first && <span>{t('dashboard.edit.same')}</span>}
      </div>
      <KubectlCommand
        line={patch === null ? '' : kubectlEquivalent({ do: 'edit', on: view.on, value: patch })}
      />
    </div>
  );
}
