/** Checks the manifests that Apply would send, and shares them with the Objects view. */
import { useEffect, useMemo, useState } from 'react';
import { type KeyedObject, ObjectIndex } from '../../../kube/relations/object-index.ts';
import {
  type Draft,
  type LinkMark,
  onOpenRequest,
  publishDraft,
  publishWarnings,
} from '../../objects/preview/draft-store.ts';
import { useLinkMarks } from '../../objects/preview/use-link-marks.ts';
import { useSession } from '../../session/hooks.ts';
import { useContextNamespace } from '../../widgets/kubectl/use-context-namespace.ts';
import { resolvePath } from '../../widgets/manifest/command-files.ts';
import { selectFile } from '../../widgets/manifest/open-in-editor.ts';
import { useRelations } from '../../widgets/objects/use-relations.ts';
import type { ApplyTarget } from './apply-target.ts';
import { checkManifest, type ManifestCheck } from './check-manifest.ts';
import { baseNameOf, shownPathOf } from './file-rows.ts';
import type { ManifestIssue } from './manifest-issue.ts';
import { warningsByFile } from './manifest-warnings.ts';
import { mergeFindings } from './merge-findings.ts';
import type { EditorFiles } from './use-editor-files.ts';

export interface CheckedFile {
  readonly path: string;
  readonly text: string;
  readonly check: ManifestCheck;
  readonly warnings: readonly ManifestIssue[];
  readonly links: readonly LinkMark[];
}

/** What the simulator does not model, and a file that is still empty, are left out of the picture. */
const UNDRAWN = new Set(['diagnosis.gap.notice', 'panels.manifest.noObject']);
const NOTHING: ManifestCheck = { issues: [], objects: [] };

/** Keeps each file's last result, so that a key checks only the open file. */
function createChecker(): (path: string, text: string) => ManifestCheck {
  const known = new Map<string, { readonly text: string; readonly check: ManifestCheck }>();
  return (path, text) => {
    const last = known.get(path);
    if (last?.text === text) return last.check;
    const check = text.trim() === '' ? NOTHING : checkManifest(text, baseNameOf(path));
    known.set(path, { text, check });
    return check;
  };
}

/** An example that the user has not touched must not cover the cluster. Kustomize would change the objects. */
function usePublishedDraft(files: EditorFiles, target: ApplyTarget | undefined): Draft | null {
  const session = useSession();
  const { root, openPath, texts, paths, isStarter } = files;
  const namespace = useContextNamespace() || undefined;
  const draft = useMemo((): Draft | null => {
    if (target === undefined || target.kind === 'kustomization' || isStarter) return null;
    return {
      folder: shownPathOf(target.kind === 'file' ? openPath : target.directory, root),
      files: target.paths.map((path) => ({ path: shownPathOf(path, root), text: texts[path] ?? '' })),
      openPath: shownPathOf(openPath, root),
      namespace,
      hasDockerfile: paths.some((path) => /(?:Docker|Container)file[^/]*$/i.test(path)),
    };
  }, [target, root, openPath, texts, paths, isStarter, namespace]);
  useEffect(() => publishDraft(draft), [draft]);
  useEffect(() => () => publishDraft(null), []);
  useEffect(
    () => onOpenRequest(({ path, line }) => selectFile(session, { path: resolvePath(path, root), line })),
    [session, root],
  );
  return draft;
}

export function useChecks(files: EditorFiles, target: ApplyTarget | undefined): readonly CheckedFile[] {
  const { texts, root } = files;
  const [checkOf] = useState(createChecker);
  const { index } = useRelations();
  const links = useLinkMarks(usePublishedDraft(files, target));
  const checked = useMemo(
    () =>
      (target?.paths ?? []).map((path) => ({
        path,
        text: texts[path] ?? '',
        check: checkOf(path, texts[path] ?? ''),
      })),
    [target, texts, checkOf],
  );
  const namespace = useContextNamespace() || 'default';
  const hasWarnings = target?.kind !== 'kustomization';
  // The same lists until the warnings change, so that a write in the cluster does not close the editor's tooltip.
  const serialized = useMemo(
    () =>
      JSON.stringify(
        hasWarnings
          ? warningsByFile(
              checked.map(({ check }) => check),
              index,
              namespace,
            )
          : [],
      ),
    [checked, index, namespace, hasWarnings],
  );
  const crds = JSON.stringify(index.list('customresourcedefinitions.apiextensions.k8s.io'));
  const definitions = useMemo(() => new ObjectIndex(JSON.parse(crds) as KeyedObject[]), [crds]);
  const merged = useMemo(() => {
    const found = JSON.parse(serialized) as readonly (readonly ManifestIssue[])[];
    return checked.map((file, i) => {
      const own = links.filter(({ path }) => path === shownPathOf(file.path, root));
      const findings = { issues: file.check.issues, warnings: found[i] ?? [] };
      const { issues, warnings } = mergeFindings(file.text, findings, own, definitions);
      return { ...file, check: { ...file.check, issues }, links: own, warnings };
    });
  }, [checked, serialized, links, root, definitions]);
  useEffect(
    () =>
      publishWarnings(
        merged.flatMap(({ path, check, warnings }) =>
          [...check.issues, ...warnings]
            .filter(({ text }) => !UNDRAWN.has(text.code))
            .map((issue) => ({
              path: shownPathOf(path, root),
              line: issue.position.line,
              text: issue.text,
              isError: check.issues.includes(issue),
            })),
        ),
      ),
    [merged, root],
  );
  return merged;
}
