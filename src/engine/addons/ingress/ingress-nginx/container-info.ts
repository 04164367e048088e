/** What the controller needs to know about its container. */
import type { ProgramConfig } from '../../../wires/program.ts';

/** What the controller needs to know of its container; its runtime tells more. */
export type ContainerInfo = Pick<
  ProgramConfig,
  'container' | 'kernel' | 'machine' | 'runtime' | 'address' | 'argv'
>;
