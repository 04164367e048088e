/** The admission webhook's checks. Models CheckIngress in internal/ingress/controller, and internal/ingress/inspector. */
import { prefixEnd, type SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { ConfigMap } from '../../../../kube/types/config.ts';
import type { Ingress, IngressClass } from '../../../../kube/types/network.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { AdmissionReview } from '../../../../kube/types/webhook.ts';
import type { IncomingReview, WebhookDenial } from '../../../wires/admission.ts';
import { isBuiltIn } from './built-in.ts';
import { type Flags, readFlags } from './flags.ts';
import type { Caches } from './table/cluster.ts';
import { isOurs } from './table/table.ts';
import { riskDenialOf, valueDenialOf } from './table/validation.ts';

type Known = Pick<Caches, 'ingresses' | 'classes' | 'config'>;

const PLAIN_PATH = /^\/[\w./-]*$/;
const NAMESPACE = 'ingress-nginx';

const keyOf = ({ metadata }: Ingress) => `${metadata.namespace}/${metadata.name}`;

const pathsOf = ({ spec }: Ingress) =>
  (spec?.rules ?? []).flatMap(({ host, http }) =>
    (http?.paths ?? []).map((one) => ({ ...one, host: host || '_', path: one.path || '/' })),
  );

/** The canary annotation allows an overlap, whatever its value. */
const claimedPathsOf = (ingress: Ingress) =>
  ingress.metadata.annotations?.['nginx.ingress.kubernetes.io/canary'] === undefined
    ? pathsOf(ingress).filter(({ backend }) => backend?.service !== undefined)
    : [];

function overlapOf(ingress: Ingress, { ingresses, classes }: Known, flags: Flags): string | undefined {
  const owners = new Map<string, string>();
  for (const other of ingresses.values())
    if (keyOf(other) !== keyOf(ingress) && isOurs(other, classes, flags))
      for (const { host, path } of claimedPathsOf(other)) owners.set(host + path, keyOf(other));
  for (const { host, path } of claimedPathsOf(ingress)) {
    const owner = owners.get(host + path);
    if (owner !== undefined)
      return `host "${host}" and path "${path}" is already defined in ingress ${owner}`;
  }
  return undefined;
}

function denialOf(ingress: Ingress, known: Known, flags: Flags): string | undefined {
  const { deletionTimestamp, annotations = {} } = ingress.metadata;
  if (deletionTimestamp || !isOurs(ingress, known.classes, flags)) return undefined;
  const invalid = pathsOf(ingress)
    .filter(({ path, pathType }) => pathType !== 'ImplementationSpecific' && !PLAIN_PATH.test(path))
    .map(({ path, pathType }) => `path ${path} cannot be used with pathType ${pathType}`);
  if (invalid.length > 0 && known.config?.['strict-validate-path-type'] !== 'false')
    return `ingress contains invalid paths: ${invalid.join('\n')}`;
  const snippet = Object.keys(annotations).find((key) => key.endsWith('-snippet'));
  if (snippet !== undefined && known.config?.['allow-snippet-annotations'] !== 'true')
    return `${snippet} annotation cannot be used. Snippet directives are disabled by the Ingress administrator`;
  return (
    riskDenialOf(annotations, known.config?.['annotations-risk-level']) ??
    (flags.validatesAnnotations ? valueDenialOf(annotations) : undefined) ??
    overlapOf(ingress, known, flags)
  );
}

export function answerReview({ request, respond }: IncomingReview, known: Known, flags: Flags): void {
  const { apiVersion, kind, request: asked } = request.body as AdmissionReview;
  const object = asked?.object as KubeObject | null | undefined;
  const message = object?.kind === 'Ingress' ? denialOf(object as Ingress, known, flags) : undefined;
  const status = message !== undefined && { status: { code: 400, reason: 'BadRequest', message } };
  respond({
    code: 200,
    body: { apiVersion, kind, response: { uid: asked?.uid, allowed: !status, ...status } },
  });
}

/** The add-on registers no webhook, because its objects and calls would change the generated names in saved runs. */
export function builtInDenialOf(
  ingress: Ingress,
  objectsOf: (prefix: string) => SortedMap<KubeObject>,
): WebhookDenial | undefined {
  const pod = objectsOf('pods')
    .range(`${NAMESPACE}/`, prefixEnd(`${NAMESPACE}/`))
    .map(([, object]) => object as Pod)
    .find(isBuiltIn);
  if (pod === undefined) return undefined;
  const { flags } = readFlags(pod.spec.containers[0]?.args ?? [], NAMESPACE, pod.metadata.name ?? '');
  const known = {
    ingresses: objectsOf('ingress') as SortedMap<Ingress>,
    classes: objectsOf('ingressclasses') as SortedMap<IngressClass>,
    config: (objectsOf('configmaps').get(flags.configMap) as ConfigMap | undefined)?.data,
  };
  const message = denialOf(ingress, known, flags);
  return message === undefined ? undefined : { webhook: 'validate.nginx.ingress.kubernetes.io', message };
}
