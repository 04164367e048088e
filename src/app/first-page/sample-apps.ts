/** The first page's sample Pods as Deployments, which can be scaled, updated and drained. */
import { FIRST_POD } from '../../ui/scene/first-pod.ts';
import { COLOUR_ANNOTATION } from '../../ui/widgets/objects/app-colour.ts';
import { parseAllDocuments, stringify } from 'yaml';
import type { Pod } from '../../kube/types/pod.ts';

/** It serves HTTP and has a newer version. It is not `web`'s image, which a node still has to pull. */
const IMAGE = 'nginx:1.26';
/** The first app has traded colours with `web`: see first-page.module.css. */
const FIRST_COLOUR = 6;

const HEADER = `# Each app starts with a Pod on a given node. Its ReplicaSet and Deployment adopt it,
# and the scheduler places all later Pods.
`;

/** Looks like the suffixes that the controllers generate. */
const suffixOf = (seed: number, length: number): string =>
  Array.from({ length }, (_, i) => '456789bcdf'[(((seed + 3) * (i + 2) ** 3) % 23) % 10]).join('');

function objectsOf(
  { metadata: { name }, spec: { nodeName, containers } }: Pod,
  index: number,
): readonly object[] {
  const hash = suffixOf(index, 10);
  const labels = { app: name, 'pod-template-hash': hash };
  const spec = { containers: containers.map((container) => ({ ...container, image: IMAGE })) };
  const annotations = { [COLOUR_ANNOTATION]: String(index === 0 ? FIRST_COLOUR : index + 1) };
  const workload = (kind: string, ownName: unknown, matchLabels: object) => ({
    apiVersion: 'apps/v1',
    kind,
    metadata: { name: ownName, labels: matchLabels, annotations },
    spec: { replicas: 1, selector: { matchLabels }, template: { metadata: { labels: matchLabels }, spec } },
  });
  return [
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: `${name}-${hash}-${suffixOf(index + 9, 5)}`, labels, annotations },
      spec: { ...spec, nodeName },
    },
    workload('ReplicaSet', `${name}-${hash}`, labels),
    workload('Deployment', name, { app: name }),
  ];
}

export function sampleAppsManifest(): string {
  const apps = parseAllDocuments(FIRST_POD.files['apps.yaml']).map((pod, i) =>
    objectsOf(pod.toJS() as Pod, i),
  );
  // Kind by kind, so that a controller has seen what it is to adopt.
  const objects = [0, 1, 2].flatMap((kind) => apps.map((app) => app[kind]));
  return HEADER + objects.map((object) => stringify(object, { aliasDuplicateObjects: false })).join('---\n');
}
