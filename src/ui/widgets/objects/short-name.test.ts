import { expect, test } from 'vitest';
import { shortName } from './short-name.ts';

test.each([
  ['web', 10, 'web'],
  ['elasticsearch-2', 15, 'elasticsearch-2'],
  ['elasticsearch-2', 10, 'elastic…-2'],
  ['shop-5c6c87d9f4-7fll5', 20, 'shop-…7fll5'],
  ['shop-5c6c87d9f4-7fll5', 11, 'shop-…7fll5'],
  ['shop-5c6c87d9f4-7fll5', 9, 'shop-…ll5'],
  ['shop-5c6c87d9f4', 12, 'shop-…7d9f4'],
  ['headlamp-cdb7565bc-rcb2g', 10, 'headlamp-…'],
  ['headlamp-cdb7565bc-rcb2g', 8, 'headlamp'],
  ['ingress-nginx-controller-cf48886c5-9tmql', 14, 'ingress-nginx…'],
  ['filebeat-75kq7', 12, 'filebeat-…q7'],
  ['backup-29460061-h6vq9', 14, 'backup-…h6vq9'],
  ['payment-gateway-proxy', 12, 'payment-gat…'],
])('%s in %i letters is %s', (name, letters, short) => expect(shortName(name, letters)).toBe(short));

test('a short name never exceeds its room', () => {
  for (const name of ['elasticsearch-12', 'coredns-589f44dc88-7z7fk', 'a-very-long-name'])
    for (let letters = 5; letters < 30; letters += 1)
      expect(shortName(name, letters).length).toBeLessThanOrEqual(letters);
});
