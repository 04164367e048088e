/** Reads a form at one instant. */
import { taskAt } from '../../protocol/step-manifest.ts';
import type { Direction, FormChoice } from '../narration/direction.ts';
import { Snapshot } from '../cluster-model/objects/snapshot.ts';
import { formNamed } from './catalog.ts';
import type { FormReading } from './form.ts';
import type { Drawing } from '../shapes/sketch.ts';
import './texts.ts';

/** Outside a step, changes stay marked for this long. */
export const RECENT_IN_US = 5_000_000;

export type FormContext = Pick<FormReading, 'trace' | 't' | 'topology' | 'us'> &
  Partial<Pick<FormReading, 'sinceUs' | 'cluster' | 'step' | 'stepBefore'>>;

export function readingOf(
  context: FormContext,
  { keys, flags, settings, following, manifest, task, app }: Omit<FormChoice, 'name'>,
  subjects: readonly string[] = [],
): FormReading {
  const { trace, us, sinceUs = Math.floor(us - RECENT_IN_US) } = context;
  return {
    ...context,
    sinceUs,
    cluster: context.cluster ?? new Snapshot(trace, us, [], new Set()),
    key: keys[0] ?? '',
    keys,
    subjects,
    following,
    manifest,
    task: task && taskAt(task, us),
    app,
    has: (flag) => flags.includes(flag),
    setting: (name) => settings[name]?.[0],
    settings: (name) => settings[name] ?? [],
  };
}

/** Undefined if the direction has no form, or its form has nothing to draw. */
export const drawingOf = (
  context: FormContext,
  { form, subjects }: Partial<Direction>,
): Drawing | undefined => form && formNamed(form.name)?.read(readingOf(context, form, subjects));

/** Says why a form has nothing to draw. */
export function noticeOf(
  { trace, t, us }: Pick<FormReading, 'trace' | 't' | 'us'>,
  { name, keys: [key = ''] }: FormChoice,
): string {
  const isObject = key.split('/').length === 3 || trace.objectHistory(key).length > 0;
  const isMissing = isObject && !trace.objectAt(key, us)?.object;
  const reason = isMissing
    ? t('form.gap.missing', { name: key.split('/').at(-1) ?? '' })
    : t.say({ code: `form.${name}.needs` });
  return t('form.gap', { form: t.say({ code: `form.${name}` }), reason });
}
