/** Files that kube-scheduler refuses, with the end of its error. `npm run test:full` also gives them to the real one. */
export const fileWith = (body: string): string =>
  `apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n${body}\n`;

const plugins = (sets: string): string => fileWith(`profiles: [{plugins: {${sets}}}]`);
const args = (name: string, fields: string): string =>
  fileWith(`profiles: [{pluginConfig: [{name: ${name}, args: {${fields}}}]}]`);
const strategy = (fields: string): string => args('NodeResourcesFit', `scoringStrategy: {${fields}}`);

export const INVALID_FILES: readonly (readonly [file: string, error: string])[] = [
  ['a: b', "Object 'Kind' is missing in 'a: b'"],
  [fileWith('').replace('v1', 'v1beta2'), 'scheme.go:29"'],
  [fileWith('profiles: ['), 'did not find expected node content'],
  [fileWith('profiles: {a: 1}'), 'of type []v1.KubeSchedulerProfile'],
  [fileWith('profile: []'), 'unknown field "profile"'],
  [fileWith('profiles: []\nprofiles: []'), 'line 4: key "profiles" already set in map'],
  [
    fileWith('profiles: [{schedulerName: a}, {schedulerName: a}, {}]'),
    'Duplicate value: {}, profiles[2].schedulerName: Required value]',
  ],
  [fileWith('percentageOfNodesToScore: 101'), 'not in valid range [0-100]'],
  [fileWith('parallelism: 0\npodMaxBackoffSeconds: 0'), 'PodInitialBackoffSeconds]'],
  [fileWith('clientConnection: {burst: -1}'), 'must be non-negative'],
  [fileWith('leaderElection: {leaderElect: "no"}'), 'of type bool'],
  [fileWith('leaderElection: {leaseDuration: 5s}'), 'must be greater than `RenewDeadline`'],
  [fileWith('leaderElection: {retryPeriod: soon}'), 'invalid duration "soon"'],
  [fileWith('leaderElection: {resourceLock: endpoints}'), 'must be "leases"'],
  [plugins('multiPoint: {enabled: [{name: Gang}]}'), 'PreFilterPlugin "Gang" does not exist'],
  [plugins('score: {enabled: [{}]}'), 'ScorePlugin "" does not exist'],
  [plugins('score: {enabled: [{name: NodePorts}]}'), 'does not extend ScorePlugin plugin'],
  [
    plugins('filter: {enabled: [{name: NodeName}, {name: NodeName}]}'),
    'already registered as "FilterPlugin"',
  ],
  [plugins('multiPoint: {disabled: [{name: "*"}]}'), 'but got 0'],
  [
    plugins('bind: {disabled: [{name: DefaultBinder}]}'),
    'is needed for profile with scheduler name "default-scheduler"',
  ],
  [strategy('type: Most'), '"MostAllocated", "RequestedToCapacityRatio"'],
  [strategy('typ: MostAllocated'), 'unknown field "scoringStrategy.typ"'],
  [strategy('type: MostAllocated, resources: [{name: cpu, weight: 101}]'), 'not in valid range (0, 100]'],
  [args('NodeResourcesFit', 'scoringStrategy: MostAllocated'), 'of type v1.ScoringStrategy'],
  [args('NodeResourcesFit', 'ignoredResourceGroups: [a/b]'), "can't contain '/'"],
  [args('NodeResourcesBalancedAllocation', 'resources: [{name: cpu}, {name: cpu, weight: 2}]'), 'must be 1]'],
  [args('PodTopologySpread', 'defaultConstraints: [{}]'), 'can not be empty]'],
  [args('InterPodAffinity', 'hardPodAffinityWeight: 101'), 'not in valid range [0, 100]'],
];
