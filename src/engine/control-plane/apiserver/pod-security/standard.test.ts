import { expect, test } from 'vitest';
import { securityPolicyOf, standardText } from './standard.ts';

const read = (labels: Record<string, string>) => {
  const prefixed = Object.entries(labels).map(([key, value]) => [`pod-security.kubernetes.io/${key}`, value]);
  const { policy, errors } = securityPolicyOf(Object.fromEntries(prefixed));
  const { enforce, audit, warn } = policy;
  return { texts: [enforce, audit, warn].map(standardText), errors: errors.map(({ message }) => message) };
};

test('who asks for nothing gets nothing, without a new object', () => {
  const labels = { 'kubernetes.io/metadata.name': 'default' };
  expect(securityPolicyOf(labels)).toBe(securityPolicyOf(undefined));
  expect(read({}).texts).toEqual(['privileged:latest', 'privileged:latest', 'privileged:latest']);
});

test('what is enforced is warned of in the same version, unless the labels say otherwise', () => {
  expect(read({ enforce: 'baseline', 'enforce-version': 'v1.30' }).texts).toEqual([
    'baseline:v1.30',
    'privileged:latest',
    'baseline:v1.30',
  ]);
  expect(read({ enforce: 'baseline', 'enforce-version': 'v1.30', 'warn-version': 'latest' }).texts[2]).toBe(
    'baseline:latest',
  );
  expect(read({ enforce: 'restricted', warn: 'privileged' }).texts[2]).toBe('privileged:latest');
});

test('an unknown level refuses all that can be refused, and warns of nothing', () => {
  expect(read({ enforce: 'extreme', 'audit-version': '1.2', warn: 'x' })).toEqual({
    texts: ['restricted:latest', 'privileged:latest', 'privileged:latest'],
    errors: [
      'Invalid value: "extreme": must be one of privileged, baseline, restricted',
      'Invalid value: "1.2": must be "latest" or "v1.x"',
      'Invalid value: "x": must be one of privileged, baseline, restricted',
    ],
  });
});
