/** The numbers of the picture, in px; every one is a decision about places, so they live together. */
export interface CanvasSizes {
  readonly kubectlWidth: number;
  readonly kubectlHeight: number;
  readonly kubectlGap: number;
  /** Lanes of the Raft ring above the members: the long way round first. */
  readonly ringLaneYs: readonly number[];
  readonly memberY: number;
  readonly memberWidth: number;
  readonly memberHeight: number;
  readonly memberGap: number;
  readonly etcdGap: number;
  /** Lane of the gRPC edge, below the members. */
  readonly etcdLaneDrop: number;
  /** Top of the "On disk" line, above the apiserver. */
  readonly onDiskRise: number;
  readonly apiserverWidth: number;
  readonly apiserverHeight: number;
  /** From the apiserver's corners to its first and last port. */
  readonly portPad: number;
  readonly stageStep: number;
  readonly loopGap: number;
  readonly loopHeight: number;
  /** Between scheduler and controller-manager. */
  readonly loopSpace: number;
  /** Width of the scheduler's card; 0 = both loops share the apiserver's width. */
  readonly schedulerWidth: number;
  /** From the frame of the control plane to its cards. */
  readonly framePad: number;
  /** From the apiserver to the machines. */
  readonly corridor: number;
  readonly laneStep: number;
  readonly machineWidth: number;
  readonly machineHeight: number;
  readonly machineGapMin: number;
  readonly machineRowWidth: number;
  readonly machineRowHeight: number;
  readonly partsRowY: number;
  readonly kubeletChipWidth: number;
  readonly runtimeChipWidth: number;
}

const WIDE: CanvasSizes = {
  kubectlWidth: 104,
  kubectlHeight: 92,
  kubectlGap: 88,
  ringLaneYs: [35, 62],
  memberY: 79,
  memberWidth: 144,
  memberHeight: 104,
  memberGap: 24,
  etcdGap: 48,
  etcdLaneDrop: 14,
  onDiskRise: 19,
  apiserverWidth: 480,
  apiserverHeight: 144,
  portPad: 16,
  stageStep: 46,
  loopGap: 72,
  loopHeight: 52,
  loopSpace: 16,
  schedulerWidth: 0,
  framePad: 16,
  corridor: 112,
  laneStep: 24,
  machineWidth: 288,
  machineHeight: 160,
  machineGapMin: 12,
  machineRowWidth: 296,
  machineRowHeight: 72,
  partsRowY: 36,
  kubeletChipWidth: 80,
  runtimeChipWidth: 98,
};

/** For a map of about 800 × 440 px, beside panels on a laptop. */
const COMPACT: CanvasSizes = {
  ...WIDE,
  kubectlWidth: 72,
  kubectlHeight: 56,
  kubectlGap: 62,
  ringLaneYs: [31, 54],
  memberY: 70,
  memberWidth: 104,
  memberGap: 10,
  memberHeight: 80,
  etcdGap: 44,
  etcdLaneDrop: 13,
  onDiskRise: 18,
  apiserverWidth: 332,
  apiserverHeight: 98,
  portPad: 14,
  stageStep: 32,
  loopGap: 52,
  loopHeight: 54,
  loopSpace: 10,
  framePad: 10,
  corridor: 72,
  laneStep: 14,
  machineWidth: 232,
  machineHeight: 128,
  machineRowWidth: 232,
};

/** For a map of about 960 × 360 px, above the terminal. */
export const LOW_SIZES: CanvasSizes = {
  ...COMPACT,
  ringLaneYs: [27, 45],
  memberY: 58,
  memberHeight: 76,
  etcdGap: 40,
  apiserverHeight: 94,
  portPad: 12,
  loopGap: 30,
  loopHeight: 50,
  machineWidth: 384,
  machineHeight: 114,
  machineGapMin: 6,
  machineRowWidth: 384,
  machineRowHeight: 54,
  partsRowY: 28,
};

export const CANVAS_SIZES: {
  readonly wide: CanvasSizes;
  readonly compact: CanvasSizes;
  readonly small: CanvasSizes;
} = {
  wide: WIDE,
  compact: COMPACT,
  small: {
    ...WIDE,
    kubectlWidth: 84,
    kubectlHeight: 32,
    kubectlGap: 58,
    ringLaneYs: [33, 57],
    memberY: 71,
    memberWidth: 76,
    memberHeight: 30,
    memberGap: 11,
    etcdGap: 55,
    apiserverWidth: 250,
    apiserverHeight: 48,
    portPad: 10,
    loopGap: 55,
    loopHeight: 30,
    loopSpace: 8,
    schedulerWidth: 92,
    framePad: 8,
    corridor: 60,
    laneStep: 14,
    machineWidth: 114,
    machineHeight: 92,
    partsRowY: 24,
  },
};

/** Chips of a small machine's parts, one above the other. */
export const SMALL_CHIP = { inset: 6, height: 22, step: 40 } as const;

/**
 * Story: eight big cards, narrow enough to leave room for a column beside the map. Wires are as long as the word on a token ("Pod web") needs.
 */
export const STORY_SIZES = {
  kubectl: { x: 0, y: 160, width: 124, height: 92 },
  etcd: { x: 252, y: 0, width: 264, height: 92 },
  /** Room for every member of etcd, where they do not agree; no wire and no card is in it. */
  members: { x: 153, y: 0, width: 462, height: 92 },
  apiserver: { x: 252, y: 160, width: 264, height: 92 },
  scheduler: { x: 112, y: 320, width: 204, height: 92 },
  controllerManager: { x: 332, y: 320, width: 268, height: 92 },
  /** Below the scheduler: Pods that have no node. */
  waiting: { x: 140, y: 420, width: 528, height: 44 },
  /** The same on the request path, clear of the traffic buttons. */
  waitingBelowService: { x: 290, y: 420, width: 378, height: 44 },
  machines: { x: 676, width: 306, height: 412, cardHeightMax: 126, gapMin: 10 },
  /** Below the machines: the toggle for system Pods, or the objects that a lesson step is about. */
  note: { x: 676, y: 418, width: 306, height: 46 },
  /** From the apiserver's corners to its first and last port: six machines have one each. */
  portPad: 10,
  /** The widest token that passes between the cards on a lane to a machine. */
  pillRoom: 122,
} as const;

/** Nodes in a grid inside a frame of their own: rows while they are few, tiles when they are many. */
export const GRID_SIZES = {
  /** Up to so many nodes stand in one column and have a lane each. */
  columnMax: 6,
  /** Up to so many have a row that names their Pods; more of them have a tile that counts them. */
  rowsMax: 12,
  tileWidth: 140,
  tileHeight: 52,
  gapX: 12,
  gapY: 16,
  titleHeight: 40,
  pad: 16,
  /** Room left of the first column for the upright part of the branches. */
  bus: 28,
  corridor: 148,
  /** The canvas that the number of columns is chosen for. */
  fitWidth: 1104,
  fitHeight: 440,
} as const;
