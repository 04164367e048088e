import { FileCode2, FlaskConical, Play } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { CopyButton } from '../../kit/copy-button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Menu } from '../../kit/menu.tsx';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { useLogs, useSession, useSessionState } from '../../session/hooks.ts';
import { applyCalls } from '../../widgets/kubectl/apply-calls.ts';
import { CommandButton } from '../../widgets/kubectl/command-button.tsx';
import { ChangesView } from './changes-view.tsx';
import {
  checkManifest,
  issuesInServerError,
  type ManifestCheck,
  type ManifestObject,
  withResourceVersion,
} from './check-manifest.ts';
import { editorTextOf, MANIFEST_NAME, onEditorText } from '../../widgets/manifest/editor-text.ts';
import { manifestExamples } from '../../widgets/manifest/examples.ts';
import { MANIFEST_DRAFT } from '../../session/session-drafts.ts';
import { useDrafts } from '../../widgets/editor/use-drafts.ts';
import { DraftNotice } from '../../widgets/editor/draft-notice.tsx';
import type { ManifestIssue } from './manifest-issue.ts';
import css from './manifest.module.css';
import { useYamlEditor } from './use-yaml-editor.ts';
import { goToDiagnostic, type EditorDiagnostic, replaceText, showDiagnostics } from './yaml-editor.ts';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import { manifestWarnings } from './manifest-warnings.ts';
import { useRelations } from '../../widgets/objects/use-relations.ts';

const APPLY_LINE = `kubectl apply -f ${MANIFEST_NAME}`;
const DRY_RUN_LINE = `${APPLY_LINE} --dry-run=server`;
const TERMINAL = 't1';
const SAID_MAX = 6;

/** YAML with the server's own checks at its lines, and the command and requests that applying it means. */
export function ManifestEditor() {
  const guest = useSessionState((state) => state.guest);
  return <Editor key={guest} />;
}

function Editor() {
  const t = useText();
  const session = useSession();
  const us = useSessionState((state) => state.playheadUs);
  const { drafts } = useDrafts();
  const [text, setText] = useState(() => editorTextOf(session));
  const [sent, setSent] = useState<{ readonly after: number; readonly text: string } | null>(null);
  const check = useMemo(() => checkManifest(text), [text]);
  const refusal = useServerError(sent, text, check);
  const issues = useMemo(() => [...check.issues, ...refusal.issues], [check, refusal]);
  const warnings = useWarnings(check);
  const marks = useMemo(
    (): readonly Mark[] => [
      ...issues.map(({ position, text }) => ({
        ...position,
        text,
        message: t.say(text).replaceAll('`', ''),
      })),
      ...warnings.map(({ position, text }) => ({
        ...position,
        text,
        message: t.say(text).replaceAll('`', ''),
        isWarning: true,
      })),
    ],
    [issues, warnings, t],
  );
  const change = (next: string) => {
    drafts.write(MANIFEST_DRAFT, { base: '', text: next });
    setText(next);
  };
  const { host, view } = useYamlEditor(text, change, t('panels.manifest.label'));
  useEffect(() => {
    if (view.current !== null) showDiagnostics(view.current, marks);
  }, [view, marks]);
  useEffect(
    () => onEditorText(session, (next) => view.current && replaceText(view.current, next)),
    [session, view],
  );
  const apply = (line: string) => {
    setSent({ after: session.trace.logCount(TERMINAL, Number.POSITIVE_INFINITY), text });
    void session.kubectl(line, TERMINAL, { [MANIFEST_NAME]: text });
  };
  const pick = (example: string) => {
    if (view.current !== null) replaceText(view.current, example);
  };
  return (
    <section className={css.pane} aria-label={t('panels.manifest')} data-t={us}>
      <Bar text={text} problems={issues.length} warnings={warnings.length} onPick={pick} onApply={apply} />
      <div ref={host} className={css.host} />
      <Side
        check={check}
        issues={issues}
        marks={marks}
        said={refusal.said}
        onGo={(mark) => view.current !== null && goToDiagnostic(view.current, mark)}
        onVersion={(of, version) => pick(withResourceVersion(text, of, version))}
      />
    </section>
  );
}

type Mark = EditorDiagnostic & Pick<ManifestIssue, 'text'>;

/** The same list until the warnings change, so that a write in the cluster does not close the editor's tooltip. */
function useWarnings(check: ManifestCheck): readonly ManifestIssue[] {
  const { index } = useRelations();
  const serialized = useMemo(() => JSON.stringify(manifestWarnings(check, index)), [check, index]);
  return useMemo(() => JSON.parse(serialized) as readonly ManifestIssue[], [serialized]);
}

interface BarProps {
  readonly text: string;
  readonly problems: number;
  readonly warnings: number;
  readonly onPick: (example: string) => void;
  /** With the kubectl line that is to be run. */
  readonly onApply: (line: string) => void;
}

