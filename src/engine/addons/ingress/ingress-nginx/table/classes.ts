/** Which Ingresses are this controller's. Models internal/ingress/controller/store GetIngressClass. */
import type { Ingress, IngressClass } from '../../../../../kube/types/network.ts';
import type { SortedMap } from '../../../../../base/collections/sorted-map.ts';

const CLASS_ANNOTATION = 'kubernetes.io/ingress.class';

export interface ClassFlags {
  /** `spec.controller` of its IngressClasses. */
  readonly controllerClass: string;
  /** What the old annotation has to say. */
  readonly ingressClass: string;
  readonly watchesWithoutClass: boolean;
}

export type ClassVerdict = { readonly name: string } | { readonly refusal: string };

export function classOf(ingress: Ingress, classes: SortedMap<IngressClass>, flags: ClassFlags): ClassVerdict {
  const name = ingress.spec?.ingressClassName;
  if (name !== undefined) {
    const isOurs = classes.get(name)?.spec?.controller === flags.controllerClass;
    return isOurs ? { name } : { refusal: `no object matching key "${name}" in local store` };
  }
  const annotated = ingress.metadata.annotations?.[CLASS_ANNOTATION];
  if (annotated !== undefined)
    return annotated === flags.ingressClass
      ? { name: annotated }
      : { refusal: 'ingress class annotation is not equal to the expected by Ingress Controller' };
  return flags.watchesWithoutClass
    ? { name: '_' }
    : { refusal: 'ingress does not contain a valid IngressClass' };
}
