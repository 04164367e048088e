/** The ways into a LoadBalancer Service. They are alternatives, so each has its type's name and no number. */
import { type Evidence, inferred } from '../../../../protocol/evidence.ts';
import { bottomOf, centreOf, type Point, point, rightOf } from '../../../diagram/geometry.ts';
import { bold, centred, GROUND, inkOf, surface } from '../../../shapes/basics.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { serviceView } from '../../../trace/traffic/services.ts';
import { statusBox } from '../../parts/marks.ts';
import { PACKET_COLOUR } from '../../parts/traffic.ts';
import type { Stop } from '../outcomes.ts';
import type { Picture } from './boxes.ts';
import { readyEndpointsOf } from './entrance.ts';
import { isStacked } from './layout.ts';
import type { Path, Paths } from './paths.ts';

/** The latest request of the step that took a way in. Without one, the Service only says where one would go. */
function wayEvidenceOf({ taken, rules }: Picture, took: (entry: Stop) => boolean): Evidence {
  return taken.findLast(({ entry }) => took(entry))?.evidence ?? inferred('routing', [rules]);
}

/** From the clients straight to a node's port. */
export const nodePortEvidenceOf = (picture: Picture, node: string): Evidence =>
  wayEvidenceOf(picture, (entry) => picture.balancer === '' && entry.pod === '' && entry.node === node);

function drawWay(sketch: Sketch, type: string, path: Path, at: Point, evidence: Evidence): void {
  const { label } = sketch.scale;
  sketch.wire(`way:${type}`, path, { colour: PACKET_COLOUR, width: 4, evidence, span: [0.3, 0.6] });
  // A phone has room only for the outlines' titles.
  if (isStacked(sketch)) return;
  const paint = surface(inkOf(PACKET_COLOUR), { radius: label });
  sketch.label(
    `way:${type}`,
    centred({ padding: [3, 9], paint, cue: 0.4, evidence }, bold(type, label, GROUND)),
    at,
  );
}

/** The step has changed the type, and the ClusterIP still leads to a ready Pod. */
function keepsClusterIp(picture: Picture): boolean {
  const { service, reading } = picture;
  const object = service && reading.trace.objectAt(service.key, reading.sinceUs)?.object;
  if (!object || readyEndpointsOf(picture).length === 0) return false;
  const before = serviceView('', object);
  return before.type !== service.type && before.clusterIP === service.clusterIP;
}

function drawInside(sketch: Sketch, picture: Picture, paths: Paths, caller: Stop): void {
  const [path, { laneX }] = [paths.call(caller), paths];
  const y = path[2]?.y ?? 0;
  // A gap shows that the call crosses the lane without joining it.
  sketch.wire('way:crossing', [point(laneX - 3, y), point(laneX + 3, y)], { colour: GROUND, width: 14 });
  const evidence = wayEvidenceOf(picture, (entry) => entry.pod !== '' && entry.pod === caller.pod);
  drawWay(sketch, 'ClusterIP', path, point((paths.podOf(caller).x + laneX) / 2, y), evidence);
  const pod = sketch.items.find(({ id }) => id === podId(caller.pod))?.rect;
  if (!pod || isStacked(sketch) || !keepsClusterIp(picture)) return;
  const note = statusBox({ text: picture.reading.t('entrance.stillWorks'), tone: 'good' }, sketch.scale);
  sketch.label('reply', { ...note, cue: 0.85 }, point(pod.x - 6, pod.y - 4), [1, 0]);
}

export function drawWaysIn(sketch: Sketch, picture: Picture, paths: Paths, caller: Stop, node: string): void {
  const { subject } = sketch.scale;
  const [clients, balancer] = [sketch.rectOf('users'), sketch.rectOf('balancer')];
  const [from, to] = [centreOf(clients).x, centreOf(balancer).x];
  const x = (rightOf(balancer) + sketch.scale.padding + from) / 2;
  drawInside(sketch, picture, paths, caller);
  if (picture.nodePort > 0) {
    const path = paths.besideBalancer(node);
    drawWay(
      sketch,
      'NodePort',
      path,
      point(from, (clients.y + (path[1]?.y ?? 0)) / 2),
      nodePortEvidenceOf(picture, node),
    );
  }
  const y = bottomOf(clients) + subject * 2;
  const below = [point(from, bottomOf(clients)), point(from, y), point(to, y), point(to, bottomOf(balancer))];
  const evidence = wayEvidenceOf(picture, (entry) => picture.balancer !== '' && entry.pod === '');
  drawWay(sketch, 'LoadBalancer', isStacked(sketch) ? paths.toBalancer() : below, point(x, y), evidence);
  if (isStacked(sketch)) return;
  const title = bold(picture.reading.t('entrance.externalIp'), subject);
  sketch.label('external', title, point(to, balancer.y - 4), ANCHORS.bottom);
}
