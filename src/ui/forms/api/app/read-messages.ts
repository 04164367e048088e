/** The messages that have stored the file's objects and started their Pods. */
import { type Evidence, observedAll } from '../../../../protocol/evidence.ts';
import { KUBECTL } from '../../../cluster-model/components/topology.ts';
import { latestCommand } from '../../../trace/latest-command.ts';
import { lastWriteOf, storageOf } from '../exchange.ts';
import { type Involvement, involvementOf } from '../workload-hops.ts';
import type { Reading } from './declaration.ts';
import type { Card } from './read-cards.ts';

/** Each is undefined if it has not happened. */
export interface Messages {
  /** The command that sent the latest of the requests. */
  readonly command: Evidence | undefined;
  /** For each object: kubectl's latest write, and kube-apiserver's request to etcd. */
  readonly sent: Evidence | undefined;
  readonly storage: Evidence | undefined;
  readonly involvement: Involvement;
}

export function readMessages(reading: Reading, cards: readonly Card[]): Messages {
  const requests = cards
    .filter(({ object }) => object)
    .flatMap(
      ({ key }) => lastWriteOf(reading, ({ from, subject }) => from === KUBECTL && subject === key) ?? [],
    );
  const latestUs = Math.max(-1, ...requests.map(({ atUs }) => atUs));
  const workloads = cards.filter(({ isWorkload }) => isWorkload);
  return {
    command: observedAll([latestCommand(reading.trace, latestUs)?.prompt]),
    sent: observedAll(requests),
    storage: observedAll(requests.map((request) => storageOf(reading, request))),
    involvement: involvementOf(
      reading,
      workloads.map(({ key }) => key),
      workloads.flatMap(({ pods }) => pods.map(({ key }) => key)),
    ),
  };
}
