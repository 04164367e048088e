/** What Karmada's kinds look like, in words of our own. Models pkg/apis/{cluster,policy,work} of karmada-io/karmada v1.17, and as far as a schema can, what its admission webhooks check and fill in. */
import type { JsonSchema } from '../../../kube/schema/custom-resources/definition.ts';
import {
  byName,
  choice,
  conditions,
  list,
  object,
  rule,
  text,
  rootSchema,
} from '../../../kube/schema/custom-resources/schema-builders.ts';

const MANY = 100;

const flag = (description: string): JsonSchema => ({ type: 'boolean', description });
const whichever = (description: string): JsonSchema => ({
  type: 'object',
  description,
  'x-kubernetes-preserve-unknown-fields': true,
});
const anything = (description: string): JsonSchema => ({
  description,
  'x-kubernetes-preserve-unknown-fields': true,
});
const count = (description: string, more: JsonSchema = {}): JsonSchema => ({
  type: 'integer',
  format: 'int32',
  description,
  ...more,
});
const long = (description: string, more: JsonSchema = {}): JsonSchema => ({
  type: 'integer',
  format: 'int64',
  description,
  ...more,
});
const time = (description: string): JsonSchema => text(description, { format: 'date-time' });
const texts = (description: string): JsonSchema => list(description, { type: 'string' }, MANY);
const marks = (description: string): JsonSchema => ({
  type: 'object',
  description,
  additionalProperties: { type: 'string' },
});
const amounts = (description: string): JsonSchema => ({
  type: 'object',
  description,
  additionalProperties: {
    anyOf: [{ type: 'integer' }, { type: 'string' }],
    'x-kubernetes-int-or-string': true,
  },
});

const REQUIREMENT = object('A condition for one name.', 'key operator', {
  key: text('The name.'),
  operator: text('In, NotIn, Exists or DoesNotExist; for fields also Gt and Lt.'),
  values: texts('The values that it is about.'),
});

const SELECTOR = object('Labels of objects.', '', {
  matchLabels: marks('Labels with their values.'),
  matchExpressions: list('Conditions for labels, all of which have to hold.', REQUIREMENT, MANY),
});

const TAINT = object('Keeps away what does not tolerate it.', 'effect key', {
  key: text('Its name.'),
  value: text('Its value.'),
  effect: text('NoSchedule keeps new objects away; NoExecute drives those away that are there.'),
  timeAdded: time('Since when it is there.'),
});

const TOLERATION = object('Objects may go to clusters with such a taint.', '', {
  key: text('The name of the taint; every taint when it is left out.'),
  operator: text('Equal or Exists.'),
  value: text('The value of the taint.'),
  effect: text('The effect of the taint; every one when it is left out.'),
  tolerationSeconds: long('How long a NoExecute taint is tolerated; for ever when it is left out.'),
});

const AFFINITY_FIELDS = {
  labelSelector: SELECTOR,
  fieldSelector: object('Conditions for provider, region and zone.', '', {
    matchExpressions: list('All of them have to hold.', REQUIREMENT, MANY),
  }),
  clusterNames: texts('Names of clusters.'),
  exclude: texts('Clusters that are never meant.'),
};
const affinity = (description: string): JsonSchema => object(description, '', AFFINITY_FIELDS);

const SELECTED = object('Objects of one kind.', 'apiVersion kind', {
  apiVersion: text('Their version.'),
  kind: text('Their kind.'),
  namespace: text('Their namespace.'),
  name: text('One of them; all when it is left out.'),
  labelSelector: SELECTOR,
});

const SPREAD = object(
  'Over how many groups of clusters an object is spread.',
  '',
  {
    spreadByField: choice('What makes a group.', 'cluster', 'region', 'zone', 'provider'),
    spreadByLabel: text('A label that makes a group. Karmada does not do this yet.'),
    maxGroups: long('At most so many.'),
    minGroups: long('At least so many.', { default: 1 }),
  },
  {
    'x-kubernetes-validations': [
      rule(
        'maxGroups lower than minGroups is not allowed',
        'has(self.maxGroups) && self.maxGroups >= self.minGroups',
      ),
    ],
  },
);

const REPLICAS = object('How replicas are shared out.', '', {
  replicaSchedulingType: {
    ...choice('Every cluster gets all of them, or they are divided.', 'Duplicated', 'Divided'),
    default: 'Divided',
  },
  replicaDivisionPreference: choice('To as few clusters as will do, or by weight.', 'Aggregated', 'Weighted'),
  weightPreference: object('Weights; all the same when they are left out.', '', {
    staticWeightList: list(
      'Fixed weights.',
      object('The weight of some clusters.', 'targetCluster weight', {
        targetCluster: affinity('Which clusters.'),
        weight: long('Their weight.', { minimum: 1 }),
      }),
      MANY,
    ),
    dynamicWeight: choice('Weights that follow the room in the clusters.', 'AvailableReplicas'),
  }),
});

