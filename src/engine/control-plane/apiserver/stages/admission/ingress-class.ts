import type { Ingress } from '../../../../../kube/types/network.ts';
import type { KubeObject } from '../../../../../kube/json/value.ts';
import { type AdmissionPlugin, createsResource } from './plugin.ts';

const IS_DEFAULT = 'ingressclass.kubernetes.io/is-default-class';
const OLD_CLASS = 'kubernetes.io/ingress.class';

const ageOf = ({ metadata }: KubeObject) => metadata.creationTimestamp ?? '';

/** An Ingress that says nothing about its class gets the default one; of several, the youngest. Models plugin/pkg/admission/network/defaultingressclass. */
export const defaultIngressClass: AdmissionPlugin = {
  name: 'DefaultIngressClass',
  handles: (call) => createsResource(call, 'networking.k8s.io', 'ingresses'),
  admit: (object, _call, world) => {
    const { metadata, spec } = object as Ingress;
    if (spec?.ingressClassName !== undefined || metadata.annotations?.[OLD_CLASS] !== undefined)
      return object;
    // They come by name, which decides between classes of the same age.
    const found = [...world.classes('ingressclasses').values()]
      .filter((known) => known.metadata.annotations?.[IS_DEFAULT] === 'true')
      .reduce<KubeObject | undefined>(
        (best, known) => (best === undefined || ageOf(known) > ageOf(best) ? known : best),
        undefined,
      );
    return found === undefined
      ? object
      : { ...object, spec: { ...spec, ingressClassName: found.metadata.name } };
  },
};
