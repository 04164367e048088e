/** Models kubectl pkg/cmd/set: image, resources, serviceaccount, selector. `set env` has a file of its own. */
import { parseSelector } from '../../../../kube/notation/labels.ts';
import type { PodSpec } from '../../../../kube/types/pod.ts';
import type { KubeObject, ResourceList } from '../../../../kube/json/value.ts';
import { isOn, takesFiles, valueOfFlag, type CommandLine } from '../command-line.ts';
import { type Found, findObjects, type FoundObjects } from '../objects.ts';
import { missingArgument, raise } from '../results.ts';
import { endWithErrors, fail } from '../script.ts';
import type { Script, Shell, Step } from '../types.ts';
import { readPairs, splitPairs } from './key-value-args.ts';
import { changeContainers, noPodSpec, podSpecOf, sendChange, withPodSpec } from './pod-spec-change.ts';
import { readResourceList } from './resource-list.ts';

type Changed = { readonly spec: PodSpec; readonly errors: readonly string[] };

interface Update {
  readonly done: string;
  readonly failing: string;
  readonly change: (spec: PodSpec) => Changed;
}

function* updateAll(
  line: CommandLine,
  { found, errors }: FoundObjects,
  { done, failing, change }: Update,
): Script {
  const failed = [...errors];
  // Every object is looked at before the first is changed.
  const changed = found.map((one) => {
    const spec = podSpecOf(one.object);
    return spec === undefined ? undefined : change(spec);
  });
  for (const [i, result] of changed.entries())
    failed.push(...(result === undefined ? [noPodSpec(found[i] as Found)] : result.errors));
  for (const [i, result] of changed.entries()) {
    const one = found[i] as Found;
    if (result !== undefined)
      failed.push(
        ...(yield* sendChange(line, one, {
          to: withPodSpec(one.object, result.spec),
          manager: 'kubectl-set',
          done,
          failing,
        })),
      );
  }
  return yield* endWithErrors(failed);
}

function imageError(
  line: CommandLine,
  resources: readonly string[],
  names: readonly string[],
): readonly string[] {
  const errors: string[] = [];
  if (isOn(line, 'all') && valueOfFlag(line, 'selector') !== '')
    errors.push('error: cannot set --all and --selector at the same time');
  if (resources.length === 0 && !takesFiles(line))
    errors.push(
      missingArgument(
        'error: one or more resources must be specified as <resource> <name> or <resource>/<name>',
      ),
    );
  if (names.length === 0) errors.push(missingArgument('error: at least one image update is required'));
  if (names.length > 1 && names.includes('*'))
    errors.push(
      'error: all containers are already specified by *, but saw more than one container_name=container_image pairs',
    );
  return errors;
}

/** kubectl set image deployment/NAME CONTAINER=IMAGE. */
export function* setImage(line: CommandLine, shell: Shell): Script {
  const split = splitPairs(line.args, 'image');
  if (typeof split === 'string') return yield* fail(split);
  const { set: images, remove } = readPairs(split.pairs);
  if (remove.length > 0)
    return yield* fail(`error: invalid image format: ${remove.map((name) => `${name}-`).join(', ')}`);
  const objects = yield* findObjects(line, shell, { args: split.resources });
  if (objects.errors.length > 0) return yield* endWithErrors(objects.errors);
  const wrong = imageError(line, split.resources, Object.keys(images));
  if (wrong.length > 0) return yield* endWithErrors(wrong);
  const change = (from: PodSpec): Changed => {
    let spec = from;
    const errors: string[] = [];
    for (const [name, image] of Object.entries(images)) {
      const result = changeContainers(spec, name, (container) => ({ ...container, image }));
      spec = result.spec;
      if (result.count === 0)
        errors.push(
          raise(
            { kind: 'mismatch', field: 'containers' },
            `error: error: unable to find container named ${JSON.stringify(name)}`,
          ),
        );
    }
    return { spec, errors };
  };
  return yield* updateAll(line, objects, {
    done: 'image updated',
    failing: 'failed to patch image update to pod template: ',
    change,
  });
}

