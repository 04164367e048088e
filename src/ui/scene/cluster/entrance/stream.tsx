/** A stream of requests: ribbons as wide as their share, a sample of the requests as dots, and a cross where they fail. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import { ramp } from '../../../diagram/easing.ts';
import type { Point } from '../../../diagram/geometry.ts';
import { type Route, routeThrough, withoutRepeats } from '../../../diagram/route.ts';
import { Box, Place } from '../../shapes/basics.tsx';
import { FAILED } from '../../shapes/block.tsx';
import type { Flow } from './flows.ts';
import { type Ground, isSameStop, legsOf } from './geometry.ts';
import type { TracedRequest } from './outcomes.ts';
import type { Plan } from './plan.ts';

export const PACKET = 'var(--w-packet)';
const RIBBON = { min: 3.5, max: 26 } as const;
const DOTS_MAX = 48;
/** A dot travels for this share of a step, and goes on in the next step. */
const TRAVEL_SHARE = 0.6;
const FADE_SHARE = 0.15;

export const routeOf = (points: readonly Point[]): Route => routeThrough(withoutRepeats(points), 20);

export function Cross({ at, scale = 1 }: { readonly at: Point; readonly scale?: number }) {
  return (
    <Place at={at} scale={scale}>
      <Box
        box={{ x: -14, y: -14, width: 28, height: 28 }}
        radius={7}
        fill={FAILED}
        stroke="var(--bg)"
        strokeWidth={3}
      />
      <path d="M-5.5-5.5l11 11m0-11-11 11" stroke="var(--pill-ink)" strokeWidth={3} />
    </Place>
  );
}

interface StreamProps {
  readonly plan: Plan;
  readonly ground: Ground;
  readonly colourOf: (request: TracedRequest) => string;
  readonly progress: number;
}

const progressOf = ({ span }: Plan, us: number): number => ramp(us, span.fromUs, span.toUs);

/** 0 to 1. It has reached its final value when the step holds. */
function presenceOf(plan: Plan, { opensAtUs, closesAtUs }: Flow, progress: number): number {
  const since = (us: number, delay = 0) => {
    const from = Math.min(progressOf(plan, us) + delay, 1 - FADE_SHARE);
    return ramp(progress, from, from + FADE_SHARE);
  };
  return (
    (opensAtUs === undefined ? 1 : since(opensAtUs)) *
    (closesAtUs === undefined ? 1 : 1 - since(closesAtUs, TRAVEL_SHARE))
  );
}

/** The configured share of a Pod behind an Ingress controller with several backends. */
function weightOf({ entrance }: Plan, { end }: TracedRequest): number | undefined {
  const backends = entrance.controller?.backends ?? [];
  const backend = backends.find(({ endpoints }) => endpoints.some(({ pod }) => pod === end.pod));
  return backend && backends.length > 1 ? backend.share / backend.endpoints.length : undefined;
}

const sumOf = (parts: readonly { readonly count: number }[]) =>
  parts.reduce((sum, { count }) => sum + count, 0);

/** A ribbon is as wide as its weight, or else as its measured share. */
export function Ribbons({ plan, ground, colourOf, progress }: StreamProps) {
  const flows = plan.flows
    .map((flow) => {
      const presence = presenceOf(plan, flow, progress);
      return { request: flow.requests[0], presence, count: presence * flow.requests.length };
    })
    .filter(({ presence }) => presence > 0);
  const legs = flows.flatMap((flow) =>
    legsOf(ground, flow.request).map((points, i, all) => ({
      ...flow,
      d: routeOf(points).pathTo(1),
      isLast: i > 0 && i === all.length - 1,
    })),
  );
  return (
    <g opacity={0.45} strokeLinecap="butt">
      {[...groupBy(legs, ({ d }) => d)].map(([d, same]) => {
        const { request, isLast } = same[0] as (typeof legs)[number];
        const share = (isLast ? weightOf(plan, request) : undefined) ?? sumOf(same) / sumOf(flows);
        return (
          <path
            key={d}
            d={d}
            stroke={isLast ? colourOf(request) : PACKET}
            strokeWidth={Math.max(RIBBON.min, RIBBON.max * share)}
            opacity={Math.max(...same.map(({ presence }) => presence))}
          />
        );
      })}
    </g>
  );
}

/** A dot takes the colour of its Pod once that has been chosen. `progress` goes beyond 1 for the previous step. */
export function Dots({ plan, ground, colourOf, progress }: StreamProps) {
  const stride = Math.ceil(plan.stream.length / DOTS_MAX);
  return plan.flows.flatMap(({ requests, closesAtUs }) => {
    const legs = legsOf(ground, requests[0]);
    const route = routeOf(legs.flat());
    const chosenFrom = legs.length > 1 ? 1 - routeOf(legs.at(-1) ?? []).length / route.length : 1;
    return requests.map((request, i) => {
      const start = progressOf(plan, request.atUs);
      // A path that closes is empty by the end of the step.
      const share =
        (progress - start) / Math.min(TRAVEL_SHARE, closesAtUs === undefined ? 1 : 1 + 1e-9 - start);
      if (i % stride !== 0 || share <= 0 || share >= 0.98) return null;
      const { x, y } = route.at(share);
      // Dots that were sent close together would cover each other.
      const offset = share > chosenFrom ? 0 : (((i / stride) % 3) - 1) * 5;
      return (
        <circle
          key={request.id}
          cx={x + offset}
          cy={y + offset}
          r={7}
          fill={share > chosenFrom ? colourOf(request) : PACKET}
          stroke="var(--bg)"
          strokeWidth={1.5}
        />
      );
    });
  });
}

export function Failures({ plan, ground, progress }: StreamProps) {
  return plan.flows.map((flow) => {
    const [request] = flow.requests;
    if (request.failedAt === undefined) return null;
    const route = routeOf(
      legsOf(ground, request).at(isSameStop(request.failedAt, request.entry) ? 0 : -1) ?? [],
    );
    // It stays clear of the label at the end.
    return (
      <Cross key={request.id} at={route.at(1 - 8 / route.length)} scale={presenceOf(plan, flow, progress)} />
    );
  });
}
