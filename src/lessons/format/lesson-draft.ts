import { Document, isMap, isNode, isSeq, type Node, parse, visit, YAMLError } from 'yaml';
import { TOO_DEEP, tooDeepLineOf } from '../../base/encoding/yaml-nesting.ts';
import type { FileProblem } from '../../base/schema/file-problem.ts';
import type { LessonLocale, LessonTexts, StepCaption } from './lesson.ts';
import { splitLessonFile, UNWRITTEN_TEXT } from './lesson-file.ts';
import { isNotesId, readTexts } from './read-texts.ts';

/** A step as it stands in the file: the word for its kind with its text id, and whatever else it has. */
export type DraftStep = Readonly<Record<string, unknown>>;

/**
 * A lesson that is being written: the plain data of its file, sound or not. What the contract knows and whoever edits the draft does not is left as it is.
 */
export interface LessonDraft {
  readonly plan: Readonly<Record<string, unknown>> & { readonly steps: readonly DraftStep[] };
  readonly texts: Readonly<Partial<Record<LessonLocale, LessonTexts>>>;
}

const isFields = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Reads a file to go on writing it; null, with the reason, where there is no plan with steps in it. */
export function readDraft(
  name: string,
  content: string,
): { readonly draft: LessonDraft | null; readonly problems: readonly FileProblem[] } {
  const parts = splitLessonFile(name, content);
  if (parts.problems.length > 0) return { draft: null, problems: parts.problems };
  const refuse = (text: string, line = 1) => ({ draft: null, problems: [{ file: name, line, text }] });
  const tooDeepLine = tooDeepLineOf(parts.plan);
  if (tooDeepLine !== undefined) return refuse(TOO_DEEP, tooDeepLine);
  let plan: unknown;
  try {
    plan = parse(parts.plan, { prettyErrors: false });
  } catch (error) {
    const line = parts.plan.slice(0, error instanceof YAMLError ? error.pos[0] : 0).split('\n').length;
    return refuse(`invalid YAML: ${error instanceof Error ? error.message : ''}`, line);
  }
  if (!isFields(plan)) return refuse('the lesson must be a mapping with "steps"');
  const { steps } = plan;
  if (!Array.isArray(steps) || !steps.every(isFields)) return refuse('"steps" must be a list of mappings');
  const texts: Partial<Record<LessonLocale, LessonTexts>> = {};
  for (const locale of ['en', 'zh-CN'] as const) {
    const part = parts.texts[locale];
    if (part !== undefined) texts[locale] = withoutMarks(readTexts(name, part.text, []).texts);
  }
  return { draft: { plan: { ...plan, steps }, texts }, problems: [] };
}

function withoutMarks({ title, line, said }: LessonTexts): LessonTexts {
  const plain = (text: string) => (text === UNWRITTEN_TEXT ? '' : text);
  const texts = Object.entries(said).map(([id, { what, why }]) => [id, { what: plain(what), why }] as const);
  return { title: plain(title), line: plain(line), said: Object.fromEntries(texts) };
}

/** The file of a draft, as a person would write it. */
export function writeDraft({ plan, texts }: LessonDraft): string {
  const parts = (['en', 'zh-CN'] as const).flatMap((locale) => {
    const own = texts[locale];
    return own === undefined ? [] : [`--- ${locale}\n${markdownOf(own)}`];
  });
  return [yamlOf(plan), ...parts].join('\n');
}

/** One paragraph; what would be read as a heading or as the mark of a language stays text by a blank that does not break. */
function paragraph(text: string): string {
  const line = text.replaceAll(/[^\S\u00A0]+/g, ' ').trim();
  return line === '' ? UNWRITTEN_TEXT : line.replace(/^(#+|---) /, '$1\u00A0');
}

/** One paragraph that keeps its line breaks. */
function notesParagraph(text: string): string {
  const lines = text.trim().split('\n');
  return lines.map((line) => (line.trim() === '' ? '' : paragraph(line))).join('\\\n') || UNWRITTEN_TEXT;
}

function markdownOf({ title, line, said }: LessonTexts): string {
  const section = ([id, { what, why }]: readonly [string, StepCaption]): string => {
    const write = isNotesId(id) ? notesParagraph : paragraph;
    return [`## ${id}`, write(what), ...(why.trim() === '' ? [] : [write(why)])].join('\n\n');
  };
  return `${[`# ${paragraph(title)}`, paragraph(line), ...Object.entries(said).map(section)].join('\n\n')}\n`;
}

const WIDTH = 100;

function yamlOf(plan: LessonDraft['plan']): string {
  const document = new Document(plan, { aliasDuplicateObjects: false });
  const steps = document.get('steps');
  if (isSeq(steps)) steps.items.forEach((step, i) => isNode(step) && spaced(step, i > 0));
  // What fits on a line stands on one, below the level of steps.
  visit(document, {
    Map: (_key, map, path) => {
      const isStep = path.length <= 2 || (path.length === 4 && path.at(-1) === steps);
      if (!isStep && !hasLines(map) && JSON.stringify(map.toJSON()).length < WIDTH) map.flow = true;
    },
    Seq: (_key, seq, path) => {
      if (path.length > 4 && seq.items.every((item) => !isMap(item))) seq.flow = true;
    },
  });
  return document.toString({ lineWidth: 0 });
}

function spaced(step: Node, isSo: boolean): void {
  step.spaceBefore = isSo;
}

const hasLines = (node: Node): boolean => JSON.stringify(node).includes('\\n');
