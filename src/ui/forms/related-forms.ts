/** The forms that can draw an object or a component. */
import type { Pod } from '../../kube/types/pod.ts';
import { showForm } from '../narration/direction.ts';
import { FORMS, type FormName } from './catalog.ts';
import { appliesTo, type FormDeclaration, isPlaceholder, type Selection } from './declare.ts';
import { drawingOf, type FormContext, readingOf } from './read-form.ts';

export interface RelatedForm {
  readonly name: FormName;
  readonly key: string;
}

function selectionOf(context: FormContext, key: string, workloadKey: string): Selection {
  const reading = readingOf(context, { keys: [key], flags: [], settings: {} });
  const [{ trace, us }, object] = [reading, reading.cluster.get(key)];
  const pod = key.startsWith('pods/') ? (object as Pod | undefined) : undefined;
  const addOn = pod && trace.dynamicComponents.at(trace.dynamicComponents.addonInPod(key, us) ?? '', us);
  const node = /^(?:nodes|kubelet)\/(.+)/.exec(key)?.[1];
  return { ...reading, object, pod, workloadKey, node, addOn: addOn?.entry.kind };
}

function keyFor(form: FormDeclaration, selection: Selection): string | false | undefined {
  if (form.keyFor) return form.keyFor(selection);
  return [selection.key, selection.workloadKey].find((key) => key.includes('/') && appliesTo(form, key));
}

/** Only those that have something to draw. `workloadKey` is the topmost owner of the object, or the object itself. */
export function relatedForms(context: FormContext, key: string, workloadKey: string): readonly RelatedForm[] {
  const selection = selectionOf({ ...context, sinceUs: context.us }, key, workloadKey);
  return FORMS.flatMap((form) => {
    const own = !form.isUnlisted && keyFor(form, selection);
    return own && drawingOf(selection, showForm(form.name, own)) ? { name: form.name, key: own } : [];
  });
}

/** Every form that has something to draw, for each of its views and each of these objects and parts. */
export function drawableForms(context: FormContext, keys: readonly string[]): readonly RelatedForm[] {
  const { cluster } = selectionOf(context, '', '');
  const selections = keys.map((key) => selectionOf({ ...context, cluster }, key, key));
  return FORMS.flatMap((form) => {
    const views = form.appliesTo.filter((key) => !key.includes('*') && !isPlaceholder(key));
    const related = selections.flatMap((one) => keyFor(form, one) || []);
    // A lesson may open a form earlier than the eye menu would, such as before a Pod's first lookup.
    const takesKeys = !form.appliesTo.some(isPlaceholder);
    const objects = keys.filter((key) => takesKeys && cluster.get(key) && appliesTo(form, key));
    return [...new Set([...related, ...views, ...objects])]
      .filter((key) => drawingOf({ ...context, cluster }, showForm(form.name, key)))
      .map((key) => ({ name: form.name, key }));
  });
}
