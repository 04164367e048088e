/** The controller as the program of a container: what its runtime starts it with becomes its options. */
import type { PartId } from '../../../../protocol/ids.ts';
import type { DynamicComponent, Part } from '../../../sim/part.ts';
import type { ContainerInfo } from './container-info.ts';
import { readFlags } from './flags.ts';
import { createIngress } from './ingress.ts';
import type { IngressState } from './types.ts';

export function createIngressInContainer(
  { id, kind, config: given }: DynamicComponent,
  apiserver: PartId,
): Part<IngressState> {
  const config = given as ContainerInfo;
  const [namespace = '', podName = ''] = config.container.split('/');
  return createIngress({
    id,
    kind,
    apiserver,
    config,
    namespace,
    podName,
    ...readFlags(config.argv, namespace, podName),
  });
}
