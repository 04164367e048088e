/** The trails that a step's messages leave, each with its number and, where there is room, its verb. */

import { observed } from '../../../../protocol/evidence.ts';
import { arrange } from '../../../diagram/box.ts';
import { offsetBy } from '../../../diagram/card-offsets.ts';
import type { Item, Wire } from '../../../diagram/frame.ts';
import { inflate, overlaps, point, type Rect, rectAround, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { routeThrough } from '../../../diagram/route.ts';
import { type Path, simplified } from '../../../diagram/wiring.ts';
import { hopGroupLabel } from '../../../narration/hop-labels.ts';
import { pathOf } from './messages.ts';
import { CONTROLLERS } from '../../../cluster-model/components/topology.ts';
import type { StepTrail } from './trails.ts';
import { SMALL } from '../../../shapes/basics.ts';
import { trailLabel } from '../../../shapes/trail-label.ts';
import type { ClusterFrame } from '../layout/cluster-layout.ts';

const STEP = 6;

export interface MessageTrail {
  readonly wire: Wire;
  readonly label: readonly Item[];
}

export function drawMessageTrails(
  { frame, routes }: ClusterFrame,
  trails: readonly (Pick<StepTrail, 'hop' | 'number'> & { readonly path?: Path })[],
  colour: string,
  taken: readonly Rect[] = [],
): readonly MessageTrail[] {
  const obstacles = [...frame.items, ...frame.labels]
    .filter(
      ({ paint, target }) =>
        paint?.kind === 'text' ||
        paint?.kind === 'icon' ||
        target?.kind === 'pod' ||
        target?.kind === 'record',
    )
    .map((item) => inflate(item.rect, 1))
    .concat(taken);
  return trails.map(({ hop, number, path = pathOf(routes, hop) }) => {
    // Inside kube-apiserver, a response's trail would cross out the gates.
    const back =
      hop.role === 'answer' && hop.wire === 'http'
        ? routes.linkOf(routes.topology.cardOf(hop.to) ?? '')
        : undefined;
    const points = back ? simplified(back.wire.toReversed()) : path;
    const route = routeThrough(points);
    obstacles.push(rectAround(route.at(1 - 5 / route.length), 13, 13));
    const count = Math.ceil(route.length / STEP);
    const places = [elide(hopGroupLabel(hop), 16), '']
      .flatMap((verb, form) => {
        const box = { ...trailLabel(number - 1, verb, colour, SMALL, observed(hop)), id: `trail:${hop.id}` };
        const shifts = [
          point(0, 0),
          point((box.width - box.height) / 2, 0),
          ...[-1, 1].flatMap((side) => [
            point(side * (box.width / 2 + 8), 0),
            point(0, side * (box.height / 2 + 8)),
          ]),
        ];
        return Array.from({ length: count + 1 }, (_, i) => i / count).flatMap((share) =>
          shifts.map((shift, i) => ({
            box,
            at: rectAround(offsetBy(route.at(share), shift), box.width, box.height),
            cost: 4 * form + Math.sign(i) + Math.abs(share - 0.5),
          })),
        );
      })
      .sort((a, b) => a.cost - b.cost);
    // Left of the control plane, a controller's label would seem to be the client's.
    const left = routes.topology.cardOf(hop.from) === CONTROLLERS ? routes.rectOf('apiserver').x - 4 : 0;
    const isFree = ({ at }: { readonly at: Rect }) =>
      at.x >= left && rightOf(at) <= frame.size.width && !obstacles.some((one) => overlaps(at, one));
    const place = places.find(isFree);
    if (place) obstacles.push(inflate(place.at, 2));
    return {
      wire: {
        id: `trail:${hop.id}`,
        points,
        colour,
        width: 3,
        evidence: observed(hop),
        isDotted: hop.wire === 'http' && hop.role === 'event',
      },
      label: place ? arrange(place.box, place.at) : [],
    };
  });
}
