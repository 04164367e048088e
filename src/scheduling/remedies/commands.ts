/** Turns a plan into one action. */
import { isObject, jsonEqual, type JsonObject, type KubeObject } from '../../kube/json/value.ts';
import { createMergePatch, mergePatch } from '../../kube/patch/merge-patch.ts';
import { printYaml } from '../../kube/printers/yaml-json.ts';
import type { PodSpec } from '../../kube/types/pod.ts';
import type { Action } from '../../protocol/action.ts';
import type { KubectlCommand } from '../explanation.ts';
import { ownerOf, templateOf } from '../owners.ts';
import { editedSpec, editsPod, type Plan, settingOf } from './change.ts';
import { manifestOf, recreatable } from './manifest.ts';
import { lineFor } from './shells.ts';
import type { Target } from './target.ts';
import { withStrategyOf } from './trial.ts';

const kubectl = (verb: string, ...words: readonly string[]): KubectlCommand => ({
  args: [...verb.split(' '), ...words],
});

/** A real kubeconfig may select another namespace. */
const namespaceFlag = ({
  cluster,
  pod: {
    metadata: { namespace = 'default' },
  },
}: Target): readonly string[] => (namespace === 'default' && !cluster.isReal ? [] : ['-n', namespace]);

const reference = (target: Target, object: KubeObject): readonly string[] => [
  object.kind.toLowerCase(),
  object.metadata.name ?? '',
  ...namespaceFlag(target),
];

/** A word from a snapshot must not pass for a flag. */
const operands = (words: readonly string[]): readonly string[] =>
  words.some((word) => word.startsWith('-')) ? ['--', ...words] : words;

/** Drops the fields that are undefined. */
const plain = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T;

function jsonPatchBetween(from: unknown, to: unknown, path = ''): readonly object[] {
  if (jsonEqual(from, to)) return [];
  if (to === undefined) return [{ op: 'remove', path }];
  const areLists = Array.isArray(from) && Array.isArray(to) && from.length <= to.length;
  if (!areLists && !(isObject(from) && isObject(to)))
    return [{ op: from === undefined ? 'add' : 'replace', path, value: to }];
  const [a, b] = [new Map(Object.entries(from as object)), new Map(Object.entries(to as object))];
  return [...new Set([...a.keys(), ...b.keys()])].flatMap((key) =>
    jsonPatchBetween(a.get(key), b.get(key), `${path}/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`),
  );
}

type Files = Record<string, string>;

/** A longer patch does not fit on the page's command line. */
const INLINE_PATCH_MAX = 40;

/** A merge patch is easier to read, but repeats whole lists. With `files`, a long patch is added to them. */
function patch(target: Target, from: KubeObject, to: KubeObject, files: Files | undefined): KubectlCommand {
  const merge = JSON.stringify(createMergePatch(from as JsonObject, to as JsonObject));
  const json = JSON.stringify(jsonPatchBetween(from, to));
  const [type, body] =
    merge.length <= json.length && !/ontainers":/.test(merge) ? ['merge', merge] : ['json', json];
  const words = [...reference(target, from), `--type=${type}`];
  if (files === undefined || body.length <= INLINE_PATCH_MAX) return kubectl('patch', ...words, '-p', body);
  const file = `${from.metadata.name}-patch.yaml`;
  files[file] = printYaml(JSON.parse(body) as JsonObject);
  return kubectl('patch', ...words, `--patch-file=${file}`);
}

/** `kubectl set resources`, if only the requests of one container change. */
function setResources(target: Target, before: PodSpec, after: PodSpec): KubectlCommand | undefined {
  const i = after.containers.findIndex((one, at) => !jsonEqual(one, before.containers[at]));
  const container = before.containers[i];
  if (container === undefined) return undefined;
  const requests = after.containers[i]?.resources?.requests ?? {};
  const containers = before.containers.with(i, mergePatch(container, { resources: { requests } }));
  if (!jsonEqual({ ...before, containers }, after)) return undefined;
  const changed = Object.entries(requests).filter(
    ([name, value]) => container.resources?.requests?.[name] !== value,
  );
  const choice = containers.length > 1 || before.initContainers ? ['-c', container.name] : [];
  return kubectl(
    'set resources',
    ...reference(target, target.workload),
    ...choice,
    `--requests=${changed.map((pair) => pair.join('=')).join()}`,
  );
}

function withEditedTemplate(plan: Plan, workload: KubeObject): KubeObject {
  const template = templateOf(workload);
  return template
    ? plain({
        ...workload,
        spec: {
          ...(workload['spec'] as object),
          template: { ...template, spec: editedSpec(plan, template.spec) },
        },
      })
    : workload;
}

