/** Models kube-aggregator pkg/registry/apiservice/strategy.go. */
import { timeText } from '../../notation/time.ts';
import type { ApiService } from '../../types/administration.ts';
import type { Strategy } from './kind-strategy.ts';

/** What the server itself serves is there at once; others have to be asked first. */
export const apiServiceStrategy: Strategy = {
  prepareForCreate: (object, { nowUs, epochSeconds }) =>
    (object as ApiService).spec?.service
      ? object
      : {
          ...object,
          status: {
            conditions: [
              {
                lastTransitionTime: timeText(nowUs, epochSeconds),
                message: 'Local APIServices are always available',
                reason: 'Local',
                status: 'True',
                type: 'Available',
              },
            ],
          },
        },
};
