/** The CronJob controller: a Job whenever its time comes. */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Controller } from '../../../client-go/controller.ts';
import { observeOwned } from '../owned-objects.ts';
import { type CronJobMemory, reconcile } from './reconcile.ts';

export const cronJobController: Controller<CronJobMemory> = {
  name: 'cronjob',
  workers: 5,
  informers: ['cronjobs', 'jobs'],
  waitsForOwnWrites: true,
  initial: { owned: SortedMap.empty() },
  observe: (memory, change) => {
    if (change.type === 'synced') return { memory, keys: [] };
    if (change.informer === 'cronjobs') return { memory, keys: [change.key] };
    if (change.informer !== 'jobs') return { memory, keys: [] };
    const { owned, keys } = observeOwned(memory.owned, change, 'CronJob');
    return { memory: owned === memory.owned ? memory : { owned }, keys };
  },
  reconcile,
};
