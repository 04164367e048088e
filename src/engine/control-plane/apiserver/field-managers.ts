/** Who writes an object, and what server-side apply has to know of its kind. */
import type { Actor } from '../../../kube/patch/server-side-apply/apply.ts';
import {
  ANY,
  type Shape,
  shapeOfDefinition,
  shapeOfKind,
} from '../../../kube/patch/server-side-apply/shape.ts';
import { schemaOfVersion } from '../../../kube/schema/custom-resources/definition.ts';
import type { Resource } from '../../../kube/kinds/kinds.ts';
import { timeText } from '../../../kube/notation/time.ts';
import { apiVersionOf } from '../../../kube/json/value.ts';
import type { HttpRequest } from '../../wires/http.ts';
import type { Call, StageWorld } from './types.ts';

/** Who is named as the writer: fieldManager, or the first word of the user agent. */
export function managerOf({ request }: Call): string {
  const named = request.query.find(([key]) => key === 'fieldManager')?.[1];
  if (named) return named;
  const slash = request.userAgent.indexOf('/');
  return slash < 0 ? request.userAgent : request.userAgent.slice(0, slash);
}

const APPLY_PATCH = 'application/apply-patch+yaml';

export const isApply = ({ contentType }: HttpRequest): boolean => contentType.startsWith(APPLY_PATCH);

export function shapeOf({ custom, group, version, kind }: Resource): Shape {
  if (custom !== undefined) return shapeOfDefinition(schemaOfVersion(custom.version));
  return shapeOfKind(apiVersionOf(group, version), kind) ?? ANY;
}

/** Who writes, as managedFields has it. */
export function actorOf(call: Call, world: Pick<StageWorld, 'nowUs' | 'epochSeconds'>): Actor {
  const { group, version } = call.info.resource as Resource;
  return {
    manager: managerOf(call),
    subresource: call.info.subresource,
    apiVersion: apiVersionOf(group, version),
    time: timeText(world.nowUs, world.epochSeconds),
  };
}
