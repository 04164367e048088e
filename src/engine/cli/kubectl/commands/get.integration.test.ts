import { expect, test } from 'vitest';
import { terminal } from '../../../world/testing/terminal.ts';

test('--sort-by orders the first list of a watch, and warns about the rest', () => {
  const { type } = terminal();
  type(
    'kubectl label node node-1 rank=c; kubectl label node node-2 rank=a; kubectl label node node-3 rank=b',
    3,
  );
  expect(type('kubectl get nodes -w --no-headers --sort-by=.metadata.labels.rank')).toMatch(
    /^warning: --watch requested, --sort-by will be ignored for watch events received\nnode-2 .*\nnode-3 .*\nnode-1 /,
  );
});

test('--sort-by puts null first, such as the lastTimestamp of the scheduler’s Events', () => {
  const { type } = terminal();
  type('kubectl run web --image=nginx:1.27', 10);
  const events = type(
    'kubectl get events --field-selector=involvedObject.name=web --no-headers --sort-by=.lastTimestamp',
  );
  expect(events.split('\n')[0]).toContain('Scheduled');
});

test('--sort-by compares quantities by their size', () => {
  const { type } = terminal();
  type(
    'kubectl label node node-1 disk=10Gi; kubectl label node node-2 disk=2Gi; kubectl label node node-3 disk=500Mi',
    3,
  );
  expect(type('kubectl get nodes --no-headers --sort-by=.metadata.labels.disk')).toMatch(
    /^node-3 .*\nnode-2 .*\nnode-1 /,
  );
});
