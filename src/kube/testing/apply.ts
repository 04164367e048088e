/** Adapter of server-side apply: steps of one or several managers, with what each made of the object. */
import {
  type Actor,
  apply as applied,
  describeConflicts,
  withUpdatedManagedFields,
} from '../patch/server-side-apply/apply.ts';
import { emptyObject, goRoundTrip } from '../patch/server-side-apply/go-object.ts';
import { ANY, shapeOfKind } from '../patch/server-side-apply/shape.ts';
import { applyDefaults } from '../schema/defaults/defaults.ts';
import { mergePatch } from '../patch/merge-patch.ts';
import { jsonEqual, type KubeObject } from '../json/value.ts';

interface Step {
  readonly op: 'apply' | 'update' | 'mergePatch';
  readonly manager: string;
  readonly object?: KubeObject;
  readonly patch?: object;
  readonly force?: boolean;
  readonly subresource?: string;
}

interface Outcome {
  readonly object?: KubeObject;
  readonly managedFields?: readonly object[];
  readonly error?: string;
  readonly code?: number;
  readonly reason?: string;
  readonly causes?: readonly object[];
}

const whole = (object: KubeObject): KubeObject => applyDefaults(goRoundTrip(object));

function play(live: KubeObject | undefined, step: Step): Outcome | KubeObject {
  const { apiVersion, kind } = (live ?? step.object) as KubeObject;
  const shape = shapeOfKind(apiVersion, kind) ?? ANY;
  const actor: Actor = {
    manager: step.manager,
    subresource: step.subresource ?? '',
    apiVersion,
    time: undefined,
  };
  if (step.op === 'apply') {
    const patch = step.object as KubeObject;
    if (patch.metadata.managedFields !== undefined)
      return { error: 'metadata.managedFields must be nil', code: 400, reason: 'BadRequest' };
    const result = applied(live, patch, actor, step.force === true, shape);
    if (result.is === 'mistake') return { error: result.text };
    if (result.is === 'object') return whole(result.object);
    const { causes, message } = describeConflicts(result.conflicts);
    return { error: message, code: 409, reason: 'Conflict', causes };
  }
  const old = live ?? emptyObject(apiVersion, kind);
  const next =
    step.op === 'update' ? (step.object as KubeObject) : (mergePatch(old, step.patch ?? {}) as KubeObject);
  return withUpdatedManagedFields(old, whole(next), actor, shape);
}

const sorted = (list: readonly object[] | undefined) =>
  [...(list ?? [])].map((one) => JSON.stringify(one)).sort();

/** Undefined: both agree. */
export function apply(
  { steps }: { readonly steps: readonly Step[] },
  out: { readonly steps: readonly Outcome[] },
): unknown {
  let live: KubeObject | undefined;
  for (const [i, step] of steps.entries()) {
    const wanted = out.steps[i];
    if (wanted === undefined) return undefined;
    const result = play(live, step);
    if (!('metadata' in result)) {
      const { causes, ...rest } = result as Outcome;
      const { causes: wantedCauses, ...wantedRest } = wanted;
      const isSame = jsonEqual(rest, wantedRest) && jsonEqual(sorted(causes), sorted(wantedCauses));
      if (!isSame) return { step: i, got: result, wanted };
      continue;
    }
    live = result as KubeObject;
    const { managedFields, ...metadata } = live.metadata;
    const got = { object: { ...live, metadata }, managedFields: managedFields ?? [] };
    const isSame =
      jsonEqual(got.object, wanted.object) && jsonEqual(got.managedFields, wanted.managedFields ?? []);
    if (!isSame) return { step: i, got, wanted };
  }
  return undefined;
}
