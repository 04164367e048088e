/** Reads what a lesson shows at its end. */
import type { LessonSummary } from './lesson.ts';
import { reportProblem, type YamlCursor, yamlItems, yamlString } from './yaml-cursor.ts';

export const SUMMARY_FIELDS = ['terms', 'commands', 'docs'];
const ITEMS_MAX = 4;

function readList(place: YamlCursor | undefined): readonly string[] {
  if (place === undefined) return [];
  const items = yamlItems(place).map(yamlString);
  if (items.length > ITEMS_MAX)
    reportProblem(place, `${place.path} has ${items.length} items; at most ${ITEMS_MAX} fit on the page`);
  return items;
}

function readUrl(place: YamlCursor | undefined): string {
  if (place === undefined) return '';
  const url = yamlString(place);
  if (/^https:\/\/\S+$/.test(url)) return url;
  reportProblem(place, `${place.path} must be a URL that starts with https://`);
  return '';
}

export function readSummary(fields: ReadonlyMap<string, YamlCursor>): LessonSummary {
  const needsTerms = fields.get('commands') ?? fields.get('docs');
  if (needsTerms !== undefined && !fields.has('terms'))
    reportProblem(needsTerms, `${needsTerms.path} is part of the summary, which also needs "terms"`);
  return {
    terms: readList(fields.get('terms')),
    commands: readList(fields.get('commands')),
    docs: readUrl(fields.get('docs')),
  };
}
