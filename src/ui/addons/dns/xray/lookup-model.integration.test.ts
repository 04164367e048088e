import { expect, test } from 'vitest';
import { openStoryHarness } from '../../../narration/story/testing/story-harness.ts';
import { askingPodsAt, lookupAt } from '../../../trace/traffic/dns-lookup.ts';

const SECOND = 1_000_000;
const POD = 'pods/default/client';
const { trace, act, runTo } = openStoryHarness(42, 'standard+dns');

function run(line: string, seconds = 2): void {
  act({ kind: 'kubectl', session: 't1', line: `kubectl ${line}` });
  runTo(trace.frontierUs + seconds * SECOND);
}

const latest = () => lookupAt(trace, trace.frontierUs, POD);
const outcomesOf = (lookup = latest()) => lookup?.rungs.map(({ outcome }) => outcome);

function fetchFrom(host: string, seconds = 2) {
  run(`exec client -- wget -qO- -T 1 http://${host}`, seconds);
  return latest();
}

runTo(20 * SECOND);
run('create namespace shop');
run('create service clusterip web --tcp=80 -n shop');
run('run client --image=busybox:1.36 -- sleep 1d', 15);

test('a Pod that has made no lookup shows only its resolv.conf', () => {
  expect(latest()).toMatchObject({
    result: 'none',
    conf: {
      ndots: 5,
      servers: ['10.96.0.10'],
      search: ['default.svc.cluster.local', 'svc.cluster.local', 'cluster.local'],
    },
  });
});

test('an external name goes down the search list and is then forwarded', () => {
  const lookup = fetchFrom('example.com');
  expect(askingPodsAt(trace, trace.frontierUs)).toEqual([POD]);
  expect(lookup).toMatchObject({ name: 'example.com', result: 'found', queryCount: 8 });
  expect(outcomesOf()).toEqual(['nxdomain', 'nxdomain', 'nxdomain', 'found']);
  expect(lookup?.rungs[3]?.query).toMatchObject({
    records: ['203.0.113.80'],
    upstream: { address: '192.0.2.254', rcode: 'NOERROR' },
  });
});

test('queries and responses appear as the playhead passes them', () => {
  const second = trace.hops.find(({ label }) => label === 'example.com.svc.cluster.local.');
  const lookup = lookupAt(trace, second?.atUs ?? 0, POD);
  expect(outcomesOf(lookup)).toEqual(['nxdomain', 'waiting', 'untried', 'untried']);
  expect(lookup).toMatchObject({ result: 'pending' });
  expect(lookup?.rungs[1]?.query).toMatchObject({ server: '', rcode: '' });
});

test('a trailing dot skips the search list, and a repeated name comes from the cache', () => {
  const lookups = [1, 2, 3].map(() => fetchFrom('example.com.'));
  for (const lookup of lookups)
    expect(lookup).toMatchObject({ name: 'example.com.', queryCount: 2, rungs: [{ outcome: 'found' }] });
  expect(lookups.at(-1)?.rungs[0]?.query).toMatchObject({ isFromCache: true, upstream: null });
});

test('a Service in another namespace resolves only with its namespace', () => {
  expect(fetchFrom('web')).toMatchObject({ name: 'web', result: 'not-found' });
  expect(latest()?.rungs[0]).toMatchObject({ outcome: 'nxdomain', service: 'services/default/web' });
  expect(fetchFrom('web.shop')?.rungs[1]).toMatchObject({ service: 'services/shop/web' });
  expect(outcomesOf()).toEqual(['nxdomain', 'found', 'untried', 'untried']);
  expect(fetchFrom('web.default.svc.cluster.local.')?.rungs).toHaveLength(1);
});

test('without CoreDNS a lookup gets no response', () => {
  run('scale deployment coredns -n kube-system --replicas=0', 20);
  const lookup = fetchFrom('example.com', 8);
  expect(lookup).toMatchObject({ name: 'example.com', result: 'unanswered' });
  expect(lookup?.rungs[0]).toMatchObject({ attempts: 2, query: { error: 'ECONNREFUSED', server: '' } });
});
