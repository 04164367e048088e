/** Where wires can start, end and run, once the boxes have their places. */
import type { Item } from '../../diagram/frame.ts';
import {
  bottomOf,
  centreOf,
  clamp,
  type Point,
  point,
  type Rect,
  rect,
  rightOf,
} from '../../diagram/geometry.ts';
import type { Path } from '../../diagram/wiring.ts';
import type { Place } from '../../shapes/poses/pose.ts';
import { gateId, laneInset, stopId } from '../../shapes/control-plane/apiserver.ts';
import { partId } from '../../shapes/card.ts';
import type { StepStyle } from '../../shapes/component.ts';
import { agentId } from '../../shapes/nodes/node.ts';
import { nodeId } from '../../shapes/things/node.ts';

const NOWHERE = rect(0, 0, 0, 0);

export class Ports {
  readonly items: ReadonlyMap<string, Item>;
  readonly style: StepStyle;
  readonly apiserver: Rect;
  /** The height of the line through kube-apiserver on which all trails meet. */
  readonly busY: number;

  constructor(items: readonly Item[], style: StepStyle) {
    this.items = new Map(items.map((item) => [item.id, item]));
    this.style = style;
    this.apiserver = this.rectOf('apiserver');
    this.busY = centreOf(this.find('gates') ?? this.find(gateId('admission')) ?? this.apiserver).y;
  }

  find(id: string): Rect | undefined {
    return this.items.get(id)?.rect;
  }

  rectOf(id: string): Rect {
    return this.find(id) ?? NOWHERE;
  }

  /** The nearest place on the bus that is past the gates. */
  onBus(x: number): Point {
    const { apiserver, busY } = this;
    return point(
      clamp(x, Math.max(apiserver.x, rightOf(this.rectOf('gates'))) + 12, rightOf(apiserver) - 14),
      busY,
    );
  }

  /** Where the lane of a close-up's nth trail crosses the bus. */
  laneOf(index = 0, count = 1): Point {
    return point(rightOf(this.apiserver) - laneInset(index, count, this.style), this.busY);
  }

  /** Where a vertical wire from `from` enters etcd. */
  etcdAbove(from: Point): Point {
    return point(from.x, bottomOf(this.rectOf('etcd')));
  }

  /** From a sender to kube-apiserver's entrance. */
  entry(place: Place): readonly [Point, ...Point[]] {
    const { apiserver, busY } = this;
    const [end, client] = [point(apiserver.x + 14, busY), this.find('client')];
    if (place === 'controllers') return [point(end.x, this.rectOf(place).y), end];
    if (client === undefined || !this.style.isStacked || !this.style.closeUp)
      return [point(client ? rightOf(client) : 0, busY), end];
    const [x, { y }] = [client.x - 8, centreOf(client)];
    return [point(client.x, y), point(x, y), point(x, busY), end];
  }

  /** From the bus down to a component. */
  down(id: string, x: number): Path {
    const box = this.rectOf(id);
    const inside = (value: number) => clamp(value, box.x + 14, rightOf(box) - 14);
    const start = this.onBus(inside(x));
    const y = (bottomOf(this.apiserver) + box.y) / 2;
    return [start, point(start.x, y), point(inside(start.x), y), point(inside(start.x), box.y)];
  }

  /** From a point on or beside the bus to a node's kubelet. All cells share one wire. */
  toNode(name: string, from: Point): Path {
    const { closeUp, isStacked, isLow } = this.style;
    const item = this.items.get(nodeId(name));
    const node = item?.parent === 'cells' ? this.rectOf('cells') : (item?.rect ?? this.rectOf('nodes'));
    const port = this.find(partId(`kubelet/${name}`)) ?? this.find(agentId(name)) ?? node;
    const [edge, { y }] = [rightOf(this.rectOf('control-plane')), centreOf(port)];
    const via = (x: number, ...rest: readonly [Point, ...Point[]]) => [
      from,
      point(x, from.y),
      point(x, rest[0].y),
      ...rest,
    ];
    if (!closeUp) {
      const top = point(centreOf(node).x, this.rectOf('nodes').y);
      return isStacked
        ? via(edge + 7, point(top.x, top.y - 16), top)
        : via(edge + (isLow ? 9 : 14), point(port.x, y));
    }
    // Two paths that start on opposite sides of the bus do not cross.
    const offset = from.y - this.busY;
    return isStacked
      ? via(edge + (this.find(stopId('exit')) ? 8 : 19) - offset / 2, point(rightOf(node), y - offset))
      : via((edge + node.x) / 2 + (y > this.busY ? -offset : offset), point(port.x, y + offset));
  }
}
