/** The revisions of a workload, and the way back to one. Models kubectl pkg/cmd/rollout/rollout_{history,undo}.go and polymorphichelpers. */
import { REVISION } from '../../../../kube/pods/rolling-update.ts';
import { podTemplateLines } from '../describe/deployment.ts';
import { alignTabs } from '../describe/tabwriter.ts';
import { formatLabelSelector } from '../../../../kube/notation/labels.ts';
import type { PodTemplateSpec } from '../../../../kube/types/pod.ts';
import type { Deployment, ReplicaSet } from '../../../../kube/types/workload.ts';
import {
  isObject,
  type JsonObject,
  jsonEqual,
  type KubeList,
  type KubeObject,
} from '../../../../kube/json/value.ts';
import { mergePatch } from '../../../../kube/patch/merge-patch.ts';
import { valueOfFlag, type CommandLine } from '../command-line.ts';
import { type Found, visitObjects } from '../objects.ts';
import { dryRunOf, formatOf, printResult } from '../output.ts';
import { pathOf, subjectOf } from '../resource-args.ts';
import { missingArgument, raise } from '../results.ts';
import { ask, endWithErrors, fail, JSON_PATCH, printNotice, STRATEGIC_PATCH, TYPED } from '../script.ts';
import { bodyOf, failureOf, reasonOf } from '../status-text.ts';
import type { Script, Shell, Step } from '../types.ts';
import { isNothingNamed, noHistoryError, NOTHING_NAMED } from './rollout.ts';

const CHANGE_CAUSE = 'kubernetes.io/change-cause';
const TEMPLATE_HASH = 'pod-template-hash';
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';
/** What belongs to a Deployment as it is, and not to one of its revisions. */
const OWN_ANNOTATIONS = [
  LAST_APPLIED,
  REVISION,
  'deployment.kubernetes.io/revision-history',
  'deployment.kubernetes.io/desired-replicas',
  'deployment.kubernetes.io/max-replicas',
  'deprecated.deployment.rollback.to',
];

interface Revision {
  readonly number: number;
  readonly template: PodTemplateSpec;
  readonly cause: string;
  /** The ReplicaSet or ControllerRevision that keeps it. */
  readonly keeper: KubeObject;
}

interface History {
  readonly live: KubeObject;
  readonly revisions: readonly Revision[];
}

function revisionOfSet(set: ReplicaSet): Revision | undefined {
  const annotations = set.metadata.annotations ?? {};
  const number = Number(annotations[REVISION] ?? Number.NaN);
  if (!Number.isInteger(number) || !set.spec.template) return undefined;
  return {
    number,
    template: set.spec.template,
    cause: annotations[CHANGE_CAUSE] ?? '',
    keeper: set as unknown as KubeObject,
  };
}

function revisionOfKept(live: KubeObject, kept: KubeObject): Revision {
  const data = isObject(kept['data']) ? kept['data'] : {};
  const applied = mergePatch(live as unknown as JsonObject, withoutDirectives(data));
  return {
    number: Number(kept['revision'] ?? 0),
    template: (applied as unknown as Deployment).spec.template,
    cause: kept.metadata.annotations?.[CHANGE_CAUSE] ?? '',
    keeper: kept,
  };
}

/** A ControllerRevision is a patch that replaces the template; here its fields are enough. */
function withoutDirectives(patch: JsonObject): JsonObject {
  const { $patch: _, ...rest } = patch;
  return Object.fromEntries(
    Object.entries(rest).map(([key, value]) => [key, isObject(value) ? withoutDirectives(value) : value]),
  );
}

