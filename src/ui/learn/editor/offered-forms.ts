/** The forms that the editor offers: those that can draw something that will exist again when the lesson plays. */
import { controllerOf } from '../../../kube/api/owner-references.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { BOOT_UNTIL_US } from '../../../protocol/default-world.ts';
import type { FormContext } from '../../forms/read-form.ts';
import { drawableForms, type RelatedForm } from '../../forms/related-forms.ts';

const BOOKKEEPING = /^(?:events|leases|endpoints|endpointslices|controllerrevisions)[./]/;
/** Of the objects that a new cluster has: its nodes, and what is in a namespace other than the system's. */
const NOTABLE_AT_BOOT = /^nodes\/|^[^/]+\/(?!kube-)[^/]+\//;

/** A StatefulSet numbers its Pods, a CronJob names its Jobs after the time, and a provisioner its volumes after a UID. */
function hasGeneratedName(key: string, object: KubeObject): boolean {
  const owner = controllerOf(object)?.kind;
  if (owner === 'CronJob' || key.startsWith('persistentvolumes/pvc-')) return true;
  return object.metadata.generateName !== undefined && owner !== 'StatefulSet';
}

export function offeredForms(context: FormContext, parts: readonly string[]): readonly RelatedForm[] {
  const { trace, us } = context;
  const objects = trace.objectsAt(us).filter(({ key }) => !BOOKKEEPING.test(key));
  const isNew = (key: string) => trace.objectAt(key, BOOT_UNTIL_US) === undefined;
  const keys = objects.map(({ key }) => key);
  const generated = new Set(
    objects.filter(({ key, object }) => hasGeneratedName(key, object as KubeObject)).map(({ key }) => key),
  );
  const notable = [...keys.filter(isNew), ...keys.filter((key) => !isNew(key) && NOTABLE_AT_BOOT.test(key))];
  // A form may choose another object than the one that it is asked about, so the result is filtered.
  return drawableForms(context, [...notable, ...parts]).filter(({ key }) => !generated.has(key));
}
