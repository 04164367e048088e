import { expect, test } from 'vitest';
import type { KubeObject } from '../../../kube/json/value.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { linesOfObject } from './lines.ts';

test('a shortened path does not read as a field of the object itself', () => {
  const widget: KubeObject = {
    apiVersion: 'example.com/v1',
    kind: 'Widget',
    metadata: { name: 'a' },
    spec: { size: 'large', template: { spec: { storage: { className: 'fast' } } } },
  };
  const names = linesOfObject(widget, translatorFor('en')).map(({ name }) => name);
  expect(names).toEqual(['size', '…spec.storage.className']);
});
