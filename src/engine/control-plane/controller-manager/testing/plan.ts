import type { Plan } from '../../../client-go/controller.ts';

/** `POST pods/default` for each request that is made unless something fails. */
export function requestsOf(plan: Plan): readonly string[] {
  return plan.batches
    .filter(({ when }) => when === undefined)
    .flatMap(({ actions }) => actions.map(({ method, subject }) => `${method} ${subject}`));
}

/** The status that a plan's last PUT writes, should nothing fail. */
export function statusOf<T>(plan: Plan): T | undefined {
  const writes = plan.batches
    .filter(({ when }) => when === undefined)
    .flatMap(({ actions }) => actions.filter(({ method }) => method === 'PUT'));
  return (writes.at(-1)?.body as { readonly status?: T } | undefined)?.status;
}
