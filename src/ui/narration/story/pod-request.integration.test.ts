import { expect, test } from 'vitest';
import { shapeIdsOf } from '../direction.ts';
import { openStoryHarness } from './testing/story-harness.ts';

test('a request from a command in a Pod is narrated along its path, or up to where it fails', () => {
  const { tell, read } = openStoryHarness(42, 'standard+dns');
  const type = (line: string) => tell({ kind: 'kubectl', session: 't1', line: `kubectl ${line}` }, 1);
  const partsOf = (command: string) => type(`exec box -- ${command}`).flatMap(shapeIdsOf);
  type('run web --image=nginx:1.27');
  type('expose pod web --port=80');
  type('run box --image=busybox:1.36 -- sleep 1d');
  const steps = type('exec box -- wget -qO- -T 2 web').filter(({ subjects }) => subjects);
  expect(steps.flatMap(shapeIdsOf).join(' ')).toBe(
    'packet:dns packet:send packet:dnat packet:route packet:reply',
  );
  expect(steps.map((step) => read(step)).join('\n')).toMatch(
    /^box looks up web\.default\.svc\.cluster\.local\. CoreDNS answers (10\.\d+\.\d+\.\d+):.*\nbox sends a packet to \1:80\./,
  );
  expect(partsOf('hostname')).toEqual([]);
  expect(partsOf('wget -qO- -T 2 nothing')).toEqual(['packet:dns']);
  expect(partsOf('wget -qO- -T 2 10.244.1.99')).toEqual(['packet:drop']);
  expect(partsOf('wget -qO- -T 2 example.com')).toEqual(['packet:dns', 'packet:snat', 'packet:reply']);
  expect(partsOf('wget -qO- -T 2 localhost:81')).toEqual([]);
  expect(type('exec web -- curl -s localhost').filter(({ subjects }) => subjects)).toEqual([]);
  expect(type('exec web -- curl -sk https://kubernetes.default').flatMap(shapeIdsOf).slice(-1)).toEqual([
    'packet:dnat',
  ]);
  expect(type('exec box -- nslookup web').map((step) => read(step))).toContainEqual(
    expect.stringContaining('CoreDNS answers 10.'),
  );
  type('label pod web run=other --overwrite');
  expect(partsOf('wget -qO- -T 2 web')).toEqual(['packet:dns', 'packet:drop']);
});
