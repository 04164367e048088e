/** The legs of a request's path between the placed boxes. */
import {
  bottomOf,
  centreOf,
  clamp,
  type Point,
  point,
  type Rect,
  rightOf,
} from '../../../diagram/geometry.ts';
import { nodeId } from '../../../shapes/things/node.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import type { Picture } from './boxes.ts';
import { isStacked } from './layout.ts';
import type { Stop, TracedRequest } from '../outcomes.ts';

export type Path = readonly Point[];

const leftEnd = (box: Rect): Point => point(box.x, centreOf(box).y);
const rightEnd = (box: Rect): Point => point(rightOf(box), centreOf(box).y);
const via = (from: Point, x: number, to: Point): Path => [from, point(x, from.y), point(x, to.y), to];

export class Paths {
  readonly #sketch: Sketch;
  readonly #picture: Picture;

  constructor(sketch: Sketch, picture: Picture) {
    this.#sketch = sketch;
    this.#picture = picture;
  }

  /** The name of the row that has the node. */
  rowOf(node: string): string {
    return this.#picture.rows.find(({ nodes }) => nodes.includes(node))?.name ?? '';
  }

  nodeOf(node: string): Rect {
    return this.#sketch.rectOf(nodeId(this.rowOf(node)));
  }

  /** The outer side of the node's port, or of the node if it has none. */
  portOf(node: string): Point {
    return rightEnd(
      this.#picture.nodePort > 0 ? this.#sketch.rectOf(`port:${this.rowOf(node)}`) : this.nodeOf(node),
    );
  }

  /** The side of a Pod that faces the lane. A Pod that has been deleted leaves an empty place. */
  podOf({ node, pod }: Stop): Point {
    const slot = this.#picture.rows
      .flatMap(({ slots }) => slots)
      .find(({ pods }) => pods.some(({ key }) => key === pod));
    const x = this.#sketch.rectOf('column:lane').x;
    return slot ? rightEnd(this.#sketch.rectOf(slot.id)) : point(x, centreOf(this.nodeOf(node)).y);
  }

  get laneX(): number {
    return (
      this.#sketch.rectOf('column:rules').x -
      this.#sketch.scale.subject * (isStacked(this.#sketch) ? 1.1 : 2.2)
    );
  }

  /** From the clients to a node or a Pod, around the load balancer. */
  direct(port: Point): Path {
    const sketch = this.#sketch;
    const [clients, bus] = [sketch.rectOf('users'), sketch.rectOf('column:bus')];
    if (isStacked(sketch)) return via(point(rightOf(clients), clients.y + 7), rightOf(bus) - 2, port);
    const { x } = centreOf(clients);
    const isLevel = port.y > clients.y - 12 && port.y < bottomOf(clients) + 12;
    if (!isLevel) return [point(x, clamp(port.y, clients.y, bottomOf(clients))), point(x, port.y), port];
    const y = clamp(port.y, clients.y + 5, bottomOf(clients) - 5);
    if (this.#picture.externalIp === '') return via(point(clients.x, y), centreOf(bus).x, port);
    return [
      point(x, clients.y),
      ...via(point(x, clients.y - sketch.scale.subject * 1.5), centreOf(bus).x, port),
    ];
  }

  /** From the clients to the top of a node's port, so that it shares no line with the load balancer. */
  besideBalancer(node: string): Path {
    const sketch = this.#sketch;
    if (isStacked(sketch)) return this.direct(this.portOf(node));
    const [clients, port] = [sketch.rectOf('users'), sketch.rectOf(`port:${this.rowOf(node)}`)];
    const [from, to] = [centreOf(clients).x, port.x + port.width * 0.75];
    const y = Math.min(port.y, clients.y) - sketch.scale.subject * 1.2;
    return [point(from, clients.y), point(from, y), point(to, y), point(to, port.y)];
  }

  toBalancer(): Path {
    const [clients, balancer] = [this.#sketch.rectOf('users'), this.#sketch.rectOf('balancer')];
    return isStacked(this.#sketch)
      ? [point(rightOf(clients), centreOf(balancer).y), leftEnd(balancer)]
      : [leftEnd(clients), rightEnd(balancer)];
  }

  fromBalancer(node: string): Path {
    const [bus, balancer] = [this.#sketch.rectOf('column:bus'), this.#sketch.rectOf('balancer')];
    return isStacked(this.#sketch)
      ? via(rightEnd(balancer), rightOf(bus) - 14, this.portOf(node))
      : via(leftEnd(balancer), bus.x + bus.width * 0.7, this.portOf(node));
  }

  /** The way that the clients' requests take to a node. */
  inbound(node: string): Path {
    return this.#picture.balancer === '' ? this.direct(this.portOf(node)) : this.fromBalancer(node);
  }

  portToRules(node: string): Path {
    const name = this.rowOf(node);
    return [leftEnd(this.#sketch.rectOf(`port:${name}`)), rightEnd(this.#sketch.rectOf(`rules:${name}`))];
  }

  /** From a Pod to the ClusterIP, which is in the rules of its own node. It stays clear of what the rules forward. */
  call(from: Stop): Path {
    const [start, rules] = [this.podOf(from), this.#sketch.rectOf(`rules:${this.rowOf(from.node)}`)];
    const y = clamp(start.y, rules.y + 8, centreOf(rules).y - this.#sketch.scale.subject);
    return via(from.pod === '' ? point(start.x, y) : start, start.x + 10, point(rules.x, y));
  }

  forward(node: string, to: Stop): Path {
    const [start, end] = [leftEnd(this.#sketch.rectOf(`rules:${this.rowOf(node)}`)), this.podOf(to)];
    // A step of a few pixels would look like a kink.
    const levels = this.#picture.rows.flatMap(({ slots }) =>
      slots.map(({ id }) => centreOf(this.#sketch.rectOf(id)).y),
    );
    const y = levels.find((level) => Math.abs(level - start.y) < 10) ?? start.y;
    return via(point(start.x, y), this.laneX, end);
  }

  /** On its way up, a Pod's own request leaves the rules at their top, so that it does not cross the call. */
  onward({ entry, end }: TracedRequest): Path {
    const [rules, to] = [this.#sketch.rectOf(`rules:${this.rowOf(entry.node)}`), this.podOf(end)];
    if (entry.pod === '' || to.y > this.nodeOf(entry.node).y) return this.forward(entry.node, end);
    const start = point(rules.x + this.#sketch.scale.subject, rules.y);
    return [start, ...via(point(start.x, rules.y - this.#sketch.scale.subject * 0.7), this.laneX, to)];
  }

  /** It has got past the rules of the node that it entered. */
  isForwarded({ entry, end }: TracedRequest): boolean {
    return this.#picture.service !== undefined && (end.pod !== '' || end.node !== entry.node);
  }

  whole(request: TracedRequest): Path {
    const { entry } = request;
    const outside = () => [
      ...(this.#picture.balancer === '' ? [] : this.toBalancer()),
      ...this.inbound(entry.node),
    ];
    return [
      ...(entry.pod === '' ? outside() : this.call(entry)),
      ...(this.isForwarded(request) ? this.onward(request) : []),
    ];
  }
}
