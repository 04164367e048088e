import type { Part } from '../../sim/part.ts';
import { runcCall } from '../../os/runc-call.ts';
import { createTool } from './tool.ts';
import type { ToolBehavior, ToolConfig, ToolState } from './types.ts';

const SHIM: ToolBehavior = {
  kind: 'shim',
  title: 'containerd-shim-runc-v2',
  workInUs: { prepare: 0, create: 9_000, start: 1_500, kill: 500, delete: 1_000 },
  asks: (request, below) => runcCall(request, below),
  givesPids: false,
  remembers: false,
};

/** Keeps the processes of containers, so that containerd may end without them. Models containerd cmd/containerd-shim-runc-v2. */
export const createShim = (config: ToolConfig): Part<ToolState> => createTool(config, SHIM);
