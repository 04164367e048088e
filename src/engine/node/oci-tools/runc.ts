import type { Part } from '../../sim/part.ts';
import { createTool } from './tool.ts';
import type { ToolBehavior, ToolConfig, ToolState } from './types.ts';

/** Namespaces, cgroup, mounts: most of what a start takes is `create`. */
const RUNC: ToolBehavior = {
  kind: 'runc',
  title: 'runc',
  workInUs: { prepare: 0, create: 31_000, start: 7_000, kill: 2_000, delete: 3_000 },
  asks: () => null,
  givesPids: true,
  remembers: true,
};

/** The program that makes a process of a bundle and is gone again. Models runc create.go, start.go, kill.go and delete.go. */
export const createRunc = (config: ToolConfig): Part<ToolState> => createTool(config, RUNC);
