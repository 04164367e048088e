import '../texts.ts';
import { expect, test } from 'vitest';
import type { KubeObject } from '../../../kube/json/value.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { fieldOf, fieldText } from './object-field.ts';

const CLAIM = {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: {
    annotations: { 'kubernetes.io/config.source': 'file' },
    creationTimestamp: '2026-01-05T09:00:10Z',
    deletionTimestamp: '2026-01-05T09:01:30Z',
    labels: { app: 'db' },
    ownerReferences: [{ kind: 'StatefulSet', name: 'db' }],
  },
  spec: { accessModes: ['ReadWriteOnce'], paused: false },
  status: { phase: 'Bound' },
} as unknown as KubeObject;

test.each([
  ['status.phase', 'phase', 'Bound'],
  ['status', 'status', 'Terminating'],
  ['spec.paused', 'paused', 'false'],
  ['spec.accessModes', 'accessModes', 'ReadWriteOnce'],
  ['spec.selector.matchLabels', 'matchLabels', ''],
  ['metadata.labels', 'labels', 'app=db'],
  ['metadata.annotations.kubernetes.io/config.source', 'config.source', 'file'],
  ['metadata.ownerReferences.0', 'ownerReferences', 'StatefulSet db'],
  ['metadata.ownerReferences.0.kind', 'ownerReferences', 'StatefulSet'],
  ['metadata.creationTimestamp', 'creationTimestamp', '50s ago'],
  ['metadata.deletionTimestamp', 'deletionTimestamp', 'in 30s'],
])('%s is shown as %s: "%s"', (path, name, text) => {
  const field = fieldOf(CLAIM, path);
  expect([field.name, fieldText(translatorFor('en'), field.value, 60_000_000)]).toEqual([name, text]);
});