/** kubectl set resources deployment/NAME --limits=cpu=1 --requests=memory=64Mi. */
export function* setResources(line: CommandLine, shell: Shell): Script {
  const objects = yield* findObjects(line, shell, { args: line.args });
  if (objects.errors.length > 0) return yield* endWithErrors(objects.errors);
  if (isOn(line, 'all') && valueOfFlag(line, 'selector') !== '')
    return yield* fail('error: cannot set --all and --selector at the same time');
  const [limits, requests] = ['limits', 'requests'].map((name) =>
    readResourceList((line.flags.get(name) ?? []).at(-1) ?? ''),
  ) as [ResourceList | string, ResourceList | string];
  if (valueOfFlag(line, 'limits') === '' && valueOfFlag(line, 'requests') === '')
    return yield* fail(
      'error: you must specify an update to requests or limits (in the form of --requests/--limits)',
    );
  if (typeof limits === 'string') return yield* fail(`error: ${limits}`);
  if (typeof requests === 'string') return yield* fail(`error: ${requests}`);
  const wanted = valueOfFlag(line, 'containers') || '*';
  const merged = (now: ResourceList | undefined, more: ResourceList) =>
    now === undefined && Object.keys(more).length === 0 ? undefined : { ...now, ...more };
  const change = (from: PodSpec): Changed => {
    const { spec, count } = changeContainers(from, wanted, (container) => {
      const next = {
        limits: merged(container.resources?.limits, limits),
        requests: merged(container.resources?.requests, requests),
      };
      return {
        ...container,
        resources: {
          ...container.resources,
          ...(next.limits ? { limits: next.limits } : {}),
          ...(next.requests ? { requests: next.requests } : {}),
        },
      };
    });
    return {
      spec,
      errors:
        count > 0
          ? []
          : [
              raise(
                { kind: 'mismatch', field: 'containers' },
                `error: error: unable to find container named ${wanted}`,
              ),
            ],
    };
  };
  return yield* updateAll(line, objects, {
    done: 'resource requirements updated',
    failing: 'failed to patch resources update to pod template ',
    change,
  });
}

/** kubectl set serviceaccount deployment NAME ACCOUNT. */
export function* setServiceAccount(line: CommandLine, shell: Shell): Script {
  const serviceAccountName = line.args.at(-1);
  if (serviceAccountName === undefined) return yield* fail('error: serviceaccount is required');
  const objects = yield* findObjects(line, shell, { args: line.args.slice(0, -1) });
  if (objects.errors.length > 0) return yield* endWithErrors(objects.errors);
  return yield* updateAll(line, objects, {
    done: 'serviceaccount updated',
    failing: 'failed to patch ServiceAccountName ',
    change: (spec) => ({ spec: { ...spec, serviceAccountName }, errors: [] }),
  });
}

function selectedBy(text: string): Readonly<Record<string, string>> | string {
  const selector = parseSelector(text);
  if (typeof selector === 'string') return `couldn't parse the selector string "${text}": ${selector}`;
  const odd = selector.requirements.find((r) => !['=', '=='].includes(r.operator));
  return odd === undefined
    ? Object.fromEntries(selector.requirements.map((r) => [r.key, r.values[0] ?? '']))
    : `match expression on ${odd.key} not supported on this object`;
}

/** kubectl set selector service NAME app=web. */
export function* setSelector(line: CommandLine, shell: Shell): Script {
  const text = line.args.at(-1);
  if (text === undefined) return yield* fail('error: one selector is required');
  const selector = selectedBy(text);
  if (typeof selector === 'string') return yield* fail(`error: ${selector}`);
  const { found, errors } = yield* findObjects(line, shell, { args: line.args.slice(0, -1) });
  const failed = [...errors];
  for (const one of found) failed.push(...(yield* selectWith(line, one, selector)));
  return yield* endWithErrors(failed);
}

function* selectWith(
  line: CommandLine,
  found: Found,
  selector: Readonly<Record<string, string>>,
): Step<readonly string[]> {
  if (found.object.kind !== 'Service') return ['error: setting a selector is only supported for Services'];
  const spec = found.object['spec'] as object;
  const to = { ...found.object, spec: { ...spec, selector } } as KubeObject;
  return yield* sendChange(line, found, {
    to,
    manager: 'kubectl-set',
    done: 'selector updated',
    failing: '',
  });
}
