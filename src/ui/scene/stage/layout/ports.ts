/** Where wires can start, end and run, once the boxes have their places. */
import type { Item } from '../../../diagram/frame.ts';
import {
  bottomOf,
  centreOf,
  clamp,
  type Point,
  point,
  type Rect,
  rect,
  rightOf,
} from '../../../diagram/geometry.ts';
import type { Path } from '../../../diagram/wiring.ts';
import { gateId } from '../shapes/apiserver.ts';
import { KUBELET_SIZE } from '../shapes/node.ts';
import { nodeId } from '../things/node.ts';
import { MARGIN, type Places } from './places.ts';

const NOWHERE = rect(0, 0, 0, 0);

export class Ports {
  readonly items: ReadonlyMap<string, Item>;
  readonly places: Places;
  /** The height of the line through kube-apiserver on which all trails meet. */
  readonly busY: number;
  readonly client: Point;

  constructor(items: readonly Item[], places: Places) {
    this.items = new Map(items.map((item) => [item.id, item]));
    this.places = places;
    this.busY = centreOf(this.rectOf(this.items.has('gates') ? 'gates' : gateId('admission'))).y;
    this.client = point(places.client ? MARGIN + places.client.width : 0, this.busY);
  }

  rectOf(id: string): Rect {
    return this.items.get(id)?.rect ?? NOWHERE;
  }

  /** The nearest place on the bus that is past the gates. */
  onBus(x: number): Point {
    const apiserver = this.rectOf('apiserver');
    return point(
      clamp(x, Math.max(apiserver.x, rightOf(this.rectOf('gates'))) + 12, rightOf(apiserver) - 14),
      this.busY,
    );
  }

  /** From the bus down to a component. */
  down(id: string, x: number): Path {
    const box = this.rectOf(id);
    const inside = (value: number) => clamp(value, box.x + 14, rightOf(box) - 14);
    const start = this.onBus(inside(x));
    const y = (bottomOf(this.rectOf('apiserver')) + box.y) / 2;
    return [start, point(start.x, y), point(inside(start.x), y), point(inside(start.x), box.y)];
  }

  /** Only a node's card has room for it. */
  kubeletOf(node: string): Point | undefined {
    const box = this.rectOf(nodeId(node));
    if (this.places.isStacked || this.places.client === undefined || box.height < 28) return undefined;
    return point(
      box.x,
      clamp(
        this.busY,
        box.y + Math.min(24, box.height / 2),
        Math.max(bottomOf(box) - 24, box.y + box.height / 2),
      ),
    );
  }

  /** From the right end of the bus to a node. All cells share one wire. */
  toNode(node: string): Path {
    const item = this.items.get(nodeId(node));
    const isCell = item?.parent === 'cells';
    const box = isCell ? this.rectOf('cells') : (item?.rect ?? this.rectOf('nodes'));
    const start = point(rightOf(this.rectOf('apiserver')), this.busY);
    const x = rightOf(this.rectOf('control-plane')) + (this.places.isStacked ? 7 : 14);
    if (this.places.isStacked) {
      const end = point(centreOf(box).x, this.rectOf('nodes').y);
      return [start, point(x, start.y), point(x, end.y - 16), point(end.x, end.y - 16), end];
    }
    const kubelet = this.kubeletOf(node);
    const end = kubelet ? point(box.x - KUBELET_SIZE / 2, kubelet.y) : point(box.x, centreOf(box).y);
    return [start, point(x, start.y), point(x, end.y), end];
  }
}
