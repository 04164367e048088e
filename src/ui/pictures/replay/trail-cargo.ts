/** The things that travel along a step's trails. */
import { type Box, carried, row } from '../../diagram/box.ts';
import type { Item, Way, Wire } from '../../diagram/frame.ts';
import { bottomOf, centreOf, type Point, point } from '../../diagram/geometry.ts';
import { type Draft, type Stop, STOPS } from '../../shapes/poses/close-up-pose.ts';
import { stopId } from '../../shapes/control-plane/apiserver.ts';
import { CARGO, paperBox, tagBox } from '../../shapes/cargo.ts';
import type { StepStyle } from '../../shapes/component.ts';
import { sheetSurface } from '../../shapes/things/record.ts';
import { trials } from './decision-marks.ts';
import type { Ports } from './ports.ts';
import { spanOf } from '../../shapes/timing.ts';

function draftWay(ports: Ports, { place, from, to }: Draft): Way {
  const hub = ports.laneOf();
  const at = (stop: Stop): Point => {
    const box = ports.find(stop === 'sender' ? place : stopId(stop));
    if (stop === 'etcd') return point(hub.x, bottomOf(ports.rectOf('etcd')) - 30);
    return box ? centreOf(box) : stop === 'sender' ? ports.entry(place)[0] : hub;
  };
  return { points: STOPS.slice(STOPS.indexOf(from), STOPS.indexOf(to) + 1).map(at), span: spanOf(0, 1) };
}

/** The draft and the watch copy travel to where the frame has them. */
export function withWays(ports: Ports, items: readonly Item[], [trail]: readonly Wire[]): readonly Item[] {
  const draft = ports.style.closeUp?.draft;
  const ways = new Map<string, Way>();
  if (draft && draft.to !== 'sender') ways.set(CARGO.draft, draftWay(ports, draft));
  if (!draft && trail?.span && trail.isDotted)
    ways.set(CARGO.copy, { points: [...trail.points, centreOf(ports.rectOf(CARGO.copy))], span: trail.span });
  return items.map((item) => ({ ...item, way: ways.get(item.id) ?? ways.get(item.parent) }));
}

/** A blank sheet, or in a close-up the Pod's copy or the value that is written. */
function loadOf(
  { pose, closeUp, scale }: StepStyle,
  { id, colour, isDotted = false }: Wire,
  index: number,
): Box {
  if (!closeUp)
    return row({
      id: `cargo:${id}`,
      width: 20,
      height: 25,
      paint: { ...sheetSurface(colour, 0.3), isDashed: isDotted },
    });
  if (isDotted) return { ...paperBox(CARGO.copy, closeUp.pod, scale), id: 'cargo:delivery' };
  const stamp = pose.records[0]?.fields.find(
    ({ look, name }) => look === 'stamp' && /^(?:nodeName|status|phase)$/.test(name),
  );
  return tagBox(stamp?.value ?? pose.trails[index]?.verb ?? '', colour, scale.subject);
}

/** What is gone once it has arrived. */
export function cargoOf(ports: Ports, wires: readonly Wire[]): readonly Item[] {
  const { pose, closeUp, scale } = ports.style;
  if (closeUp) {
    const { decision, draft, pod } = closeUp;
    if (decision) return trials(ports, decision, pod);
    if (draft)
      return draft.to === 'etcd' ? carried(paperBox(CARGO.draft, pod, scale), draftWay(ports, draft)) : [];
    if (ports.find(CARGO.copy) || pose.trails.length > 2) return [];
  }
  return wires.flatMap((wire, i) =>
    wire.span && wire.junction
      ? carried(loadOf(ports.style, wire, i), { points: wire.points, span: wire.span })
      : [],
  );
}
