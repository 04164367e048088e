/** Changes to the Pod spec of an object, sent as a strategic patch. Models pkg/cmd/set/helper.go and polymorphichelpers/updatepodspec.go. */
import { lookupTable } from '../../../../base/lookup.ts';
import { schemaOfKind } from '../../../../kube/kinds/schema.ts';
import { createTwoWayPatch } from '../../../../kube/patch/three-way.ts';
import type { Container, PodSpec } from '../../../../kube/types/pod.ts';
import { isObject, type JsonObject, type KubeObject } from '../../../../kube/json/value.ts';
import { isOn, type CommandLine } from '../command-line.ts';
import { type Found, patchObject } from '../objects.ts';
import { dryRunOf, printResult } from '../output.ts';
import { STRATEGIC_PATCH } from '../script.ts';
import { bodyOf, reasonOf } from '../status-text.ts';
import type { Step } from '../types.ts';

const TEMPLATE = ['spec', 'template', 'spec'];
const PLACES: Readonly<Record<string, readonly string[]>> = lookupTable({
  Pod: ['spec'],
  ReplicationController: TEMPLATE,
  Deployment: TEMPLATE,
  DaemonSet: TEMPLATE,
  ReplicaSet: TEMPLATE,
  StatefulSet: TEMPLATE,
  Job: TEMPLATE,
  CronJob: ['spec', 'jobTemplate', 'spec', 'template', 'spec'],
});

/** The Pod spec of an object, or undefined where it has none. */
export function podSpecOf(object: KubeObject): PodSpec | undefined {
  const place = PLACES[object.kind];
  if (!place) return undefined;
  let at: unknown = object;
  for (const field of place) at = isObject(at) ? at[field] : undefined;
  return at as PodSpec | undefined;
}

function withValueAt(object: JsonObject, path: readonly string[], value: unknown): JsonObject {
  const [field = '', ...rest] = path;
  const inner = object[field];
  return {
    ...object,
    [field]: rest.length === 0 ? value : withValueAt(isObject(inner) ? inner : {}, rest, value),
  };
}

/** The object with another Pod spec. */
export function withPodSpec(object: KubeObject, spec: PodSpec): KubeObject {
  return withValueAt(object, PLACES[object.kind] ?? ['spec'], spec) as KubeObject;
}

/** `*`, `web`, `web-*`. */
export function containerFits(name: string, wanted: string): boolean {
  const parts = wanted.split('*');
  if (parts.length === 1) return name === wanted;
  const [first = ''] = parts;
  const last = parts.at(-1) ?? '';
  return name.length >= first.length + last.length && name.startsWith(first) && name.endsWith(last);
}

/** The spec with every container that fits changed, and how many did. */
export function changeContainers(
  spec: PodSpec,
  wanted: string,
  change: (container: Container) => Container,
): { readonly spec: PodSpec; readonly count: number } {
  let count = 0;
  const each = (container: Container) => {
    if (!containerFits(container.name, wanted)) return container;
    count += 1;
    return change(container);
  };
  const containers = spec.containers.map(each);
  const init = spec.initContainers?.map(each);
  return { spec: { ...spec, containers, ...(init ? { initContainers: init } : {}) }, count };
}

/** `deployments/shop`: how kubectl names an object in errors. */
export function resourceSlashName({ resource, object }: Found): string {
  return `${resource.plural}/${object.metadata.name ?? ''}`;
}

export function noPodSpec(found: Found): string {
  const { group, version } = found.resource;
  const type = `*${group === '' ? 'v1' : version}.${found.resource.kind}`;
  return `error: error: ${resourceSlashName(found)} the object is not a pod or does not have a pod template: ${type}\n`;
}

interface Change {
  readonly to: KubeObject;
  readonly manager: string;
  /** `image updated`. */
  readonly done: string;
  /** What stands before a refusal. */
  readonly failing: string;
  /** What is wrong if nothing differs; left out where that is fine. */
  readonly unchanged?: string;
}

/** Sends what differs; nothing if nothing does. */
export function* sendChange(
  line: CommandLine,
  found: Found,
  { to, manager, done, failing, unchanged }: Change,
): Step<readonly string[]> {
  const patch = createTwoWayPatch(
    found.object as unknown as JsonObject,
    to as unknown as JsonObject,
    schemaOfKind(to.apiVersion, to.kind),
  );
  if (Object.keys(patch).length === 0) return unchanged === undefined ? [] : [`error: ${unchanged}`];
  if (dryRunOf(line) === 'client' || isOn(line, 'local')) {
    yield* printResult(line, found.resource, to, done);
    return [];
  }
  const answer = yield* patchObject(line, found, { contentType: STRATEGIC_PATCH, body: patch, manager });
  const reason = reasonOf(answer);
  if (reason !== undefined) return [`error: ${failing}${reason}`];
  yield* printResult(line, found.resource, bodyOf<KubeObject>(answer), done);
  return [];
}
