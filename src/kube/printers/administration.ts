/** Models the printers of kinds that only who runs a cluster looks at: API services, priorities of requests, certificates, addresses, drivers, webhooks, devices. */
import { signingStateOf } from '../api/signing-request.ts';
import { humanDuration } from '../notation/duration.ts';
import { formatLabelSelector } from '../notation/labels.ts';
import type { KubeObject, LabelSelector } from '../json/value.ts';
import { age, type Cell, columnsOf, nameOf, part, type Printer } from './table.ts';

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
  readonly message?: string;
  readonly error?: string;
}

interface Named {
  readonly name?: string;
  readonly namespace?: string;
}

const spec = <T>(object: KubeObject) => part(object, 'spec') as unknown as Partial<T>;
const status = <T>(object: KubeObject) => part(object, 'status') as unknown as Partial<T>;
const conditionOf = (conditions: readonly Condition[] | undefined, type: string) =>
  conditions?.find((condition) => condition.type === type);

/** A printer whose first column is the name and whose last is the age, with `cells` between them. */
function between(columns: string, cells: (object: KubeObject) => readonly Cell[]): Printer {
  return {
    columns: columnsOf(columns === '' ? 'Name|Age' : `Name|${columns}|Age`),
    cells: (object, nowUs) => [nameOf(object), ...cells(object), age(object, nowUs)],
  };
}

export const apiServicePrinter = between('Service|Available', (object) => {
  const { service } = spec<{ service: Named }>(object);
  const available = conditionOf(status<{ conditions: readonly Condition[] }>(object).conditions, 'Available');
  const why = available?.status !== 'True' && available?.reason ? ` (${available.reason})` : '';
  return [
    service ? `${service.namespace}/${service.name}` : 'Local',
    `${available?.status ?? 'Unknown'}${why}`,
  ];
});

interface FlowSchemaSpec {
  readonly priorityLevelConfiguration: Named;
  readonly matchingPrecedence: number;
  readonly distinguisherMethod: { readonly type: string };
}

const precedenceOf = (object: KubeObject) => spec<FlowSchemaSpec>(object).matchingPrecedence ?? 0;

export const flowSchemaPrinter: Printer = {
  columns: columnsOf('Name|PriorityLevel|MatchingPrecedence|DistinguisherMethod|Age|MissingPL'),
  cells: (object, nowUs) => {
    const { priorityLevelConfiguration, distinguisherMethod } = spec<FlowSchemaSpec>(object);
    const { conditions } = status<{ conditions: readonly Condition[] }>(object);
    return [
      nameOf(object),
      priorityLevelConfiguration?.name ?? '',
      precedenceOf(object),
      distinguisherMethod?.type ?? '<none>',
      age(object, nowUs),
      conditionOf(conditions, 'Dangling')?.status ?? '?',
    ];
  },
  order: (a, b) => precedenceOf(a) - precedenceOf(b) || (nameOf(a) < nameOf(b) ? -1 : 1),
};

interface PriorityLevelSpec {
  readonly type: string;
  readonly limited: {
    readonly nominalConcurrencyShares?: number;
    readonly limitResponse?: { readonly queuing?: Readonly<Record<string, number>> };
  };
}

export const priorityLevelPrinter = between(
  'Type|NominalConcurrencyShares|Queues|HandSize|QueueLengthLimit',
  (object) => {
    const { type = '', limited } = spec<PriorityLevelSpec>(object);
    const { queues, handSize, queueLengthLimit } = limited?.limitResponse?.queuing ?? {};
    const shares = limited?.nominalConcurrencyShares;
    return [type, ...[shares, queues, handSize, queueLengthLimit].map((figure) => figure ?? '<none>')];
  },
);

export const signingRequestPrinter: Printer = {
  columns: columnsOf('Name|Age|SignerName|Requestor|RequestedDuration|Condition'),
  cells: (object, nowUs) => {
    const { signerName, username, expirationSeconds } = spec<{
      signerName: string;
      username: string;
      expirationSeconds: number;
    }>(object);
    return [
      nameOf(object),
      age(object, nowUs),
      signerName || '<none>',
      username ?? '',
      expirationSeconds === undefined ? '<none>' : humanDuration(expirationSeconds),
      signingStateOf(object),
    ];
  },
};

/** Upstream fills a third cell, the age, for which there is no column. */
export const ipAddressPrinter: Printer = {
  columns: columnsOf('Name|ParentRef'),
  cells: (object, nowUs) => {
    const { parentRef } = spec<{
      parentRef: Named & { readonly group?: string; readonly resource?: string };
    }>(object);
    const { group, resource = '', namespace, name } = parentRef ?? {};
    const kind = (group ? `${resource}.${group}` : resource).toLowerCase();
    const parent = parentRef ? [kind, ...(namespace ? [namespace] : []), name].join('/') : '<none>';
    return [nameOf(object), parent, age(object, nowUs)];
  },
};

