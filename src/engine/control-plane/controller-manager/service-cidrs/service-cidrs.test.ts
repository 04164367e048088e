import { describe, expect, test } from 'vitest';
import { addressClaim } from '../../../../kube/api/cluster-ip.ts';
import type { ServiceCidr } from '../../../../kube/types/administration.ts';
import type { Plan } from '../../../client-go/controller.ts';
import { requestLinesOf, NOW_US, type Stores, viewOf } from '../testing/view.ts';
import { serviceCidrsController } from './service-cidrs.ts';

const FINALIZER = 'networking.k8s.io/service-cidr-finalizer';
/** When tests begin. */
const NOW = '2027-01-15T09:00:00Z';

const range = (name: string, cidr: string, more: object = {}): ServiceCidr => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'ServiceCIDR',
  metadata: { name, finalizers: [FINALIZER], ...more },
  spec: { cidrs: [cidr] },
});
const leaving = (name: string, cidr: string) => range(name, cidr, { deletionTimestamp: NOW });
const plan = (stores: Stores, nowUs = NOW_US): Plan =>
  serviceCidrsController.reconcile('more', viewOf(serviceCidrsController, stores, nowUs));
const conditionIn = ({ batches }: Plan) =>
  (batches[0]?.actions[0]?.body as ServiceCidr | undefined)?.status?.conditions?.[0];

describe('a range of addresses for Services', () => {
  const claim = addressClaim('10.200.0.9', { namespace: 'default', name: 'web' });

  test('is protected first, and then ready', () => {
    const bare = plan({ servicecidrs: [range('more', '10.200.0.0/24', { finalizers: [] })] });
    expect(requestLinesOf(bare)).toEqual(['PUT servicecidrs.networking.k8s.io/more']);
    const ready = conditionIn(plan({ servicecidrs: [range('more', '10.200.0.0/24')] }));
    expect(ready).toMatchObject({ type: 'Ready', status: 'True', lastTransitionTime: NOW });
    const known = { ...range('more', '10.200.0.0/24'), status: { conditions: ready ? [ready] : [] } };
    expect(requestLinesOf(plan({ servicecidrs: [known] }))).toEqual([]);
  });

  test('stays while a Service has an address of it', () => {
    const servicecidrs = [leaving('more', '10.200.0.0/24'), range('kubernetes', '10.96.0.0/16')];
    expect(conditionIn(plan({ servicecidrs, ipaddresses: [claim] }))).toMatchObject({
      status: 'False',
      reason: 'Terminating',
    });
  });

  test.each([
    ['nobody has one', [], '10.96.0.0/16'],
    ['a wider range holds them', [claim], '10.200.0.0/16'],
  ])('goes after ten seconds when %s', (_when, ipaddresses, other) => {
    const stores = {
      servicecidrs: [leaving('more', '10.200.0.0/24'), range('kubernetes', other)],
      ipaddresses,
    };
    expect(plan(stores)).toMatchObject({ batches: [], requeueAfterInUs: 10_000_000 });
    expect(plan(stores, NOW_US + 10_000_000).batches[0]?.actions[0]?.body).toMatchObject({
      metadata: { finalizers: [] },
    });
  });
});
