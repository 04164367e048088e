import { describe, expect, it } from 'vitest';
import { podRequestNumbers, qosClassOf } from './pod-requests.ts';
import type { Pod } from '../types/pod.ts';

describe('requests of a Pod', () => {
  it('take the peak of init containers and the sum of the others', () => {
    const requests = (cpu: string) => ({ requests: { cpu } });
    const pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: {},
      spec: {
        containers: [
          { name: 'a', resources: requests('100m') },
          { name: 'b', resources: requests('200m') },
        ],
        initContainers: [{ name: 'i', resources: requests('1') }],
      },
    } as Pod;
    expect(podRequestNumbers(pod).get('cpu')).toBe(1000);
    expect(qosClassOf(pod)).toBe('Burstable');
  });
});
