import type { ToolStep } from '../../wires/oci.ts';
import type { Part } from '../../sim/part.ts';
import { createTool } from './tool.ts';
import type { ToolBehavior, ToolConfig, ToolState } from './types.ts';

/** The same words as those in which containerd itself is asked, one service below (api/runtime/task/v3). */
const METHODS: Readonly<Partial<Record<ToolStep, string>>> = {
  create: 'Task/Create',
  start: 'Task/Start',
  kill: 'Task/Kill',
  delete: 'Task/Delete',
};

const CONTAINERD: ToolBehavior = {
  kind: 'containerd',
  title: 'containerd',
  workInUs: { prepare: 3_000, create: 5_000, start: 1_000, kill: 500, delete: 1_000 },
  asks: (request, to) => {
    const verb = METHODS[request.step];
    return verb === undefined ? null : { to, wire: 'task', verb, label: request.name, body: request };
  },
  givesPids: false,
  remembers: true,
};

/** containerd as Docker uses it: it has tasks and knows nothing of Pods. Models containerd plugins/services/tasks. */
export const createDockersContainerd = (config: ToolConfig): Part<ToolState> =>
  createTool(config, CONTAINERD);