const PLACEMENT = object('Where objects go.', '', {
  clusterAffinity: affinity('Which clusters.'),
  clusterAffinities: list(
    'Groups of clusters, tried one after the other.',
    object('A group.', 'affinityName', {
      affinityName: text('Its name.', { minLength: 1, maxLength: 32 }),
      ...AFFINITY_FIELDS,
    }),
    MANY,
  ),
  clusterTolerations: list('Taints that do not matter.', TOLERATION, MANY),
  spreadConstraints: list('Over what they are spread.', SPREAD, 8),
  replicaScheduling: REPLICAS,
});

const CONFLICTS: JsonSchema = {
  ...choice('What happens when a member has such an object already.', 'Abort', 'Overwrite'),
  default: 'Abort',
};
const FAILOVER = object('How objects leave a lost cluster.', '', {
  cluster: object('When the cluster is lost.', '', {
    purgeMode: {
      ...choice('At once, or when the others are healthy.', 'Directly', 'Gracefully'),
      default: 'Gracefully',
    },
  }),
});
const SUSPENSION_FIELDS = {
  dispatching: flag('Nothing is written to any member.'),
  dispatchingOnClusters: object('Nothing is written to some members.', '', {
    clusterNames: texts('Their names.'),
  }),
};

export const PROPAGATION: JsonSchema = rootSchema(
  'Sends objects to member clusters.',
  object('What goes where.', 'resourceSelectors', {
    resourceSelectors: { ...list('Which objects.', SELECTED, MANY), minItems: 1 },
    placement: PLACEMENT,
    priority: count('Of several policies that mean an object the highest wins.', { default: 0 }),
    dependentOverrides: texts('OverridePolicies that have to be there first.'),
    schedulerName: text('Who schedules.', { default: 'default-scheduler' }),
    failover: FAILOVER,
    conflictResolution: CONFLICTS,
    suspension: object('What is held up.', '', SUSPENSION_FIELDS),
    preserveResourcesOnDeletion: flag('What is in the members stays when the object goes here.'),
  }),
);

const operator = (...words: readonly string[]): JsonSchema => choice('What is done.', ...words);
const ALL = ['add', 'remove', 'replace'];
const commandArgsOverrider = (what: string): JsonSchema =>
  list(
    `Changes of a container's ${what}.`,
    object('A change.', 'containerName operator', {
      containerName: text('Which container.'),
      operator: operator('add', 'remove'),
      value: texts('The words.'),
    }),
    MANY,
  );
const marksOf = (what: string): JsonSchema =>
  list(
    `Changes of ${what}.`,
    object('A change.', 'operator', { operator: operator(...ALL), value: marks('Names with their values.') }),
    MANY,
  );

const OVERRIDERS = object('Changes, made in this order.', '', {
  imageOverrider: list(
    'Changes of images.',
    object('A change.', 'component operator', {
      predicate: object('Only the image at one place.', 'path', { path: text('The place, with slashes.') }),
      component: choice('Which part of the name.', 'Registry', 'Repository', 'Tag'),
      operator: operator(...ALL),
      value: text('The new part, or what is added to it.'),
    }),
    MANY,
  ),
  commandOverrider: commandArgsOverrider('command'),
  argsOverrider: commandArgsOverrider('arguments'),
  labelsOverrider: marksOf('labels'),
  annotationsOverrider: marksOf('annotations'),
  plaintext: list(
    'Changes of any field.',
    object('A change.', 'operator path', {
      path: text('The place, with slashes.'),
      operator: operator(...ALL),
      value: anything('What stands there then.'),
    }),
    MANY,
  ),
});

export const OVERRIDE: JsonSchema = rootSchema(
  'Changes what single clusters get.',
  object('What is changed where.', '', {
    resourceSelectors: list('Which objects; all when it is left out.', SELECTED, MANY),
    overrideRules: list(
      'Changes by cluster.',
      object('Changes for some clusters.', 'overriders', {
        targetCluster: affinity('Which clusters; all when it is left out.'),
        overriders: OVERRIDERS,
      }),
      MANY,
    ),
  }),
);

const matches = (description: string): JsonSchema =>
  list(
    description,
    object('A condition of the cluster.', 'conditionType operator statusValues', {
      conditionType: text('Its type, such as Ready.'),
      operator: choice('Whether its status is one of these.', 'In', 'NotIn'),
      statusValues: texts('True, False or Unknown.'),
    }),
    MANY,
  );

export const TAINT_POLICY: JsonSchema = rootSchema(
  'Gives clusters taints while something is wrong with them.',
  object('Which taints when.', 'taints', {
    targetClusters: affinity('Which clusters; all when it is left out.'),
    addOnConditions: matches('The taints come when all of these hold.'),
    removeOnConditions: matches('The taints go when all of these hold.'),
    taints: { ...list('The taints.', TAINT, MANY), minItems: 1 },
  }),
);

const TARGETS = byName(
  'Clusters that get the object.',
  object('A cluster.', 'name', { name: text('Its name.'), replicas: count('Its replicas.') }),
  1000,
);

const HEALTH = choice('How the object fares.', 'Healthy', 'Unhealthy', 'Unknown');

