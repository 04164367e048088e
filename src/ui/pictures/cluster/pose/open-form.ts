/** Reads the form that a step or the user has opened. */
import { SHAPE_IDS } from '../../../narration/direction.ts';
import { asLessonStep, type StoryStep } from '../../../narration/story-step.ts';
import type { FormReading } from '../../../forms/form.ts';
import { locationOf } from '../../../forms/location.ts';
import { drawingOf, noticeOf, RECENT_IN_US } from '../../../forms/read-form.ts';
import type { ClusterPose } from '../../../shapes/poses/cluster-pose.ts';
import { isDrawnStep } from '../../../story/stage-step.ts';
import type { Moment } from './moment.ts';

type OpenForm = Pick<ClusterPose, 'form' | 'notice'>;

/** These also point at the whole form. */
const WHOLE_FORM = /^(?:entrance:.*|packet:(?!conntrack|stale).*|ingress|dropped-packets)$/;

function spanOf(step: StoryStep | undefined, nowUs: number): Pick<FormReading, 'sinceUs' | 'us'> {
  if (step === undefined) return { sinceUs: Math.floor(nowUs - RECENT_IN_US), us: nowUs };
  const recalled = asLessonStep(step)?.recalled;
  const { atUs, standUs } = recalled ?? step;
  return { sinceUs: Math.floor(atUs), us: recalled ? standUs : Math.max(nowUs, standUs) };
}

function shownStepOf({ viewing, focus }: Moment) {
  return viewing.form === null ? focus?.step : undefined;
}

/** A step's form is read at its hold, and the tween plays the way there. */
export function formReader(): (moment: Moment) => OpenForm {
  let known: { readonly id: string; readonly view: OpenForm } | undefined;
  return (moment) => {
    const { trace, t, topology, focus, viewing } = moment;
    if (viewing.form === null && isDrawnStep(focus?.step)) {
      const { draw, what } = focus.step;
      const whole = { subject: 'replay', label: t.say(what), draw, marks: [], isOfStep: true };
      return { form: whole, notice: undefined };
    }
    const { form, subjects = [] } = viewing.form ?? focus?.step ?? {};
    if (form === undefined) return { form: undefined, notice: undefined };
    const step = shownStepOf(moment);
    const { sinceUs, us } = spanOf(step, moment.us);
    const id = JSON.stringify([trace.cuts, sinceUs, us, form, subjects]);
    if (known?.id !== id) {
      const cluster = us === moment.us ? moment.cluster : undefined;
      const stepBefore = step && focus?.stepBefore;
      const draw = drawingOf(
        { trace, t, topology, sinceUs, us, cluster, step, stepBefore },
        { form, subjects },
      );
      const subject = [...SHAPE_IDS.form(form), ...subjects]
        .filter((one, i) => i === 0 || WHOLE_FORM.test(one))
        .join(' ');
      const label = t.say({ code: `form.${form.name}` });
      const location = locationOf(form.name, t);
      const view = draw && {
        subject,
        label,
        draw,
        location,
        isMap: location === undefined,
        marks: form.marks,
        isOfStep: step !== undefined,
      };
      known = { id, view: { form: view, notice: view ? undefined : noticeOf({ trace, t, us }, form) } };
    }
    return known.view;
  };
}
