/** What Helm made of a release's latest revision, and what the cluster has of it. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { isWorkload } from '../../../../kube/relations/app.ts';
import { isReleaseSecret, releaseIdOf } from '../../../../kube/relations/helm-releases.ts';
import { observed, stored, type Cited } from '../../../../protocol/evidence.ts';
import { HELM_NOTE, type ReleaseContent } from '../../../../protocol/helm.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import type { Reading } from './declaration.ts';

/** A replay shows the work in the client just before the note about it. */
const LEAD_IN_US = 10;
const REVISIONS_MAX = 3;

export interface Revision extends Cited {
  readonly key: string;
  readonly number: number;
  readonly status: string;
  readonly chart: string;
  /** The revision that a rollback has copied, or 0. */
  readonly restored: number;
}

/** Its evidence is Helm's note about what it has prepared. */
export interface Release extends Cited {
  readonly name: string;
  readonly chart: string;
  readonly content: ReleaseContent;
  readonly isUninstall: boolean;
  /** The revision that the command copies, or 0. */
  readonly restored: number;
  readonly preparedAtUs: number;
  /** Of the command that prepared it. Infinite while that runs. */
  readonly exitedAtUs: number;
  readonly revisions: readonly Revision[];
  /** Its objects apart from the workload. */
  readonly others: readonly Cited[];
  /** The first one, even if it has been deleted since Helm applied it. */
  readonly workload: { readonly key: string; readonly object: KubeObject } | undefined;
}

/** The key is the release's name, or empty for that of the latest command. */
export function releaseOf({ trace, cluster, key, us }: Reading): Release | undefined {
  const all = trace.notes.filter(({ code, atUs }) => code.startsWith('helm.') && atUs <= us + LEAD_IN_US);
  const note = all.findLast(
    ({ data, params }) => data !== undefined && (key === '' || params['release'] === key),
  );
  if (note === undefined) return undefined;
  const name = String(note.params['release']);
  const exit = all.find(
    (one) =>
      one.id > note.id && one.code === HELM_NOTE.exited && one.params['terminal'] === note.params['terminal'],
  );
  const id = `${note.params['namespace']}/${name}`;
  const isOwn = (object: unknown) => releaseIdOf(object as KubeObject) === id;
  const revisions = cluster.index
    .list('secrets')
    .filter(({ object }) => isReleaseSecret(object) && isOwn(object))
    .map(({ key: own, object: { metadata } }): Revision => {
      const number = Number(metadata.labels?.['version']);
      const { params } =
        all.findLast(
          (one) =>
            one.code === HELM_NOTE.revision &&
            one.params['release'] === name &&
            one.params['namespace'] === note.params['namespace'] &&
            one.params['revision'] === number,
        ) ?? {};
      return {
        key: own,
        evidence: cluster.evidenceOf(own),
        number,
        status: metadata.labels?.['status'] ?? '',
        chart: String(params?.['chart'] ?? ''),
        restored: Number(params?.['restored'] ?? 0),
      };
    })
    .toSorted((a, b) => a.number - b.number);
  const applied = trace
    .objectsAt(Math.min(us, exit?.atUs ?? us))
    .find(({ key: own, object }) => /^(?:deployments|statefulsets|daemonsets)\./.test(own) && isOwn(object));
  const object = applied && (cluster.get(applied.key) ?? lastVersionOf(trace, applied.key, us));
  return {
    evidence: observed(note),
    name,
    chart: String(note.params['chart']),
    content: note.data as ReleaseContent,
    isUninstall: note.code === HELM_NOTE.uninstall,
    restored: Number(note.params['restored'] ?? 0),
    preparedAtUs: note.atUs,
    exitedAtUs: exit?.atUs ?? Number.POSITIVE_INFINITY,
    revisions: revisions.slice(-REVISIONS_MAX),
    others: cluster.index.all
      .filter(
        (one) =>
          isOwn(one.object) &&
          !isReleaseSecret(one.object) &&
          !one.object.metadata.ownerReferences &&
          one.key !== applied?.key,
      )
      .map((one) => ({ evidence: stored(one.key, one.object) })),
    workload: applied && object && isWorkload(object) ? { key: applied.key, object } : undefined,
  };
}
