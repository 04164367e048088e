import { expect, test } from 'vitest';
import type { ViewStateDetail } from '../../../protocol/view-state.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { detailRows } from './detail-rows.ts';

test('the controller manager lists only the controllers that have work', () => {
  const idle = { name: 'idle', queue: [], working: '', backoff: [], cached: 3 };
  const controllers = [
    ...Array.from({ length: 35 }, () => idle),
    { ...idle, name: 'deployment', working: 'default/web' },
    { ...idle, name: 'job', queue: ['default/backup'] },
    { ...idle, name: 'replicaset', backoff: [{ key: 'default/db', untilUs: 1, failures: 2 }] },
    { ...idle, name: 'cronjob', backoff: [{ key: 'default/nightly', untilUs: 1, failures: 0 }] },
  ];
  const detail = { kind: 'kube-controller-manager', controllers } as unknown as ViewStateDetail;
  expect(detailRows(detail, translatorFor('en'))).toEqual([
    { name: 'deployment', value: 'default/web' },
    { name: 'job', value: '1 queued, 3 cached' },
    { name: 'replicaset', value: '1 waiting to retry' },
  ]);
});
