/** Chooses the form that a step or the user has opened. */
import { type FormName, formOfSubject } from '../../../../protocol/step-view.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import type { Moment } from '../overview/moment.ts';
import { Snapshot } from '../story/snapshot.ts';
import { autoscalerForm } from './workloads/autoscaler/form.ts';
import { balancerForm } from './control-plane/balancer/form.ts';
import { connectionForm } from './api/connection/form.ts';
import { leaderForm } from './control-plane/leader/form.ts';
import { openPodForm } from './node/pod/form.ts';
import { packetForm } from './network/packet/form.ts';
import { policyForm } from './network/policy/form.ts';
import { runtimesForm } from './node/runtimes/form.ts';
import { dnsForm } from './network/dns/form.ts';
import { entranceForm } from './network/entrance/form.ts';
import type { Form, FormReading, FormView } from './form.ts';
import { memoryForm } from './node/memory/form.ts';
import { probesForm } from './node/probes/form.ts';
import { rolloutForm } from './workloads/rollout/form.ts';
import { selectorForm } from './workloads/selector/form.ts';
import { storageForm } from './node/storage/form.ts';
import { alertForm } from './observability/alert/form.ts';
import { dashboardForm } from './api/dashboard/form.ts';
import { logForm } from './observability/log/form.ts';
import { routingForm } from './network/routing/form.ts';
import { usageForm } from './observability/usage/form.ts';
import { SCHEDULING_FORMS } from './scheduling/forms.ts';
import { NODE_FORMS } from './node/forms.ts';
import { API_FORMS } from './api/forms.ts';
import { NETWORK_FORMS } from './network/forms.ts';
import { WORKLOADS_FORMS } from './workloads/forms.ts';
import { EXTENSIONS_FORMS } from './extensions/forms.ts';
import { CONTROL_PLANE_FORMS } from './control-plane/forms.ts';
import './texts.ts';

export const FORMS: Readonly<Record<FormName, Form>> = {
  connection: connectionForm,
  leader: leaderForm,
  balancer: balancerForm,
  policy: policyForm,
  pod: openPodForm,
  runtimes: runtimesForm,
  selector: selectorForm,
  dns: dnsForm,
  probes: probesForm,
  storage: storageForm,
  memory: memoryForm,
  autoscaler: autoscalerForm,
  rollout: rolloutForm,
  dashboard: dashboardForm,
  routing: routingForm,
  usage: usageForm,
  alert: alertForm,
  log: logForm,
  entrance: entranceForm,
  packet: packetForm,
  ...SCHEDULING_FORMS,
  ...NODE_FORMS,
  ...API_FORMS,
  ...NETWORK_FORMS,
  ...WORKLOADS_FORMS,
  ...EXTENSIONS_FORMS,
  ...CONTROL_PLANE_FORMS,
};

/** These also point at the whole form. */
const WHOLE_FORM = /^(?:entrance:.*|packet:(?!conntrack|stale).*|ingress|dropped-packets)$/;

/** Outside a step, changes stay marked for this long. */
const RECENT_IN_US = 5_000_000;

function spanOf(step: StoryStep | undefined, nowUs: number): Pick<FormReading, 'sinceUs' | 'us'> {
  if (step === undefined) return { sinceUs: Math.floor(nowUs - RECENT_IN_US), us: nowUs };
  const { atUs, standUs } = step.recalled ?? step;
  return { sinceUs: Math.floor(atUs), us: step.recalled ? standUs : Math.max(nowUs, standUs) };
}

/** Whether the form among these subjects has anything to draw at an instant. */
export function hasDrawing(
  context: Pick<FormReading, 'trace' | 't' | 'topology' | 'us' | 'subjects'>,
): boolean {
  const { trace, us, subjects } = context;
  const form = subjects.map(formOfSubject).find(Boolean);
  const cluster = new Snapshot(trace, us, [], new Set());
  return (
    form !== undefined &&
    FORMS[form.name]({ ...context, ...spanOf(undefined, us), key: form.key, cluster }) !== undefined
  );
}

/** A step's form is read at its hold, and the tween plays the way there. */
export function formReader(): (moment: Moment) => FormView | undefined {
  let known: { readonly id: string; readonly view: FormView | undefined } | undefined;
  return (moment) => {
    const { trace, t, topology, focus, viewing } = moment;
    const subjects = viewing.form === '' ? (focus?.step.subjects ?? []) : viewing.form.split(' ');
    const subject = subjects.find(formOfSubject) ?? '';
    const form = formOfSubject(subject);
    if (form === undefined) return undefined;
    const step = viewing.form === '' || focus?.step.isInside ? focus?.step : undefined;
    const { sinceUs, us } = spanOf(step, moment.us);
    const id = [trace.cuts, sinceUs, us, ...subjects].join();
    if (known?.id !== id) {
      const cluster = us === moment.us ? moment.cluster : new Snapshot(trace, us, [], new Set());
      const draw = FORMS[form.name]({
        trace,
        t,
        topology,
        key: form.key,
        subjects,
        sinceUs,
        us,
        cluster,
        step,
        stepBefore: step && focus?.stepBefore,
      });
      const names = subjects.filter((one) => one === subject || WHOLE_FORM.test(one)).join(' ');
      known = {
        id,
        view: draw && { subject: names, label: t(`form.${form.name}`), draw, isOfStep: step !== undefined },
      };
    }
    return known.view;
  };
}
