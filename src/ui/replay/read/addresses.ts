/** The addresses in an Endpoints object or an EndpointSlice, each with the node of its Pod. */
import type { KubeObject } from '../../../kube/json/value.ts';
import type { EndpointSlice } from '../../../kube/types/service.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { endpointsOf, plain } from '../../story/poses/fields.ts';

interface Address {
  readonly ip: string;
  readonly nodeName?: string | undefined;
}

interface Subset {
  readonly addresses?: readonly Address[];
  readonly notReadyAddresses?: readonly Address[];
  readonly ports?: readonly { readonly port?: number }[] | null | undefined;
}

function subsetsOf(object: KubeObject): readonly Subset[] {
  if (object.apiVersion === 'v1' && object.kind === 'Endpoints')
    return (object['subsets'] ?? []) as readonly Subset[];
  if (object.apiVersion !== 'discovery.k8s.io/v1') return [];
  return endpointsOf(object).map(({ addresses: [ip = ''], conditions, nodeName }) => ({
    [conditions?.ready === false ? 'notReadyAddresses' : 'addresses']: [{ ip, nodeName }],
    ports: (object as EndpointSlice).ports,
  }));
}

/** Empty for any other kind. */
export function addressFieldsOf(object: KubeObject, t: Translate): readonly Field[] {
  const nameOf = ({ nodeName: node }: Address) =>
    node ? t('replay.read.podOn', { node }) : t('replay.read.address');
  return subsetsOf(object).flatMap(({ addresses = [], notReadyAddresses = [], ports }) => {
    const port = ports?.length === 1 ? ports[0]?.port : undefined;
    return [
      ...addresses.map((one) => plain(nameOf(one), port ? `${one.ip}:${port}` : one.ip)),
      ...notReadyAddresses.map(
        (one): Field => ({
          ...plain(nameOf(one), t('stage.notReady', { address: one.ip })),
          tone: 'warning',
        }),
      ),
    ];
  });
}
