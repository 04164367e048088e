import { expect, test } from 'vitest';
import type { SchedulerProfile } from '../../protocol/scheduler-profile.ts';
import { numFeasibleNodesToFind } from '../framework/cycle.ts';
import { defaultProfile, extensionPointsOf, profileOf } from '../framework/profile.ts';
import { type LoadedOptions, loadOptions } from './load.ts';
import { DEFAULT_OPTIONS } from './options.ts';
import { fileWith, INVALID_FILES } from './testing/invalid-files.ts';

const load = (body: string, flags: Record<string, string> = {}) =>
  loadOptions(new Map(Object.entries(flags)), fileWith(body)) as LoadedOptions;
const profile = (body: string) => profileOf(load(body).options.profiles[0] as SchedulerProfile);
const scorers = (sets: string) =>
  profile(`profiles: [{plugins: {${sets}}}]`).scorers.map(({ name, weight }) => `${name} ${weight}`);

test.each(INVALID_FILES)('invalid file %# is refused', (file, error) => {
  expect(loadOptions(new Map(), file)).toEqual({ error: expect.stringContaining(error) });
});

test('an empty configuration has the defaults', () => {
  expect(load('profiles:\nleaderElection:')).toEqual({
    options: DEFAULT_OPTIONS,
    kubeconfig: '',
    ignored: [],
  });
  expect(extensionPointsOf(profile('profiles: [{plugins: {}}]'))).toEqual(extensionPointsOf(defaultProfile));
});

test('an extension point overrides multiPoint, which overrides the defaults', () => {
  const multiPoint =
    'multiPoint: {enabled: [{name: NodeAffinity, weight: 7}], disabled: [{name: TaintToleration}]}';
  expect(scorers(multiPoint).slice(0, 2)).toEqual(['NodeAffinity 7', 'NodeResourcesFit 1']);
  const both = scorers(
    `${multiPoint}, score: {enabled: [{name: TaintToleration}, {name: ImageLocality, weight: 4}]}`,
  );
  expect([both[0], both.at(-1)]).toEqual(['ImageLocality 4', 'TaintToleration 1']);
  expect(scorers('score: {disabled: [{name: "*"}], enabled: [{name: NodeAffinity}]}')).toEqual([
    'NodeAffinity 1',
  ]);
});

test.each([
  ['', 420],
  ['percentageOfNodesToScore: 20', 200],
  ['percentageOfNodesToScore: 20\nprofiles: [{percentageOfNodesToScore: 100}]', 1000],
  ['profiles: [{plugins: {score: {disabled: [{name: "*"}]}}}]', 1],
])('with %j, the search stops at %i of 1,000 nodes', (body, count) => {
  expect(numFeasibleNodesToFind(1000, profile(body))).toBe(count);
});

test('leader election flags override the file', () => {
  const body = 'leaderElection: {leaderElect: false, resourceName: mine, resourceNamespace: batch}';
  expect(load(body).options.lease).toBeNull();
  expect(load(body, { 'leader-elect': '' }).options.lease).toBe('batch/mine');
});

test('settings that are not simulated are listed', () => {
  const { ignored } = load(`parallelism: 16
podMaxBackoffSeconds: 60
leaderElection: {retryPeriod: 1s}
extenders: [{filterVerb: filter}]
profiles: [{plugins: {preFilter: {disabled: [{name: NodePorts}]}}, pluginConfig: [{name: VolumeBinding}]}]`);
  expect(ignored).toEqual([
    'podMaxBackoffSeconds',
    'leaderElection.retryPeriod',
    'extenders',
    'profiles[0].plugins.preFilter',
    'profiles[0].pluginConfig[0] (VolumeBinding)',
  ]);
});
