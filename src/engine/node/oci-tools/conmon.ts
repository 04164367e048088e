import type { Part } from '../../sim/part.ts';
import { runcCall } from '../../os/runc-call.ts';
import { createTool } from './tool.ts';
import type { ToolBehavior, ToolConfig, ToolState } from './types.ts';

const CONMON: ToolBehavior = {
  kind: 'conmon',
  title: 'conmon',
  workInUs: { prepare: 0, create: 4_000, start: 0, kill: 0, delete: 0 },
  // All else CRI-O asks of runc itself; conmon goes when the process that it watches has ended.
  asks: (request, below) => (request.step === 'create' ? runcCall(request, below) : null),
  givesPids: false,
  remembers: false,
};

/** Has runc create a container, holds its output and waits for its end. Models containers/conmon src/conmon.c. */
export const createConmon = (config: ToolConfig): Part<ToolState> => createTool(config, CONMON);