/** Examples, the verdict on the text, and the command that sends it. */
function Bar({ text, problems, warnings, onPick, onApply }: BarProps) {
  const t = useText();
  const files = { [MANIFEST_NAME]: text };
  return (
    <div className={css.bar}>
      <Menu
        label={t('panels.manifest.examples')}
        lines={manifestExamples.map((example) => ({
          kind: 'item',
          id: example.id,
          label: t(example.name),
          onSelect: () => onPick(example.text),
        }))}
      >
        <Button size="small" icon={FileCode2}>
          {t('panels.manifest.examples')}
        </Button>
      </Menu>
      {problems > 0 && <StatusGlyph status="failed" word={t('panels.manifest.problems', { n: problems })} />}
      {warnings > 0 && <StatusGlyph status="warning" word={t('panels.manifest.warnings', { n: warnings })} />}
      {problems + warnings === 0 && <StatusGlyph status="ready" word={t('panels.manifest.ok')} />}
      <span className={css.end}>
        <code>$ {APPLY_LINE}</code>
        <CopyButton text={APPLY_LINE} label={t('panels.copy')} />
        <Button size="small" icon={FlaskConical} onClick={() => onApply(DRY_RUN_LINE)}>
          {t('panels.manifest.dryRun')}
        </Button>
        <Button size="small" look="fill" icon={Play} onClick={() => onApply(APPLY_LINE)}>
          {t('panels.manifest.apply')}
        </Button>
        <CommandButton
          size="small"
          commands={[
            { title: t('panels.manifest.dryRun'), line: DRY_RUN_LINE, files },
            { title: t('panels.manifest.apply'), line: APPLY_LINE, files },
          ]}
        />
      </span>
      <DraftNotice name={MANIFEST_DRAFT} onRestore={onPick} />
    </div>
  );
}

const NO_ISSUES: readonly ManifestIssue[] = [];

/** What kubectl said of the last apply, while the text is still the one that was sent. */
function useServerError(
  sent: { readonly after: number; readonly text: string } | null,
  text: string,
  check: ManifestCheck,
): { readonly said: readonly string[]; readonly issues: readonly ManifestIssue[] } {
  const logs = useLogs(TERMINAL);
  return useMemo(() => {
    if (sent === null || sent.text !== text) return { said: [], issues: NO_ISSUES };
    const lines = logs
      .slice(sent.after)
      .filter((line) => line.stream === 'stdout' || line.stream === 'stderr');
    const refused = lines.filter((line) => line.stream === 'stderr').flatMap((line) => line.text.split('\n'));
    return {
      said: lines.map((line) => line.text).slice(0, SAID_MAX),
      issues: issuesInServerError(refused, check),
    };
  }, [sent, text, logs, check]);
}

interface SideProps {
  readonly check: ManifestCheck;
  readonly issues: readonly ManifestIssue[];
  readonly marks: readonly Mark[];
  readonly said: readonly string[];
  readonly onGo: (mark: EditorDiagnostic) => void;
  readonly onVersion: (of: ManifestObject, version: string) => void;
}

/** Problems as a list, what applying would change, the requests that will be made, and what the server answered. */
function Side({ check, issues, marks, said, onGo, onVersion }: SideProps) {
  const t = useText();
  const session = useSession();
  useSessionState((state) => state.playheadUs);
  const calls = applyCalls(
    check.objects.map((entry) => entry.object),
    (key) => session.trace.objectAt(key, session.playhead.us) !== undefined,
  );
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls, so the keyboard must reach it
    <div className={css.side} tabIndex={0} role="group" aria-label={t('panels.manifest.calls')}>
      {issues.length > 0 && (
        <h2 className="type-card">{t('panels.manifest.problems', { n: issues.length })}</h2>
      )}
      {issues.length === 0 && marks.length > 0 && (
        <h2 className="type-card">{t('panels.manifest.warnings', { n: marks.length })}</h2>
      )}
      {marks.map((mark, i) => (
        <button
          key={`${mark.line}-${mark.column}-${i}`}
          type="button"
          className={css.problem}
          onClick={() => onGo(mark)}
        >
          <bdi>
            <CodeText text={mark.text} />
          </bdi>{' '}
          <span>{t('panels.manifest.at', { line: mark.line, column: mark.column })}</span>
        </button>
      ))}
      <ChangesView objects={check.objects} onVersion={onVersion} />
      {calls.length > 0 && <h2 className="type-card">{t('panels.manifest.calls')}</h2>}
      <ul className={css.calls}>
        {calls.map((call, i) => (
          <li key={`${call.verb}${i}`}>
            <b>{call.verb}</b> {call.path}
          </li>
        ))}
      </ul>
      {said.length > 0 && (
        <>
          <h2 className="type-card">{t('panels.manifest.server')}</h2>
          <pre className={css.said}>
            <bdi>{said.join('\n')}</bdi>
          </pre>
        </>
      )}
    </div>
  );
}
