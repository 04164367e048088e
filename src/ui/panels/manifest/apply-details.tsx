import { groupBy } from '../../../base/collections/group-by.ts';
import { type TranslatableText, useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { withMissingCrdsJoined } from '../../objects/preview/model/missing-crds.ts';
import { useMissingImages } from '../../objects/preview/use-missing-images.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import { applyCalls } from '../../widgets/kubectl/apply-calls.ts';
import { CommandButton } from '../../widgets/kubectl/command-button.tsx';
import { useContextNamespace } from '../../widgets/kubectl/use-context-namespace.ts';
import { selectFile } from '../../widgets/manifest/open-in-editor.ts';
import { useRelations } from '../../widgets/objects/use-relations.ts';
import type { ApplyTarget } from './apply-target.ts';
import { ChangesView } from './changes-view.tsx';
import { containsLine, type ManifestObject } from './check-manifest.ts';
import { dryRunOf } from './file-bar.tsx';
import { baseNameOf } from './file-rows.ts';
import css from './manifest.module.css';
import { customResourcesOf } from './merge-findings.ts';
import type { Applying } from './use-apply.ts';
import type { CheckedFile } from './use-checks.ts';

interface ApplyDetailsProps {
  readonly target: ApplyTarget;
  readonly checked: readonly CheckedFile[];
  readonly openPath: string;
  readonly applying: Applying;
  readonly onVersion: (of: ManifestObject, version: string) => void;
}

interface Finding {
  readonly path: string;
  readonly line: number;
  readonly column: number;
  readonly text: TranslatableText;
}

const FINDINGS_MAX = 50;
const SHARED_REASONS = new Set(['order', 'crd-order', 'not-found']);

function objectsWithProblems({ check, links }: CheckedFile): readonly ManifestObject[] {
  const errors = [...check.issues.map(({ position }) => position), ...links.filter(({ isError }) => isError)];
  return check.objects.filter((entry) => errors.some(({ line }) => containsLine(entry, line)));
}

/** What kubectl answered, the problems of all files, and what applying them would change. */
export function ApplyDetails({ target, checked, openPath, applying, onVersion }: ApplyDetailsProps) {
  const t = useText();
  const session = useSession();
  useSessionState((state) => state.playheadUs);
  const namespace = useContextNamespace();
  const { command, output } = applying;
  const findingsOf = (issuesOf: (file: CheckedFile) => CheckedFile['warnings']): readonly Finding[] =>
    checked.flatMap((file) =>
      issuesOf(file).map(({ position, text }) => ({ path: file.path, ...position, text })),
    );
  // Both ends of a broken link are one finding, and so are all the objects that lack one Namespace or CRD.
  const linksOf = (isError: boolean): readonly Finding[] => {
    const own = checked.flatMap(({ path, links }) =>
      links.filter((mark) => mark.isError === isError).map((mark) => ({ ...mark, path, text: mark.title })),
    );
    const listed = own.filter(({ isOtherEnd, other }) => !isOtherEnd || other === undefined);
    const faults = groupBy(listed, ({ reason, text, path, line }) =>
      SHARED_REASONS.has(reason) ? t.say(text) : `${path} ${line}`,
    );
    return [...faults.values()].flatMap((marks) => marks.slice(0, 1));
  };
  const problems = [...linksOf(true), ...withMissingCrdsJoined(findingsOf(({ check }) => check.issues))];
  const warnings = [...linksOf(false), ...findingsOf((file) => file.warnings)];
  const images = [...useMissingImages().values()];
  const isBuilt = target.kind === 'kustomization';
  const objects = isBuilt ? [] : checked.flatMap(({ check }) => check.objects);
  const customs = customResourcesOf(useRelations().index);
  // A second document for an object patches what the first one created.
  const sent = new Set<string>();
  const calls = applyCalls(
    objects.map(({ object }) => object),
    (key) => {
      const exists = sent.has(key) || session.trace.objectAt(key, session.playhead.us) !== undefined;
      sent.add(key);
      return exists;
    },
    namespace,
    customs,
  );
  const commands = [
    { ...command, title: t('panels.manifest.dryRun'), line: dryRunOf(command.line) },
    { ...command, title: t('panels.manifest.apply') },
  ];
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls, so the keyboard must reach it
    <div className={css.side} tabIndex={0} role="group" aria-label={t('panels.manifest.changes')}>
      {output.length > 0 && (
        <>
          <h3>{t('panels.manifest.server')}</h3>
          <pre className={css.said}>
            <bdi>{output.join('\n')}</bdi>
          </pre>
        </>
      )}
      <header>
        <h3>{t('panels.manifest.changes')}</h3>
        {problems.length > 0 && (
          <StatusGlyph status="failed" word={t('panels.manifest.problems', { n: problems.length })} />
        )}
        {warnings.length > 0 && (
          <StatusGlyph status="warning" word={t('panels.manifest.warnings', { n: warnings.length })} />
        )}
        {problems.length + warnings.length === 0 && images.length > 0 && (
          <StatusGlyph
            status="unknown"
            word={t(`preview.images.${images.includes('not-built') ? 'not-built' : 'not-loaded'}`, {
              n: images.filter((state) => state === 'not-built').length || images.length,
            })}
          />
        )}
        {problems.length + warnings.length + images.length === 0 && objects.length > 0 && (
          <StatusGlyph status="ready" word={t('panels.manifest.ok')} />
        )}
        <CommandButton size="small" commands={commands} />
      </header>
      {[...problems, ...warnings].slice(0, FINDINGS_MAX).map(({ path, line, column, text }, i) => (
        <button
          key={`${path} ${line} ${i}`}
          type="button"
          className={css.problem}
          onClick={() => selectFile(session, { path, line, column })}
        >
          <bdi>
            <CodeText text={text} />
          </bdi>{' '}
          <span>
            {path === openPath
              ? t('panels.manifest.at', { line, column })
              : t('editor.place', { file: baseNameOf(path), line })}
          </span>
        </button>
      ))}
      {isBuilt && <p className={css.change}>{t('editor.changes.kustomization')}</p>}
      {!isBuilt && objects.length + problems.length === 0 && (
        <p className={css.change}>{t('panels.manifest.noObject')}</p>
      )}
      <ChangesView
        objects={objects}
        withProblems={isBuilt ? [] : checked.flatMap(objectsWithProblems)}
        customs={customs}
        fileCount={checked.filter(({ check }) => check.objects.length > 0).length}
        onVersion={onVersion}
      />
      {calls.length > 0 && (
        <div className={css.wideOnly}>
          <h3>{t('panels.manifest.calls')}</h3>
          <ul className={css.calls}>
            {calls.map((call, i) => (
              <li key={`${call.verb}${i}`}>
                <b>{call.verb}</b> {call.path}
              </li>
            ))}
          </ul>
        </div>
      )}
    </div>
  );
}
