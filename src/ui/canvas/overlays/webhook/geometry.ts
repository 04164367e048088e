/** Where a request waits for a webhook, and the way that its review takes. */

import { bottomOf, centreOf, type Point, point, rightOf } from '../../../diagram/geometry.ts';
import { simplified } from '../../../diagram/wiring.ts';
import type { WebhookCall } from '../../../trace/api-requests/webhook-calls.ts';
import type { Routes } from '../../../pictures/cluster/layout/routes.ts';
import { gateId } from '../../../shapes/control-plane/apiserver.ts';
import { cardOfNode } from '../../../cluster-model/components/topology.ts';

const CLEARANCE = 24;

export const admissionGateOf = (routes: Routes): Point => centreOf(routes.rectOf(gateId('admission')));

/** It goes to the Pod, and not through the kubelet. A review that is never sent stops at kube-apiserver's edge. */
export function reviewWayOf(routes: Routes, call: WebhookCall): readonly Point[] {
  const start = point(rightOf(routes.rectOf(gateId('admission'))), routes.hub.y);
  const [node, link] = [routes.cards.get(cardOfNode(call.node)), routes.linkOf(cardOfNode(call.node))];
  if (node === undefined || link === undefined)
    return [start, point(rightOf(routes.rectOf('apiserver')) + 36, start.y)];
  const pod = routes.find(call.pod) ?? { ...node, height: node.height / 2 };
  const [end, wire] = [point(centreOf(pod).x, bottomOf(pod)), link.wire.slice(1).toReversed()];
  const y = end.y + CLEARANCE;
  return simplified([start, ...wire, point((wire.at(-1) as Point).x, y), point(end.x, y), end]);
}
