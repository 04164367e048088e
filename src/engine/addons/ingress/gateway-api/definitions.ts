/** The definitions that bring the Gateway API to a cluster, as config/crd/standard of sigs.k8s.io/gateway-api v1.6.1 installs them: the four kinds that the model works with, with schemas of its own. */
import type {
  Definition,
  JsonSchema,
  PrinterColumn,
} from '../../../../kube/schema/custom-resources/definition.ts';
import { GATEWAY, GATEWAY_CLASS, REFERENCE_GRANT } from './gateway.ts';
import { GATEWAY_GROUP, HTTP_ROUTE } from './http-route.ts';

interface KindSpec {
  readonly kind: string;
  readonly plural: string;
  readonly shortNames?: readonly string[];
  readonly isOfCluster?: true;
  readonly schema: JsonSchema;
  /** In front of and behind the age: name and path. */
  readonly columns?: readonly (readonly [name: string, path: string])[];
  readonly wide?: readonly (readonly [name: string, path: string])[];
  readonly storedAs?: string;
}

const conditionPath = (type: string) => `.status.conditions[?(@.type=="${type}")].status`;

const KINDS: readonly KindSpec[] = [
  {
    kind: 'GatewayClass',
    plural: 'gatewayclasses',
    shortNames: ['gc'],
    isOfCluster: true,
    schema: GATEWAY_CLASS,
    columns: [
      ['Controller', '.spec.controllerName'],
      ['Accepted', conditionPath('Accepted')],
    ],
    wide: [['Description', '.spec.description']],
  },
  {
    kind: 'Gateway',
    plural: 'gateways',
    shortNames: ['gtw'],
    schema: GATEWAY,
    columns: [
      ['Class', '.spec.gatewayClassName'],
      ['Address', '.status.addresses[*].value'],
      ['Programmed', conditionPath('Programmed')],
    ],
  },
  {
    kind: 'HTTPRoute',
    plural: 'httproutes',
    schema: HTTP_ROUTE,
    columns: [['Hostnames', '.spec.hostnames']],
  },
  {
    kind: 'ReferenceGrant',
    plural: 'referencegrants',
    shortNames: ['refgrant'],
    schema: REFERENCE_GRANT,
    storedAs: 'v1beta1',
  },
];

const textColumn = ([name, jsonPath]: readonly [string, string]): PrinterColumn => ({
  name,
  jsonPath,
  type: 'string',
});

function definitionOf(words: KindSpec): Definition {
  const { kind, plural, shortNames, schema, columns = [], wide = [], storedAs = 'v1' } = words;
  const additionalPrinterColumns = [
    ...columns.map(textColumn),
    { name: 'Age', jsonPath: '.metadata.creationTimestamp', type: 'date' },
    ...wide.map((column) => ({ ...textColumn(column), priority: 1 })),
  ];
  const hasStatus = schema.properties?.['status'] !== undefined;
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: {
      name: `${plural}.${GATEWAY_GROUP}`,
      annotations: {
        'api-approved.kubernetes.io': 'https://github.com/kubernetes-sigs/gateway-api/pull/4530',
        'gateway.networking.k8s.io/bundle-version': 'v1.6.1',
        'gateway.networking.k8s.io/channel': 'standard',
      },
    },
    spec: {
      group: GATEWAY_GROUP,
      names: {
        categories: ['gateway-api'],
        kind,
        listKind: `${kind}List`,
        plural,
        ...(shortNames === undefined ? {} : { shortNames }),
        singular: kind.toLowerCase(),
      },
      scope: words.isOfCluster ? 'Cluster' : 'Namespaced',
      versions: ['v1', 'v1beta1'].map((name) => ({
        name,
        served: true,
        storage: name === storedAs,
        schema: { openAPIV3Schema: schema },
        ...(hasStatus ? { subresources: { status: {} } } : {}),
        additionalPrinterColumns,
      })),
    },
  };
}

/** GatewayClass, Gateway, HTTPRoute and ReferenceGrant. */
export const gatewayDefinitions = (): readonly Definition[] => KINDS.map(definitionOf);
