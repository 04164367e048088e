import { expect, test } from 'vitest';
import { requiredValue } from '../../../kube/api/field-error.ts';
import { badRequest, invalid, notFound } from '../../../kube/api/status.ts';
import { statusText } from './status-text.ts';

test('API errors are printed as kubectl prints them', () => {
  expect(statusText(notFound({ group: '', plural: 'pods' }, 'web'))).toBe(
    'Error from server (NotFound): pods "web" not found',
  );
  const kind = { group: '', kind: 'Pod' };
  expect(statusText(invalid(kind, 'web', [requiredValue('spec.containers')]))).toBe(
    'The Pod "web" is invalid: spec.containers: Required value',
  );
  expect(statusText(invalid(kind, 'web', [requiredValue('a'), requiredValue('b'), requiredValue('a')]))).toBe(
    'The Pod "web" is invalid: \n* a: Required value\n* b: Required value',
  );
  expect(statusText(invalid({ group: '', kind: '' }, '', [requiredValue('patch')]))).toBe(
    'The request is invalid: patch: Required value',
  );
  expect(statusText(badRequest('bad'), 'error when creating "STDIN"')).toBe(
    'Error from server (BadRequest): error when creating "STDIN": bad',
  );
});