export const BINDING: JsonSchema = rootSchema(
  'An object, and the clusters that get it. Karmada writes it.',
  object('What the policy wants, and what the scheduler has made of it.', 'resource', {
    resource: object('The object.', 'apiVersion kind name', {
      apiVersion: text('Its version.'),
      kind: text('Its kind.'),
      namespace: text('Its namespace.'),
      name: text('Its name.'),
      uid: text('Its UID.'),
      resourceVersion: text('The version that this was made of.'),
    }),
    replicaRequirements: object('What each replica needs.', '', {
      nodeClaim: whichever('What it asks of a node.'),
      resourceRequest: amounts('What it requests.'),
    }),
    replicas: count('All replicas.'),
    clusters: TARGETS,
    placement: PLACEMENT,
    gracefulEvictionTasks: list(
      'Clusters that were given up.',
      object('A cluster.', 'fromCluster producer reason', {
        fromCluster: text('Its name.'),
        purgeMode: text('Directly or Gracefully.'),
        replicas: count('The replicas that it had.'),
        reason: text('Why, for programs.', { maxLength: 32 }),
        message: text('Why, for people.'),
        producer: text('Who gave it up.'),
        gracePeriodSeconds: count('How long it may keep them.'),
        suppressDeletion: flag('It keeps them until this is false.'),
        creationTimestamp: time('Since when.'),
      }),
      1000,
    ),
    schedulerName: text('Who schedules.'),
    failover: FAILOVER,
    conflictResolution: CONFLICTS,
    rescheduleTriggeredAt: time('When somebody asked for a new division.'),
    suspension: object('What is held up.', '', {
      ...SUSPENSION_FIELDS,
      scheduling: flag('It is not scheduled.'),
    }),
    preserveResourcesOnDeletion: flag('What is in the members stays when the object goes here.'),
  }),
  object('How far it has come.', '', {
    schedulerObservedGeneration: long('The generation that the scheduler has seen.'),
    schedulerObservingAffinityName: text('The group of clusters that it went by.'),
    lastScheduledTime: time('When it was scheduled last.'),
    conditions: conditions(),
    aggregatedStatus: list(
      'How the object fares in each cluster.',
      object('A cluster.', 'clusterName', {
        clusterName: text('Its name.'),
        status: whichever('The status there.'),
        applied: flag('The cluster has taken it.'),
        appliedMessage: text('Why it has not.'),
        health: HEALTH,
      }),
      1000,
    ),
  }),
);

export const WORK: JsonSchema = rootSchema(
  'What one cluster is to have. Karmada writes it.',
  object('The objects.', '', {
    workload: object('The objects.', '', {
      manifests: list(
        'Each as it is sent.',
        {
          type: 'object',
          description: 'An object.',
          'x-kubernetes-embedded-resource': true,
          'x-kubernetes-preserve-unknown-fields': true,
        },
        MANY,
      ),
    }),
    suspendDispatching: flag('Nothing is written to the member.'),
    preserveResourcesOnDeletion: flag('What is in the member stays when this goes.'),
  }),
  object('What became of them.', '', {
    conditions: conditions(),
    manifestStatuses: list(
      'How each object fares there.',
      object('An object.', 'identifier', {
        identifier: object('Which one.', 'kind name ordinal resource version', {
          ordinal: long('Its place in the list.'),
          group: text('Its group.'),
          version: text('Its version.'),
          kind: text('Its kind.'),
          resource: text('Its resource.'),
          namespace: text('Its namespace.'),
          name: text('Its name.'),
        }),
        status: whichever('Its status.'),
        health: HEALTH,
      }),
      MANY,
    ),
  }),
);

export const CLUSTER: JsonSchema = rootSchema(
  'A member of the federation.',
  object('How it is reached, and what keeps objects away.', 'syncMode', {
    syncMode: choice('Who writes: Karmada, or an agent in the cluster that fetches.', 'Push', 'Pull'),
    apiEndpoint: text('The address of its API server.'),
    provider: text('Whose cloud it runs in.'),
    region: text('The region that it is in.'),
    zones: texts('The zones that it is in.'),
    taints: list('What keeps objects away.', TAINT, MANY),
  }),
  object('What Karmada knows of it.', '', {
    kubernetesVersion: text('The version of its API server.'),
    apiEnablements: list(
      'What its API has.',
      object('One group and version.', 'groupVersion', {
        groupVersion: text('Group and version.'),
        resources: list(
          'Its resources.',
          object('A resource.', 'kind name', { name: text('Its name.'), kind: text('Its kind.') }),
          1000,
        ),
      }),
      1000,
    ),
    conditions: conditions(),
    nodeSummary: object('Its nodes.', '', {
      totalNum: count('All of them.'),
      readyNum: count('Those that are ready.'),
    }),
    resourceSummary: object('All its nodes taken together.', '', {
      allocatable: amounts('What there is for Pods.'),
      allocating: amounts('What Pods without a node ask for.'),
      allocated: amounts('What Pods with a node ask for.'),
    }),
  }),
);
