/** CustomResourceDefinitions in the Established state, as a running cluster has them. */
import type { Definition } from '../../kube/schema/custom-resources/definition.ts';
import { nextStatus } from '../../kube/schema/custom-resources/names-controller.ts';
import { formatSeconds } from '../../kube/notation/time.ts';
import { EPOCH_SECONDS } from '../../protocol/epoch.ts';

/** As old as the cluster is when a world begins. */
const INSTALLED = formatSeconds(EPOCH_SECONDS - 3600);

/** A definition whose names were accepted, and which is served. */
export function establishedDefinition(definition: Definition): Definition {
  const storedVersions = definition.spec.versions.flatMap(({ name, storage }) => (storage ? [name] : []));
  const status = { conditions: null, acceptedNames: { plural: '', kind: '' }, storedVersions };
  let now: Definition = { ...definition, metadata: { ...definition.metadata, generation: 1 }, status };
  for (let next = nextStatus(now, [], INSTALLED); next; next = nextStatus(now, [], INSTALLED))
    now = { ...now, status: next };
  return now;
}
