import type { Pod } from '../../../kube/types/pod.ts';
import { MAX_NODE_SCORE, type ScorePlugin } from '../framework.ts';

const MB = 1024 * 1024;
const MIN_THRESHOLD = 23 * MB;
const MAX_CONTAINER_THRESHOLD = 1000 * MB;

const containerCountOf = ({ spec }: Pod) => spec.containers.length + (spec.initContainers?.length ?? 0);

/** Nodes that have the big images of the Pod already are better, but one node alone must not draw everything. Models plugins/imagelocality. */
export const imageLocality: ScorePlugin = {
  name: 'ImageLocality',
  weight: 1,
  prepare: ({ images, pod }, { imageNodes, nodes }) => ({
    signature:
      `${containerCountOf(pod)}\n` +
      images.map((name) => `${(imageNodes.get(name) ?? 0) / nodes.length} ${name}`).join('\n'),
    score: (node) => {
      let sum = 0;
      for (const name of images) {
        const size = node.images.get(name);
        if (size === undefined) continue;
        sum += Math.trunc(size * ((imageNodes.get(name) ?? 0) / nodes.length));
      }
      const max = MAX_CONTAINER_THRESHOLD * containerCountOf(pod);
      const bounded = Math.min(Math.max(sum, MIN_THRESHOLD), max);
      return Math.trunc((MAX_NODE_SCORE * (bounded - MIN_THRESHOLD)) / (max - MIN_THRESHOLD));
    },
  }),
};
