/** The first page's sample Pods as Deployments, which can be scaled, updated and drained. */
import { FIRST_POD } from '../../ui/scene/first-pod.ts';
import { COLOUR_ANNOTATION } from '../../ui/widgets/objects/app-colour.ts';
import { parseAllDocuments, stringify } from 'yaml';
import type { Pod } from '../../kube/types/pod.ts';

/** It serves HTTP and has a newer version. It is not `web`'s image, which a node still has to pull. */
const IMAGE = 'nginx:1.26';
/** The first app has traded colours with `web`: see first-page.module.css. */
const FIRST_COLOUR = 6;
/** In this order, the scheduler fills the nodes nearly as they are on the first page. */
const ORDER = ['auth', 'log', 'cache', 'api', 'db'];

function deploymentOf({ metadata: { name = '' }, spec: { containers } }: Pod, index: number) {
  const labels = { app: name };
  const annotations = { [COLOUR_ANNOTATION]: String(index === 0 ? FIRST_COLOUR : index + 1) };
  const spec = { containers: containers.map((container) => ({ ...container, image: IMAGE })) };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, labels, annotations },
    spec: { replicas: 1, selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  };
}

export function sampleAppsManifest(): string {
  return parseAllDocuments(FIRST_POD.files['apps.yaml'])
    .map((pod, i) => deploymentOf(pod.toJS() as Pod, i))
    .toSorted((a, b) => ORDER.indexOf(a.metadata.name) - ORDER.indexOf(b.metadata.name))
    .map((deployment) => stringify(deployment, { aliasDuplicateObjects: false }))
    .join('---\n');
}
