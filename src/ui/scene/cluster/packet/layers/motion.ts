/** What every motion of the packet topic gets. */
import type { ReactNode } from 'react';
import type { Connection } from '../../../../trace/traffic/connection.ts';
import type { OpenNode, PacketPicture } from '../model/picture.ts';

export interface MotionProps {
  readonly picture: PacketPicture;
  /** 0 to 1. */
  readonly progress: number;
  /** The kernels' labels. Trails pass under them, and packets over them. */
  readonly children: ReactNode;
}

export interface RequestMotionProps extends MotionProps {
  readonly connection: Connection;
  /** The node that saw the request first. */
  readonly row: OpenNode;
}
