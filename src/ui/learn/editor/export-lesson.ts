/** A draft outlives the session that it was made from, so its export goes by the commands in the draft itself. */
import { validate } from '../../../base/schema/issue.ts';
import { actionSchema } from '../../../lessons/format/action-schema.ts';
import { toEngineAction } from '../../../lessons/format/lesson-action.ts';
import { type DraftStep, type LessonDraft, writeDraft } from '../../../lessons/format/lesson-draft.ts';
import type { Action } from '../../../protocol/action.ts';
import { BOOT_UNTIL_US, DEFAULT_WORLD } from '../../../protocol/default-world.ts';
import type { SurveyRequest } from '../../../protocol/run-survey.ts';
import { mapStrings } from '../../storage/privacy/action-texts.ts';
import type { RunExport } from '../../storage/privacy/export-run.ts';
import { isPreset } from '../../storage/worlds.ts';
import { fieldsOfAction } from './action-fields.ts';
import { actionLabel, freeId } from './draft-of-run.ts';

/** Enough for a command to finish, and for the Pods that it creates to start. */
const COMMAND_EVERY_IN_US = 15_000_000;
const NODES_MAX = 100;

/** Undefined unless the fields are those of a valid command. */
function commandOf({ text: _text, ...fields }: DraftStep): Action | undefined {
  if (!('kubectl' in fields || 'terminal' in fields)) return undefined;
  const read = validate(actionSchema, fields, 'first');
  return 'output' in read ? toEngineAction(read.output, []) : undefined;
}

/** Visits the commands of the setup, the steps and their buttons, in the order of the file. */
function mapCommands<T>(data: T, change: (action: Action, fields: DraftStep) => DraftStep): T {
  if (Array.isArray(data)) return data.map((item: unknown) => mapCommands(item, change)) as T;
  if (typeof data !== 'object' || data === null) return data;
  const action = commandOf(data as DraftStep);
  if (action !== undefined) return change(action, data as DraftStep) as T;
  const entries = Object.entries(data).map(([key, value]) => [key, mapCommands(value as unknown, change)]);
  return Object.fromEntries(entries) as T;
}

/** The draft's commands, one after the other. */
export function recordOfDraft({ plan }: LessonDraft): SurveyRequest['record'] {
  const actions: Action[] = [];
  mapCommands(plan, (action, fields) => {
    actions.push(action);
    return fields;
  });
  const world = plan['world'];
  return {
    version: 1,
    preset: typeof world === 'string' && isPreset(world, NODES_MAX) ? world : 'standard',
    seed: DEFAULT_WORLD.seed,
    journal: actions.map((action, i) => ({ atUs: BOOT_UNTIL_US + i * COMMAND_EVERY_IN_US, action })),
  };
}

const idOf = (step: DraftStep): string => String(Object.values(step)[0]).replace(/\.you$/, '');

/** A step is named after the start of its command, where a credential may be cut short or in lower case. */
function idsWithout(steps: readonly DraftStep[], redact: RunExport['redact']): ReadonlyMap<string, string> {
  const taken = new Set(steps.map(idOf));
  const renamed = new Map<string, string>();
  for (const step of steps)
    mapCommands(step, (action, fields) => {
      const label = actionLabel(fieldsOfAction(action, []) ?? {});
      if (freeId(label, new Set()) !== freeId(redact(label), new Set())) {
        const id = freeId(redact(label), taken);
        renamed.set(idOf(step), id);
        taken.add(id);
      }
      return fields;
    });
  return renamed;
}

/** The lesson's file. The export must be that of `recordOfDraft`. */
export function exportLesson({ plan, texts }: LessonDraft, { record, redact }: RunExport): string {
  const exported = record.journal.values();
  const withFiles = mapCommands(plan, (original, fields) => {
    const { action } = exported.next().value ?? { action: original };
    const { files, omitted } = fieldsOfAction(action, []) ?? {};
    // Unchanged files stay as they were written, which may be in a short form.
    const isSame = JSON.stringify(action) === JSON.stringify(original);
    return isSame || !('files' in fields)
      ? fields
      : { ...fields, files, ...(omitted !== undefined && { omitted }) };
  });
  const ids = idsWithout(plan.steps, redact);
  const clean = (text: string) => redact(text.replace(/^[^.]+/, (id) => ids.get(id) ?? id));
  const cleanTexts = Object.entries(texts).map(([locale, { said, ...head }]) => {
    const captions = Object.entries(said).map(([id, caption]) => [clean(id), redact(caption)] as const);
    return [locale, { ...redact(head), said: Object.fromEntries(captions) }] as const;
  });
  return writeDraft({ plan: mapStrings(withFiles, clean), texts: Object.fromEntries(cleanTexts) });
}
