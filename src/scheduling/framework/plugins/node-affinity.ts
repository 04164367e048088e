import {
  matchesNodeSelector,
  matchesNodeSelectorTerm,
  matchesRequiredNodeAffinity,
} from '../../../kube/pods/node-selector.ts';
import { defaultNormalizeScore, type FilterPlugin, type ScorePlugin } from '../framework.ts';
import type { PluginArgs } from '../plugin-args.ts';
import type { PodInfo } from '../pod-info.ts';

const NO_MATCH = { resolvable: false, reasons: ["node(s) didn't match Pod's node affinity/selector"] };

const NOT_ENFORCED = {
  resolvable: false,
  reasons: ["node(s) didn't match scheduler-enforced node affinity"],
};

/** Names that every term asks for by field, or null when some term does not: then any node may do. */
function namesAskedFor(pod: PodInfo): readonly string[] | null {
  const terms =
    pod.pod.spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms;
  if (terms === undefined || terms.length === 0) return null;
  const names = new Set<string>();
  for (const { matchFields } of terms) {
    let ofTerm: readonly string[] | null = null;
    for (const { key, operator, values } of matchFields ?? []) {
      if (key !== 'metadata.name' || operator !== 'In') continue;
      const asked = values ?? [];
      ofTerm = ofTerm === null ? asked : ofTerm.filter((name) => asked.includes(name));
    }
    if (ofTerm === null) return null;
    for (const name of ofTerm) names.add(name);
  }
  return [...names].sort();
}

/** Models plugins/nodeaffinity node_affinity.go, PreFilter and Filter. */
export function nodeAffinityFilter(args: PluginArgs['NodeAffinity']): FilterPlugin {
  const enforced = args?.addedAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return {
    name: 'NodeAffinity',
    prepare: (pod) => {
      const { nodeSelector, affinity } = pod.pod.spec;
      const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
      if (!enforced && nodeSelector === undefined && !required) return null;
      const only = namesAskedFor(pod);
      if (only?.length === 0) return { refused: 'pod affinity terms conflict' };
      return {
        ...(only === null ? {} : { only }),
        check: ({ node }) => {
          if (node === null) return NO_MATCH;
          if (enforced && !matchesNodeSelector(enforced, node)) return NOT_ENFORCED;
          return matchesRequiredNodeAffinity(pod.pod.spec, node) ? null : NO_MATCH;
        },
      };
    },
    mayHelp: (pod, event) => {
      if (event.on !== 'node' || event.now === null || !matchesRequiredNodeAffinity(pod.pod.spec, event.now))
        return false;
      return event.old === null || !matchesRequiredNodeAffinity(pod.pod.spec, event.old);
    },
  };
}

/** Models node_affinity.go, PreScore and Score: the weights of the preferred terms that match. */
export function nodeAffinityScore(args: PluginArgs['NodeAffinity']): ScorePlugin {
  const added = args?.addedAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  return {
    name: 'NodeAffinity',
    weight: 2,
    prepare: ({ pod }) => {
      const own = pod.spec.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution;
      if (!own && added.length === 0) return null;
      const preferred = [...added, ...(own ?? [])];
      return {
        score: ({ node }) => {
          let sum = 0;
          for (const { weight, preference } of preferred)
            if (node !== null && matchesNodeSelectorTerm(preference, node)) sum += weight;
          return sum;
        },
        normalize: (scores) => defaultNormalizeScore(scores, false),
      };
    },
  };
}
