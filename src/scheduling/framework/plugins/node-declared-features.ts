import type { Node } from '../../../kube/types/node.ts';
import type { Container, Pod } from '../../../kube/types/pod.ts';
import type { FilterPlugin } from '../framework.ts';

const NO_MATCH = { resolvable: false, reasons: ["node(s) didn't match Pod's required features"] };

function restartsAll(container: Container): boolean {
  const rules = (container['restartPolicyRules'] ?? []) as readonly { readonly action?: string }[];
  return rules.some(({ action }) => action === 'RestartAllContainers');
}

/** Features that a Pod's spec asks of its kubelet. Models component-helpers nodedeclaredfeatures InferForScheduling. */
function requiredFeatures({ spec }: Pod): readonly string[] {
  const features: string[] = [];
  if (spec.containers.some(restartsAll) || spec.initContainers?.some(restartsAll))
    features.push('RestartAllContainersOnContainerExits');
  if (spec.hostNetwork && spec['hostUsers'] === false) features.push('UserNamespacesHostNetworkSupport');
  return features;
}

const declaredBy = (node: Node | null): readonly string[] =>
  (node?.status?.['declaredFeatures'] ?? []) as readonly string[];

/** Models plugins/nodedeclaredfeatures. */
export const nodeDeclaredFeatures: FilterPlugin = {
  name: 'NodeDeclaredFeatures',
  prepare: ({ pod }) => {
    const required = requiredFeatures(pod);
    if (required.length === 0) return null;
    return {
      check: ({ node }) => {
        const declared = declaredBy(node);
        return required.every((feature) => declared.includes(feature)) ? null : NO_MATCH;
      },
    };
  },
  mayHelp: (_pod, event) =>
    event.on === 'node' &&
    event.now !== null &&
    (event.old === null || declaredBy(event.old).join() !== declaredBy(event.now).join()),
};
