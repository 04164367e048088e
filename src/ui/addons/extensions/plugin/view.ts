import './texts.ts';
import type { ExtensionView } from '../extension-view.ts';
import { annotationsOf } from './annotations.ts';
import { COMMON_TRIALS, EXAMPLES, STARTER } from './examples.ts';
import { Results } from './results.tsx';
import { useShownDecision } from './shown-decision.ts';
import { useText } from '../../../kit/i18n.ts';

export const pluginView: ExtensionView = {
  examples: EXAMPLES,
  starter: STARTER,
  trialsFor: (_, example) => example?.trials ?? COMMON_TRIALS,
  api: [
    { signature: 'export function filter(pod, node)', text: 'plugin.api.filter' },
    { signature: 'export function score(pod, node)', text: 'plugin.api.score' },
    { signature: 'export const weight', text: 'plugin.api.weight' },
    { signature: 'pod.name', text: 'plugin.api.pod.name' },
    { signature: 'pod.namespace', text: 'plugin.api.pod.namespace' },
    { signature: 'pod.labels', text: 'plugin.api.pod.labels' },
    { signature: 'pod.requests.cpu', text: 'plugin.api.pod.cpu' },
    { signature: 'pod.requests.memory', text: 'plugin.api.pod.memory' },
    { signature: 'pod.spec', text: 'plugin.api.pod.object' },
    { signature: 'node.name', text: 'plugin.api.node.name' },
    { signature: 'node.labels', text: 'plugin.api.node.labels' },
    { signature: 'node.allocatable.cpu', text: 'plugin.api.allocatable.cpu' },
    { signature: 'node.allocatable.memory', text: 'plugin.api.allocatable.memory' },
    { signature: 'node.requested.cpu', text: 'plugin.api.requested.cpu' },
    { signature: 'node.requested.memory', text: 'plugin.api.requested.memory' },
    { signature: 'node.pods', text: 'plugin.api.node.pods' },
    { signature: 'node.status', text: 'plugin.api.node.object' },
  ],
  objectKinds: { pod: 'Pod', node: 'Node', 'node.pods[0]': 'Pod' },
  useAnnotations: function useAnnotations(extension) {
    return annotationsOf(useText(), extension, useShownDecision());
  },
  Results,
};