/** The workload as it is now, with what is kept of its earlier templates; oldest first. */
function* historyOf({ resource, namespace, object }: Found): Step<History | string> {
  const name = object.metadata.name ?? '';
  const answer = yield* ask({
    method: 'GET',
    path: pathOf({ resource, name }, namespace),
    accept: TYPED,
    subject: subjectOf(resource, namespace, name),
  });
  const failure = failureOf(answer);
  if (failure !== undefined) return failure;
  const live = { ...bodyOf<KubeObject>(answer), apiVersion: object.apiVersion, kind: object.kind };
  const keeps = resource.plural === 'deployments' ? 'replicasets' : 'controllerrevisions';
  const list = yield* ask({
    method: 'GET',
    path: `/apis/apps/v1/namespaces/${namespace}/${keeps}`,
    query: [['labelSelector', formatLabelSelector((live as unknown as Deployment).spec.selector)]],
    accept: TYPED,
  });
  const broken = failureOf(list);
  if (broken !== undefined) return broken;
  const own = bodyOf<KubeList>(list).items.filter((item) =>
    item.metadata.ownerReferences?.some((owner) => owner.uid === live.metadata.uid),
  );
  const revisions = own.flatMap((item) =>
    keeps === 'replicasets'
      ? (revisionOfSet(item as unknown as ReplicaSet) ?? [])
      : revisionOfKept(live, item),
  );
  return { live, revisions: revisions.sort((a, b) => a.number - b.number) };
}

function overview(revisions: readonly Revision[]): string {
  if (revisions.length === 0) return 'No rollout history found.';
  const rows = revisions.map(({ number, cause }) => `${number}\t${cause || '<none>'}\n`);
  return alignTabs(`REVISION\tCHANGE-CAUSE\n${rows.join('')}`);
}

function templateOf({ template, cause }: Revision): string {
  const annotations =
    cause === ''
      ? template.metadata?.annotations
      : { ...template.metadata?.annotations, [CHANGE_CAUSE]: cause };
  return podTemplateLines({
    ...template,
    metadata: { ...template.metadata, ...(annotations ? { annotations } : {}) },
  });
}

function* showHistory(line: CommandLine, found: Found): Step<readonly string[]> {
  const unknown = noHistoryError(found, 'history viewer');
  if (unknown !== undefined) return [unknown];
  const history = yield* historyOf(found);
  if (typeof history === 'string') return [history];
  const wanted = Number(valueOfFlag(line, 'revision') || '0');
  const chosen = history.revisions.find(({ number }) => number === wanted);
  if (wanted > 0 && !chosen)
    return [raise({ kind: 'mismatch', field: 'revisions' }, 'error: unable to find the specified revision')];
  const format = formatOf(line);
  if (typeof format !== 'string' && format.kind !== 'text') {
    for (const { keeper } of chosen ? [chosen] : history.revisions)
      yield* printResult(line, found.resource, { ...keeper, apiVersion: 'apps/v1' }, '');
    return [];
  }
  const text = chosen
    ? `with revision #${wanted}\n${templateOf(chosen)}`
    : `\n${overview(history.revisions)}`;
  yield* printResult(line, found.resource, found.object, `${text}\n`);
  return [];
}

/** kubectl rollout history deployment/NAME. */
export function* rolloutHistory(line: CommandLine, shell: Shell): Script {
  if (isNothingNamed(line)) return yield* fail(missingArgument(NOTHING_NAMED));
  const revision = Number(valueOfFlag(line, 'revision') || '0');
  if (revision < 0) return yield* fail(`error: revision must be a positive integer: ${revision}`);
  const search = { args: line.args, allowsAll: true };
  return yield* endWithErrors(yield* visitObjects(line, shell, search, (one) => showHistory(line, one)));
}

/** The revision to go back to: the one asked for, else the one before the latest. */
function targetOf({ live, revisions }: History, wanted: number): Revision | string {
  if (wanted !== 0)
    return (
      revisions.find(({ number }) => number === wanted) ??
      raise(
        { kind: 'mismatch', field: 'revisions' },
        `error: unable to find specified revision ${wanted} in history`,
      )
    );
  const before = revisions.at(-2);
  if (before) return before;
  return live.kind === 'Deployment'
    ? raise(
        { kind: 'mismatch', field: 'revision' },
        `error: no rollout history found for deployment ${JSON.stringify(live.metadata.name)}`,
      )
    : 'error: no last revision to roll back to';
}

