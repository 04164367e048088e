/** A webhook call in Live. Each flight is one leg: to the admission gate, to the Pod, or back. */
import type { ReactNode } from 'react';
import { glide, ramp } from '../../../diagram/easing.ts';
import { point } from '../../../diagram/geometry.ts';
import { routeThrough, withoutRepeats } from '../../../diagram/route.ts';
import { useSession } from '../../../session/hooks.ts';
import { webhookCallsOf } from '../../../trace/api-requests/webhook-calls.ts';
import { Fade, Place } from '../place.tsx';
import type { Routes } from '../../../pictures/cluster/layout/routes.ts';
import type { WebhookLeg } from '../../../cluster-model/messages/flights.ts';
import { admissionGateOf, reviewWayOf } from './geometry.ts';
import { Detour } from './detour.tsx';

interface LegProps {
  readonly leg: WebhookLeg;
  /** The client's card. */
  readonly from: string;
  readonly routes: Routes;
  readonly progress: number;

  /** The record. */
  readonly children: ReactNode;
}

export function LiveWebhookLeg({ leg: { kind, uid }, from, routes, progress, children }: LegProps) {
  const call = webhookCallsOf(useSession().trace).findLast((one) => one.uid === uid);
  if (call === undefined) return null;
  const gate = admissionGateOf(routes);
  const waiting = point(gate.x - 60, gate.y);
  const way = routeThrough(withoutRepeats([...(routes.linkOf(from)?.wire ?? [gate]), waiting]));
  return (
    <Fade opacity={kind === 'arrival' ? ramp(progress, 0, 0.12) : 1}>
      <Place at={kind === 'arrival' ? way.at(glide(progress, 0, 1)) : waiting}>{children}</Place>
      {kind !== 'arrival' && (
        <Detour
          call={call}
          points={reviewWayOf(routes, call)}
          progress={progress + Number(kind !== 'review')}
        />
      )}
    </Fade>
  );
}
