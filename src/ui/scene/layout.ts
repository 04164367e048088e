/** Fixed places for some topics. */
import { point, type Rect, rect } from '../diagram/geometry.ts';

export const PLACES = {
  client: rect(20, 246, 168, 144),
  controlPlane: rect(232, 60, 512, 518),
  etcd: rect(248, 78, 480, 132),
  apiserver: rect(248, 254, 480, 144),
  controllers: rect(248, 446, 272, 116),
  scheduler: rect(532, 446, 196, 116),
} as const satisfies Readonly<Record<string, Rect>>;

/** Requests travel along the rail. etcd and the scheduler are on the axis. The two cross at the hub. */
export const HUB = point(630, 328);

export const NODE = { width: 440, height: 162 } as const;
