/** ControllerRevisions: the templates that a DaemonSet or StatefulSet had. Models history/controller_history.go and daemon/update.go constructHistory. */
import { controllerReference } from '../../../kube/api/owner-references.ts';
import type { PodTemplateSpec } from '../../../kube/types/pod.ts';
import type { ControllerRevision } from '../../../kube/types/workload.ts';
import { jsonEqual, type KubeObject, keyOf } from '../../../kube/json/value.ts';
import type { Action } from '../../client-go/controller.ts';

/** The patch that is kept of a template. */
function dataOf(template: PodTemplateSpec): ControllerRevision['data'] {
  return { spec: { template: { $patch: 'replace', ...template } as PodTemplateSpec } };
}

function pathOf({ metadata }: KubeObject, name = ''): string {
  return `/apis/apps/v1/namespaces/${metadata.namespace}/controllerrevisions${name === '' ? '' : `/${name}`}`;
}

/** Oldest first. */
export function sortRevisions(revisions: Iterable<ControllerRevision>): readonly ControllerRevision[] {
  return [...revisions].sort((a, b) => a.revision - b.revision || (keyOf(a) < keyOf(b) ? -1 : 1));
}

export interface History {
  readonly current: ControllerRevision;
  /** Those of other templates, oldest first. */
  readonly old: readonly ControllerRevision[];
  /** What makes the current one, or moves it to the end when its template has come back. */
  readonly actions: readonly Action[];
}

/** The revision of the owner's template among those it has; `hash` names and labels a new one. */
export function historyOf(
  owner: KubeObject,
  template: PodTemplateSpec,
  revisions: Iterable<ControllerRevision>,
  hash: string,
  hashLabel: string,
): History {
  const all = sortRevisions(revisions);
  const data = dataOf(template);
  const same = all.filter((revision) => jsonEqual(revision.data, data));
  const old = all.filter((revision) => !same.includes(revision));
  const number = (old.at(-1)?.revision ?? 0) + 1;
  const found = same.at(-1);
  if (found !== undefined) {
    if (found.revision >= number) return { current: found, old, actions: [] };
    const current = { ...found, revision: number };
    const subject = `controllerrevisions.apps/${keyOf(found)}`;
    const path = pathOf(owner, found.metadata.name);
    return { current, old, actions: [{ method: 'PUT', path, body: current, subject }] };
  }
  const { name, namespace, annotations } = owner.metadata;
  const current: ControllerRevision = {
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    metadata: {
      name: `${name}-${hash}`,
      namespace,
      labels: { ...template.metadata?.labels, [hashLabel]: hash },
      ...(annotations ? { annotations } : {}),
      ownerReferences: [controllerReference(owner)],
    },
    data,
    revision: number,
  };
  const subject = `controllerrevisions.apps/${keyOf(current)}`;
  const create: Action = {
    method: 'POST',
    path: pathOf(owner),
    body: current,
    subject,
    ignore: ['AlreadyExists'],
  };
  return { current, old, actions: [create] };
}

/** Deletes the oldest revisions that no Pod has, beyond those that are kept. */
export function truncateHistory(
  owner: KubeObject,
  unused: readonly ControllerRevision[],
  limit: number,
): readonly Action[] {
  return unused.slice(0, Math.max(0, unused.length - limit)).map((revision) => ({
    method: 'DELETE',
    path: pathOf(owner, revision.metadata.name),
    subject: `controllerrevisions.apps/${keyOf(revision)}`,
    ignore: ['NotFound'],
  }));
}
