/** What the controller needs to know about its container. */
import type { ServerConfig } from '../../../wires/program.ts';

/** What the controller needs to know of its container; its runtime tells more. */
export type ContainerInfo = Pick<
  ServerConfig,
  'container' | 'containerId' | 'files' | 'kernel' | 'machine' | 'runtime' | 'address' | 'argv'
>;
