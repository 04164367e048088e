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

/**
 * The OCI runtime: it turns a bundle into a process and exits. Models runc's create.go, start.go, kill.go and
 * delete.go. crun has the same command line, so it differs only in its title.
 */
export const createRunc = (config: ToolConfig, title: 'runc' | 'crun'): Part<ToolState> =>
  createTool(config, { ...RUNC, title });