export const serviceCidrPrinter = between('CIDRs', (object) => [
  (spec<{ cidrs: readonly string[] }>(object).cidrs ?? []).join(','),
]);

interface CsiDriverSpec {
  readonly attachRequired: boolean;
  readonly podInfoOnMount: boolean;
  readonly storageCapacity: boolean;
  readonly requiresRepublish: boolean;
  readonly volumeLifecycleModes: readonly string[];
  readonly tokenRequests: readonly { readonly audience: string }[];
}

export const csiDriverPrinter = between(
  'AttachRequired?|PodInfoOnMount?|StorageCapacity?|TokenRequests|RequiresRepublish?|Modes',
  (object) => {
    const driver = spec<CsiDriverSpec>(object);
    return [
      driver.attachRequired ?? true,
      driver.podInfoOnMount ?? false,
      driver.storageCapacity ?? false,
      driver.tokenRequests?.map(({ audience }) => audience).join(',') ?? '<unset>',
      driver.requiresRepublish ?? false,
      driver.volumeLifecycleModes?.join(',') || '<none>',
    ];
  },
);

export const csiNodePrinter = between('Drivers#', (object) => [
  spec<{ drivers: readonly unknown[] }>(object).drivers?.length ?? 0,
]);

export const volumeAttachmentPrinter = between('Attacher|PV|Node|Attached?', (object) => {
  const { attacher, source, nodeName } = spec<{
    attacher: string;
    source: { readonly persistentVolumeName?: string };
    nodeName: string;
  }>(object);
  const { attached } = status<{ attached: boolean }>(object);
  return [attacher ?? '', source?.persistentVolumeName ?? '', nodeName ?? '', attached ?? false];
});

export const volumeAttributesClassPrinter = between('DriverName', (object) => [
  String(object['driverName'] ?? ''),
]);

export const webhooksPrinter = between('Webhooks#', ({ webhooks }) => [
  Array.isArray(webhooks) ? webhooks.length : 0,
]);

/** `rules` is the field that holds what the policy does. */
const policyPrinter = (column: string, rules: string): Printer =>
  between(`${column}#|ParamKind`, (object) => {
    const { paramKind } = spec<{ paramKind: { readonly apiVersion: string; readonly kind: string } }>(object);
    const list = part(object, 'spec')[rules] as unknown;
    return [
      Array.isArray(list) ? list.length : 0,
      paramKind ? `${paramKind.apiVersion}/${paramKind.kind}` : '<unset>',
    ];
  });
export const mutatingPolicyPrinter = policyPrinter('Mutations', 'mutations');
export const validatingPolicyPrinter = policyPrinter('Validations', 'validations');

export const policyBindingPrinter = between('PolicyName|ParamRef', (object) => {
  const { policyName = '', paramRef } = spec<{
    policyName: string;
    paramRef: Named & { readonly selector?: LabelSelector };
  }>(object);
  const { name, namespace, selector } = paramRef ?? {};
  const chosen = selector ? formatLabelSelector(selector) : '<unset>';
  return [policyName, name ? `${namespace || '*'}/${name}` : chosen];
});

export const resourceClaimPrinter = between('State', (object) => {
  const { allocation, reservedFor = [] } = status<{ allocation: object; reservedFor: readonly unknown[] }>(
    object,
  );
  const deleted = object.metadata.deletionTimestamp ? ['deleted'] : [];
  if (!allocation) return [deleted[0] ?? 'pending'];
  return [[...deleted, 'allocated', ...(reservedFor.length > 0 ? ['reserved'] : [])].join(',')];
});

export const resourceSlicePrinter = between('Node|Driver|Pool', (object) => {
  const { nodeName, driver, pool } = spec<{ nodeName: string; driver: string; pool: Named }>(object);
  return [nodeName ?? '', driver ?? '', pool?.name ?? ''];
});

export const componentStatusPrinter: Printer = {
  columns: columnsOf('Name|Status|Message|Error'),
  cells: (object) => {
    const healthy = conditionOf(object['conditions'] as readonly Condition[] | undefined, 'Healthy');
    const word = healthy === undefined ? 'Unknown' : healthy.status === 'True' ? 'Healthy' : 'Unhealthy';
    return [nameOf(object), word, healthy?.message ?? '', healthy?.error ?? ''];
  },
};
