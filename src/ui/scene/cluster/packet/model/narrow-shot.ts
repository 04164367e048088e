/** A phone has room for half of an opened node, so the camera follows the packet between the Pods and the kernel. */
import { type Rect, rect } from '../../../../diagram/geometry.ts';
import { hasFailed, isMode, isTranslated, type PacketStep } from './packet-step.ts';
import { type Stage, WIDTH } from './stage.ts';

/** From a node's left edge. At this width, labels are 14 px on a screen of 390 px. */
const WINDOW = 570;
const LEFT = { pods: 0, gate: 190, kernel: WIDTH + 10 - WINDOW } as const;
type Place = keyof typeof LEFT;

function restOf({ part, service, connection }: PacketStep): Place {
  if (connection === undefined) return part === 'network' && !service ? 'pods' : 'kernel';
  if (part === 'dnat' || part === 'snat' || part === 'dns') return 'kernel';
  if (part === 'send') return 'pods';
  if (part === 'reply') return connection.client === '' ? 'kernel' : 'pods';
  if (connection.outcome === 'dropped') return 'gate';
  return hasFailed(connection) || connection.serverNode === '' ? 'kernel' : 'pods';
}

/** Where something happens before the motion ends elsewhere. */
function passedOf(step: PacketStep): Place | undefined {
  const { part, connection } = step;
  if (part === 'dns' || part === 'cidr' || part === 'cni') return 'pods';
  if (connection === undefined || part === 'send') return undefined;
  return isTranslated(connection) || connection.node !== connection.serverNode ? 'kernel' : undefined;
}

/** `wide` is what a larger screen shows. */
export function narrowShotOf(step: PacketStep, { rows }: Stage, wide: Rect) {
  // The comparison of the modes has a narrow form.
  if (isMode(step.part)) return { area: wide };
  const left = rows[0]?.x ?? wide.x;
  const windowAt = (place: Place) => rect(left + LEFT[place], wide.y, WINDOW, wide.height);
  const passed = passedOf(step);
  return { area: windowAt(restOf(step)), passedArea: passed && windowAt(passed) };
}