function withoutHash(template: PodTemplateSpec): PodTemplateSpec {
  const { [TEMPLATE_HASH]: _, ...labels } = template.metadata?.labels ?? {};
  return { ...template, metadata: { ...template.metadata, labels } };
}

/** A Deployment gets template and annotations of the revision; the others get their kept patch back. */
function patchFor(
  live: KubeObject,
  { template, keeper }: Revision,
): { readonly type: string; readonly body: unknown } {
  if (live.kind !== 'Deployment') return { type: STRATEGIC_PATCH, body: keeper['data'] };
  const pick = (from: KubeObject, own: boolean) =>
    Object.entries(from.metadata.annotations ?? {}).filter(([key]) => OWN_ANNOTATIONS.includes(key) === own);
  const annotations = Object.fromEntries([...pick(live, true), ...pick(keeper, false)]);
  return {
    type: JSON_PATCH,
    body: [
      { op: 'replace', path: '/spec/template', value: withoutHash(template) },
      { op: 'replace', path: '/metadata/annotations', value: annotations },
    ],
  };
}

/** Goes back; answers with what was done, or the error. */
function* rollBack(line: CommandLine, found: Found): Step<{ readonly done: string } | string> {
  const history = yield* historyOf(found);
  if (typeof history === 'string') return history;
  const { live } = history;
  const wanted = Number(valueOfFlag(line, 'to-revision') || '0');
  const target = targetOf(history, wanted);
  if (typeof target === 'string') return target;
  if (dryRunOf(line) === 'client')
    return {
      done: `${live.kind === 'Deployment' ? '' : 'will roll back to '}${podTemplateLines(target.template)}`,
    };
  const { spec } = live as unknown as Deployment;
  if (spec.paused)
    return raise(
      { kind: 'mismatch', field: 'paused' },
      "error: you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again",
    );
  if (jsonEqual(withoutHash(target.template), withoutHash(spec.template)))
    return { done: `skipped rollback (current template already matches revision ${wanted})` };
  const { type, body } = patchFor(live, target);
  const name = live.metadata.name ?? '';
  const answer = yield* ask({
    method: 'PATCH',
    path: pathOf({ resource: found.resource, name }, found.namespace),
    query: dryRunOf(line) === 'server' ? [['dryRun', 'All']] : [],
    accept: TYPED,
    contentType: type,
    body,
    subject: subjectOf(found.resource, found.namespace, name),
  });
  const reason = reasonOf(answer);
  return reason === undefined
    ? { done: 'rolled back' }
    : `error: failed restoring revision ${wanted}: ${reason}`;
}

function* undoOne(line: CommandLine, found: Found): Step<readonly string[]> {
  const { resource, object } = found;
  if (object.metadata.annotations?.[LAST_APPLIED] !== undefined)
    yield* printNotice(
      `Warning: resource ${resource.plural}/${object.metadata.name ?? ''} was previously managed with 'kubectl apply'. Rolling back will not update the ${LAST_APPLIED} annotation, which may cause unexpected behavior on future 'kubectl apply' operations. Consider using 'kubectl apply' with your previous configuration file instead.`,
    );
  const unknown = noHistoryError(found, 'rollbacker');
  if (unknown !== undefined) return [unknown];
  const result = yield* rollBack(line, found);
  if (typeof result === 'string') return [result];
  yield* printResult(line, resource, object, result.done);
  return [];
}

/** kubectl rollout undo deployment/NAME. */
export function* rolloutUndo(line: CommandLine, shell: Shell): Script {
  if (isNothingNamed(line)) return yield* fail(missingArgument(NOTHING_NAMED));
  const search = { args: line.args, allowsAll: true };
  return yield* endWithErrors(yield* visitObjects(line, shell, search, (one) => undoOne(line, one)));
}
