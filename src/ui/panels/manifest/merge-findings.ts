/** Combines a file's own checks with the preview's marks, so that each fault is reported once and in one wording. */
import type { Resource } from '../../../kube/kinds/kinds.ts';
import type { ObjectIndex } from '../../../kube/relations/object-index.ts';
import { resourcesOfDefinition } from '../../../kube/schema/custom-resources/custom-resources.ts';
import type { Definition } from '../../../kube/schema/custom-resources/definition.ts';
import { type LinkMark, NO_CONTROLLER, NO_CRD } from '../../objects/preview/draft-store.ts';
import { hasDefinition } from '../../objects/preview/model/refusals.ts';
import { resourceOf } from '../../widgets/kubectl/apply-calls.ts';
import { type ManifestIssue, NOT_SERVED } from './manifest-issue.ts';

interface Findings {
  readonly issues: readonly ManifestIssue[];
  readonly warnings: readonly ManifestIssue[];
}

const NO_CONTROLLER_CAUSE = 'diagnosis.ingress.no-controller.cause';
/** The preview follows references itself, and also knows which objects a controller may create. */
const REFERENCE_CAUSES = 'diagnosis.reference.';

/** Whether a line belongs to the field whose key is at `position`, as a selector's labels do. */
function isInField(text: string, position: ManifestIssue['position'], line: number): boolean {
  const below = text.split('\n').slice(position.line, line);
  return (
    line >= position.line && below.every((one) => one.trim() === '' || one.search(/\S/) >= position.column)
  );
}

export const customResourcesOf = (cluster: ObjectIndex): readonly Resource[] =>
  cluster
    .list('customresourcedefinitions.apiextensions.k8s.io')
    .flatMap(({ object }) => resourcesOfDefinition(object as Definition));

/** A file's own check knows only the built-in kinds. */
function withInstalledKinds(issue: ManifestIssue, cluster: ObjectIndex): readonly ManifestIssue[] {
  const { code, params = {} } = issue.text;
  const kind = { apiVersion: String(params['apiVersion']), kind: String(params['kind']) };
  if ((code !== NO_CRD && code !== NOT_SERVED) || !hasDefinition(kind, cluster)) return [issue];
  const isServed = resourceOf(kind, customResourcesOf(cluster)) !== undefined;
  return isServed ? [] : [{ ...issue, text: { code: NOT_SERVED, params } }];
}

export function mergeFindings(
  text: string,
  { issues, warnings }: Findings,
  marks: readonly LinkMark[],
  cluster: ObjectIndex,
): Findings {
  const isMarked = ({ position }: ManifestIssue, by: readonly LinkMark[]): boolean =>
    by.some(({ line }) => isInField(text, position, line));
  const mismatches = marks.filter(({ reason }) => reason === 'template' || reason === 'crd-order');
  return {
    issues: issues
      .filter((issue) => !issue.isAccepted && !isMarked(issue, mismatches))
      .flatMap((issue) => withInstalledKinds(issue, cluster)),
    warnings: [...issues.filter(({ isAccepted }) => isAccepted), ...warnings].flatMap((warning) => {
      if (warning.text.code === NO_CONTROLLER_CAUSE) return [{ ...warning, text: { code: NO_CONTROLLER } }];
      return warning.text.code.startsWith(REFERENCE_CAUSES) || isMarked(warning, marks) ? [] : [warning];
    }),
  };
}
