import { expect, it } from 'vitest';
import { rosterOf } from '../runtimes/testing/run.ts';
import { record, SECOND } from '../testing/record.ts';
import { watchedResources } from './proxy-syncs.ts';

it("finds every kube-proxy's watches behind a load balancer", () => {
  const trace = record('ha', [], 10);
  const roster = rosterOf('ha');
  const proxies = roster.filter(({ kind }) => kind === 'kube-proxy');
  expect(proxies.length).toBeGreaterThan(2);
  for (const { id } of proxies)
    expect(watchedResources(trace, roster, id, 10 * SECOND)).toEqual(
      expect.arrayContaining(['endpointslices', 'services']),
    );
});
