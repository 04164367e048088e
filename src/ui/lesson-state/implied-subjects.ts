/** Lesson files name the requests from outside with short subjects, which stand for a form's. */
import { formOfSubject } from '../../protocol/step-view.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { clientsAt } from '../trace/traffic/responses.ts';
import { endpointsAt, serviceForAddress, servicesAt } from '../trace/traffic/services.ts';

/** The first that a step names chooses the form. */
const BARE_SUBJECTS = new Map([
  ['dropped-packets', 'connection:clients'],
  ['ingress', 'routing:ingress'],
  ['cloud-load-balancer', 'entrance:stream'],
  ['service', 'entrance:stream'],
  ['clients', 'entrance:stream'],
]);

/** Any other subject has a picture of its own, or needs the whole cluster. */
const FITS_FORM =
  /^(?:(?:pods|nodes|services|kube-proxy|kernel)\/|(?:ingresses|httproutes)\.|(?:hide|if|with):|clients~|entrance:stream$)/;

const isRoute = (key: string): boolean => /^(?:ingresses|httproutes)\./.test(key);

function calledPodsAt(trace: TraceWindow, us: number): readonly string[] {
  const service = serviceForAddress(servicesAt(trace, us), clientsAt(trace, us)?.url ?? '');
  return service ? endpointsAt(trace, us, service).flatMap(({ pod }) => pod || []) : [];
}

function formSubjectsOf(subjects: readonly string[]): readonly string[] {
  if (subjects.includes('entrance:layer-7')) return ['entrance:layer-7', 'with:layers'];
  if (subjects.includes('entrance:split')) return ['entrance:split'];
  const [, form] = [...BARE_SUBJECTS].find(([one]) => subjects.includes(one)) ?? [];
  return form && subjects.every((one) => BARE_SUBJECTS.has(one) || FITS_FORM.test(one)) ? [form] : [];
}

export function withImpliedSubjects(
  trace: TraceWindow,
  us: number,
  subjects: readonly string[],
): readonly string[] {
  const implied = formSubjectsOf(subjects);
  const [all, name] = [[...implied, ...subjects], formOfSubject(implied[0] ?? '')?.name];
  // The connection needs a Pod at its other end. Before the first request, the routing form needs a route.
  if (name === 'connection' && !all.some((key) => key.startsWith('pods/')))
    return [...all, ...calledPodsAt(trace, us)];
  if (name !== 'routing' || clientsAt(trace, us) !== null || all.some(isRoute)) return all;
  return [
    ...all,
    ...trace
      .objectsAt(us)
      .map(({ key }) => key)
      .filter(isRoute)
      .slice(0, 1),
  ];
}
