/** Whether an object may refer to one of the core group: in its own namespace always, in another with a ReferenceGrant there. */
import { GROUP, type ObjectReference, type ReferenceGrant } from './objects.ts';

export function mayRefer(
  from: { readonly kind: 'Gateway' | 'HTTPRoute'; readonly namespace: string },
  to: { readonly kind: 'Secret' | 'Service' } & ObjectReference,
  grants: readonly ReferenceGrant[],
): boolean {
  const { namespace = from.namespace, name } = to;
  if (namespace === from.namespace) return true;
  return grants.some(
    ({ metadata, spec }) =>
      metadata.namespace === namespace &&
      spec.from.some(
        (one) => one.group === GROUP && one.kind === from.kind && one.namespace === from.namespace,
      ) &&
      spec.to.some((one) => one.group === '' && one.kind === to.kind && (one.name ?? name) === name),
  );
}