/** So that the next run does not get stuck again. */
function patchCronJob(target: Target, plan: Plan, files: Files | undefined): readonly KubectlCommand[] {
  const owner = ownerOf(target.cluster.objects, target.workload);
  if (owner?.kind !== 'CronJob') return [];
  const spec = owner['spec'] as { readonly jobTemplate: KubeObject };
  const edited = { ...owner, spec: { ...spec, jobTemplate: withEditedTemplate(plan, spec.jobTemplate) } };
  return jsonEqual(owner, edited) ? [] : [patch(target, owner, edited, files)];
}

/** Our copy of a real object lacks its environment and arguments, so kubectl must patch the live one into the file. */
function exportPatched(target: Target, spec: PodSpec, file: string): KubectlCommand {
  const { args } = patch(target, target.workload, plain(recreatable(target.workload, spec)), undefined);
  return { args: [...args, '--dry-run=client', '-o', 'yaml'], outputFile: file };
}

/** Only these changes are allowed on an existing Pod. */
export const isInPlace = ({ workload }: Target, plan: Plan): boolean =>
  workload.kind === 'Pod' &&
  plan.every(({ kind, edit }) => edit === undefined || kind === 'tolerate' || kind === 'gates');

function workloadCommands(
  target: Target,
  plan: Plan,
  files: Files,
  patchFiles: Files | undefined,
): readonly KubectlCommand[] {
  const { workload, pod, method, waiting } = target;
  const isStrategyKept = settingOf(plan, 'maxUnavailable') === undefined;
  if (!editsPod(plan) && isStrategyKept) return [];
  const before = (templateOf(workload) ?? pod).spec;
  const after = plain(editedSpec(plan, before));
  if (isInPlace(target, plan)) return [patch(target, pod, { ...pod, spec: after }, patchFiles)];
  if (method === 'recreate') {
    const file = `${workload.metadata.name}-fixed.yaml`;
    const { isReal } = target.cluster;
    if (!isReal) files[file] = printYaml(plain(manifestOf(workload, after)));
    return [
      ...patchCronJob(target, plan, patchFiles),
      ...(isReal ? [exportPatched(target, after, file)] : []),
      kubectl('replace', '--force', '-f', file),
    ];
  }
  const update =
    (isStrategyKept && setResources(target, before, after)) ||
    patch(target, workload, withStrategyOf(plan, withEditedTemplate(plan, workload)), patchFiles);
  if (method === 'rollout') return [update];
  // Depending on its update strategy, the controller keeps a Pending Pod or has deleted it already.
  const names = waiting.map(({ metadata }) => metadata.name ?? '');
  return [update, kubectl('delete pod', ...names, ...namespaceFlag(target), '--ignore-not-found')];
}

/** The files that the commands read are added to `files`. */
export function commandsOf(
  target: Target,
  plan: Plan,
  files: Files = {},
  usesPatchFiles = false,
): readonly KubectlCommand[] {
  const lines = workloadCommands(target, plan, files, usesPatchFiles ? files : undefined);
  const classes = plan.flatMap(({ priorityClass: one }) =>
    one && one.metadata.uid === undefined
      ? kubectl('create priorityclass', one.metadata.name ?? '', `--value=${one.value}`)
      : [],
  );
  const claims = plan.flatMap(({ newClaim }) => {
    if (newClaim === undefined) return [];
    if (target.cluster.isReal) return { ...kubectl('create', '-f', '-'), input: JSON.stringify(newClaim) };
    const file = `${newClaim.metadata.name}-claim.yaml`;
    files[file] = printYaml(newClaim as KubeObject as JsonObject);
    return kubectl('create', '-f', file);
  });
  // Nodes are opened last, or Pods of the old template could take them.
  const onNodes = plan.flatMap(({ nodes }) =>
    nodes ? kubectl(nodes.verb, ...nodes.names, ...operands(nodes.args)) : [],
  );
  return [...classes, ...lines, ...claims, ...onNodes];
}

export function actionOf(target: Target, plan: Plan, usesPatchFiles: boolean): Action {
  const machine = settingOf(plan, 'newNode')?.metadata.name;
  if (machine !== undefined) return { kind: 'add-machine', machine };
  const files: Files = {};
  const line = lineFor('posix', commandsOf(target, plan, files, usesPatchFiles));
  return {
    kind: 'kubectl',
    session: 't1',
    line,
    ...(Object.keys(files).length > 0 && { files }),
  };
}
